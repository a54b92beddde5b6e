// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/errortext.h"

#include <QCoreApplication>

namespace nesoi
{

namespace
{

/// Provides the translation context for the texts below.
struct ErrorText {
    Q_DECLARE_TR_FUNCTIONS(ErrorText)
};

} // namespace

QString jsonErrorText(const JsonError &error)
{
    using Kind = JsonError::Kind;
    switch (error.kind) {
    case Kind::Empty:
        return ErrorText::tr("There is nothing yet. Begin with { and }.");
    case Kind::ValueExpected:
        return ErrorText::tr("A value belongs here: a text in \"quotes\", a number, true, false, null, { } or [ ].");
    case Kind::NameExpected:
        //: The name of a member of a JSON object.
        return ErrorText::tr("A name in \"quotes\" belongs here.");
    case Kind::ColonExpected:
        return ErrorText::tr("A colon belongs between a name and its value.");
    case Kind::CommaExpected:
        return ErrorText::tr("A comma or a closing bracket is missing before this.");
    case Kind::TrailingComma:
        return ErrorText::tr("Leave this comma out: nothing follows before the closing bracket.");
    case Kind::WrongBracket:
        return ErrorText::tr("This bracket does not close what was opened last.");
    case Kind::NeverClosed:
        return ErrorText::tr("This bracket is never closed.");
    case Kind::UnclosedString:
        return ErrorText::tr("This text has no closing quote.");
    case Kind::ControlCharacter:
        return ErrorText::tr("Write this character as an escape, such as \\t for a tab.");
    case Kind::BadEscape:
        return ErrorText::tr("After a backslash, JSON knows only \" \\ / b f n r t and u with four hexadecimal digits. "
                             "Write a backslash itself as \\\\.");
    case Kind::BadNumber:
        return ErrorText::tr("This is not a valid JSON number. Put it into \"quotes\" if it is a text.");
    case Kind::BadLiteral:
        return ErrorText::tr("JSON knows the words true, false and null. Put any other text into \"quotes\".");
    case Kind::TrailingContent:
        return ErrorText::tr("Nothing may follow here: the JSON has ended before this.");
    }
    return {};
}

QString problemText(const Problem &problem)
{
    if (problem.type == "not-an-object")
        return ErrorText::tr("An object belongs here, in braces: { }.");
    if (problem.type == "too-deep")
        return ErrorText::tr("This is nested too deeply.");
    if (problem.type == "duplicate-key")
        return ErrorText::tr("This name is used twice here. Choose another one.");
    if (problem.type == "file-mismatch")
        //: Do not translate the words in quotes.
        return ErrorText::tr("This application has a file, and “config” must have its values. Change the file with the "
                             "command “nesoi edit”.");
    // The pointer is not enough: outside of hosts, members with these names are the user's own.
    if (problem.type == "bad-number" && (problem.detail.startsWith("`ttl`") || problem.detail.startsWith("`reap`")))
        return ErrorText::tr("This time must be longer than 0 seconds, and at most 10 years.");
    if (problem.type == "bad-endpoint")
        return ErrorText::tr(
            "A web address belongs here, such as https://10.0.0.7:4322/nesoi, without spaces and “#”.");
    if (problem.type == "bad-secret")
        return ErrorText::tr("A secret has 16 to 256 characters. The secret of another web-hook cannot be copied.");
    if (problem.type == "bad-rules" && problem.pointer.startsWith("/allow/") && problem.pointer != "/allow/~1tokens")
        return ErrorText::tr("A rule needs the path of an application or a service, such as /app/shop, a whole "
                             "collection such as /srv, or a beginning such as /app/shop*.");
    if (problem.type == "bad-number")
        return ErrorText::tr(
            "This number would come back different, as it has more digits than can be kept. Put it into "
            "\"quotes\".");
    return QString::fromUtf8(problem.detail);
}

} // namespace nesoi
