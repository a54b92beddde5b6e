// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/errortext.h"

#include "resource/canonicaljson.h"

#include <QCoreApplication>
#include <QJsonObject>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Provides the translation context for the texts below.
struct ErrorText {
    Q_DECLARE_TR_FUNCTIONS(ErrorText)
};

/// Returns the sentence for a problem with one of the members that Nesoi knows. Returns an empty one for all others.
QString memberProblemText(const Problem &problem)
{
    const QString member = QString::fromStdString(problem.facts.field);
    if (problem.is("missing-member") && member == "config"_L1)
        //: Do not translate the word in quotes.
        return ErrorText::tr("The field “config” is missing. It must hold the configuration.");
    if (problem.is("missing-member"))
        return ErrorText::tr("Add the field “%1”.").arg(member);
    if (problem.is("name-mismatch"))
        return ErrorText::tr("This must be the name of the resource. To change it, use More → Rename.");
    if (problem.is("wrong-type") && member == "endpoints"_L1)
        return ErrorText::tr("Endpoints must map names to strings, such as {\"http\": \"http://10.0.0.7/\"}.");
    if (problem.is("wrong-type") && (member == "master"_L1 || member == "refreshes"_L1))
        return ErrorText::tr("Expected true or false.");
    // The pointer is not enough: outside of hosts, members with these names are the user's own.
    if ((problem.is("bad-number") || problem.is("wrong-type")) && (member == "ttl"_L1 || member == "reap"_L1))
        return ErrorText::tr("This duration must be longer than 0 seconds, and at most 10 years.");
    if (problem.is("bad-time"))
        return ErrorText::tr("Expected a timestamp in UTC, such as \"2027-01-31 12:00:00\".");
    if (problem.is("file-mismatch"))
        //: Do not translate "config".
        return ErrorText::tr(
            "“config” must match the values in the application's file. Edit the file on the “Configuration” tab.");
    if (problem.is("for-needs-json"))
        //: Do not translate "for".
        return ErrorText::tr("The patches in “for” need a format with keys. Remove them, or choose another format.");
    if (problem.is("unencodable"))
        //: Do not translate "encoding".
        return ErrorText::tr("The file contains a character that its encoding, Latin-1, cannot represent. Remove it, "
                             "or set “encoding” to utf-8 on the “Document” tab.");
    return {};
}

QString readingsText(const FileWarning &warning)
{
    using Kind = FileWarning::Kind;
    const QString reading = QString::fromStdString(warning.reading);
    const QString other = QString::fromStdString(warning.otherReading);
    switch (warning.kind) {
    case Kind::YamlVersions:
        if (reading.isEmpty())
            return ErrorText::tr("Nesoi reads YAML 1.2. Programs that read YAML 1.1, such as Spring and PyYAML, get "
                                 "another value. Write strings in quotes, and numbers as plain decimals.");
        //: %1, %2: two values, such as 10 and 8.
        return ErrorText::tr("Nesoi and YAML 1.2 read %1, but programs that read YAML 1.1, such as Spring and PyYAML, "
                             "get %2. Write strings in quotes, and numbers as plain decimals.")
            .arg(reading, other);
    case Kind::TagWithoutValue:
        return ErrorText::tr("A word that begins with “!” is a tag, so Nesoi reads null, and PyYAML refuses the file. "
                             "Put the value in quotes.");
    case Kind::EmptyDocument:
        return ErrorText::tr("This “---” adds an empty document. Nesoi reads a list of documents, but Spring ignores "
                             "the empty one. Remove the line.");
    case Kind::Profiles:
        return ErrorText::tr("Spring can limit the document that begins here to a profile, but Nesoi always reads it. "
                             "Use a separate application for each profile.");
    case Kind::DottedKey:
        return ErrorText::tr("Nesoi reads one key with dots, so the schema's rules for that path do not apply. Spring "
                             "reads nested keys. Write them nested.");
    case Kind::CutComment:
        return ErrorText::tr("Nesoi cuts the comment from this value, but systemd and Python's configparser keep it. "
                             "Move the comment to a line of its own.");
    case Kind::KeptComment:
        return ErrorText::tr("Nesoi keeps the “#” in this value, but the dotenv of Node.js ends the value there. Put "
                             "the value in quotes.");
    case Kind::Backticks:
        return ErrorText::tr(
            "Nesoi keeps the backticks around this value, but the dotenv of Node.js removes them. Use quotes instead.");
    case Kind::RepeatedKey:
        return ErrorText::tr("Nesoi reads only this value of the key. Other programs also read the one in line %L1, or "
                             "refuse the file.")
            .arg(warning.otherLine);
    case Kind::RepeatedSection:
        return ErrorText::tr("Nesoi merges this section with the one in line %L1. Other programs keep them apart, or "
                             "refuse the file.")
            .arg(warning.otherLine);
    case Kind::ContinuedLine:
        return ErrorText::tr("Nesoi keeps the backslash at the end of this line, but systemd continues the value in "
                             "the next line. Write the value in one line.");
    case Kind::NoBreakSpace:
        return ErrorText::tr("This line has a no-break space (U+00A0). It looks like a space, but Nesoi reads it as a "
                             "part of the key or the value. Replace it with a space.");
    case Kind::NotLatin1:
        return ErrorText::tr("Nesoi reads this file as Unicode, but Java programs may read it as Latin-1. Write the "
                             "characters outside of ASCII as \\uXXXX.");
    case Kind::ByteOrderMark:
        return ErrorText::tr("Nesoi skips the byte order mark of this file, but Java, Python's configparser and shells "
                             "read it as text. Store the file without it.");
    }
    return {};
}

} // namespace

QString jsonErrorText(const JsonError &error)
{
    using Kind = JsonError::Kind;
    switch (error.kind) {
    case Kind::Empty:
        return ErrorText::tr("The text is empty. Start with { and }.");
    case Kind::ValueExpected:
        return ErrorText::tr("Expected a value: a string in \"quotes\", a number, true, false, null, { } or [ ].");
    case Kind::NameExpected:
        //: The name of a member of a JSON object.
        return ErrorText::tr("Expected a key in \"quotes\".");
    case Kind::ColonExpected:
        return ErrorText::tr("Expected a colon between the key and its value.");
    case Kind::CommaExpected:
        return ErrorText::tr("A comma or a closing bracket is missing before this.");
    case Kind::TrailingComma:
        return ErrorText::tr("Remove this comma: nothing follows before the closing bracket.");
    case Kind::WrongBracket:
        return ErrorText::tr("This bracket does not match the last opening bracket.");
    case Kind::NeverClosed:
        return ErrorText::tr("This bracket is never closed.");
    case Kind::UnclosedString:
        return ErrorText::tr("This string has no closing quote.");
    case Kind::ControlCharacter:
        return ErrorText::tr("Write this character as an escape sequence, such as \\t for a tab.");
    case Kind::BadEscape:
        return ErrorText::tr("After a backslash, JSON allows only \" \\ / b f n r t and u with four hexadecimal "
                             "digits. Write a backslash itself as \\\\.");
    case Kind::BadNumber:
        return ErrorText::tr("This is not a valid JSON number. If it is a string, put it in \"quotes\".");
    case Kind::BadLiteral:
        return ErrorText::tr(
            "Only the words true, false and null are valid without quotes. Put any other text in \"quotes\".");
    case Kind::TrailingContent:
        return ErrorText::tr("Unexpected text after the end of the JSON value.");
    }
    return {};
}

QString notJsonText(const QByteArray &text, qsizetype offset, bool canChooseFormat)
{
    const auto advised = [canChooseFormat](const QString &cause, ConfigFormat format) {
        //: %1: a sentence that says what is wrong. %2: such as "YAML".
        return canChooseFormat
            ? ErrorText::tr("%1 To keep the text as it is, choose the format “%2”.").arg(cause, formatTitle(format))
            : cause;
    };
    // YAML accepts nearly all JSON with mistakes, so only a text that does not begin like JSON counts.
    const QByteArray begin = text.trimmed().left(1);
    for (const ConfigFormat format : {ConfigFormat::Toml, ConfigFormat::Yaml}) {
        const auto values = parseConfig(format, asStd(text));
        if (values && !values->children.empty() && begin != "{" && begin != "\""
            && (begin != "[" || format == ConfigFormat::Toml))
            return advised(ErrorText::tr("This is %1, not JSON.").arg(formatTitle(format)), format);
    }
    const QByteArray rest = text.mid(offset, 2);
    if (rest == "//" || rest == "/*")
        return advised(ErrorText::tr("JSON has no comments."), ConfigFormat::Json);
    return rest.startsWith('#') ? advised(ErrorText::tr("JSON has no comments."), ConfigFormat::Yaml) : QString();
}

QString syntaxErrorText(ConfigFormat format, const SyntaxError &error)
{
    //: %1: such as "YAML". %2: the cause, in English.
    return ErrorText::tr("Not valid as %1: %2.").arg(formatTitle(format), QString::fromStdString(error.cause));
}

QString findingText(const QJsonObject &finding)
{
    QString key = finding["pointer"_L1].toString().mid(1);
    key = key.startsWith("config/"_L1) ? key.section(u'/', 1) : key;
    key.replace(u'/', u'.').replace("~1"_L1, "/"_L1).replace("~0"_L1, "~"_L1);
    const QString rule = (key + u' ' + finding["detail"_L1].toString()).trimmed();
    if (finding.contains("for"_L1))
        //: %1: name of a patch. %2: in English, such as "pool.max must be at most 100". Do not translate "for".
        return ErrorText::tr("Schema, with the patch “%1” in “for”: %2.").arg(finding["for"_L1].toString(), rule);
    //: %1: in English, such as "pool.max must be at most 100".
    return ErrorText::tr("Schema: %1.").arg(rule);
}

QString warningText(const FileWarning &warning)
{
    QStringList parts{readingsText(warning)};
    if (!warning.key.empty())
        parts.prepend(QString::fromStdString(warning.key) + u':');
    if (warning.more > 0)
        parts << ErrorText::tr("Further places of this kind: %L1.").arg(warning.more);
    return parts.join(u' ');
}

QString warningText(const ApiWarning &warning)
{
    return warning.is("no-keys") ? ErrorText::tr("This change removes all keys of the configuration.")
                                 : QString::fromStdString(warning.text);
}

QString formatTitle(ConfigFormat format)
{
    if (format == ConfigFormat::Json)
        //: A format. It keeps comments and white space, unlike the format "JSON".
        return ErrorText::tr("JSON file");
    if (format == ConfigFormat::Text)
        //: A format: any text.
        return ErrorText::tr("Plain text");
    const QString name = QString::fromUtf8(toByteArray(formatName(format)));
    return format == ConfigFormat::Env || format == ConfigFormat::Properties ? u'.' + name : name.toUpper();
}

QString problemText(const Problem &problem)
{
    if (QString text = memberProblemText(problem); !text.isEmpty())
        return text;
    if (problem.is("not-an-object"))
        return ErrorText::tr("Expected an object in braces: { }.");
    if (problem.is("too-deep"))
        return ErrorText::tr("This is nested too deeply.");
    if (problem.is("duplicate-key"))
        return ErrorText::tr("This key is used twice here. Choose another one.");
    if (problem.is("bad-endpoint"))
        return ErrorText::tr("Expected a URL such as https://10.0.0.7:4322/nesoi, without spaces or “#”.");
    if (problem.is("bad-secret"))
        return ErrorText::tr("A secret has 16 to 256 characters. The secret of another web-hook cannot be copied.");
    if (problem.is("bad-rules") && problem.pointer.startsWith("/allow/") && problem.pointer != "/allow/~1tokens")
        return ErrorText::tr("A rule needs the path of an application or a service, such as /app/shop, a whole "
                             "collection such as /srv, or a prefix such as /app/shop*.");
    if (problem.is("bad-number"))
        return ErrorText::tr("This number has too many digits to be stored exactly. Put it in \"quotes\".");
    return QString::fromUtf8(problem.detail).remove(QString::fromStdString(problem.facts.hint)).trimmed();
}

} // namespace nesoi
