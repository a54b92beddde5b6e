// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/scalars.h"

#include "common/files/formats/format.h"
#include "resource/canonicaljson.h"

#include <optional>
#include <string>
#include <string_view>

namespace nesoi
{

namespace
{

/// Removes a JSON string from the beginning of a text, and returns it decoded. The result may point into the buffer.
std::optional<std::string_view> takeQuotedScalar(std::string_view &text, std::string &buffer)
{
    if (!text.starts_with('"'))
        return std::nullopt;
    size_t end = 1;
    while (end < text.size() && text[end] != '"')
        end += text[end] == '\\' ? 2U : 1U;
    if (end >= text.size())
        return std::nullopt;
    const std::string_view quoted = text.substr(0, end + 1);
    text.remove_prefix(quoted.size());
    if (!quoted.contains('\\'))
        return quoted.substr(1, end - 1);
    const auto parsed = parseStrictJson(quoted);
    if (!parsed)
        return std::nullopt;
    buffer = parsed->text;
    return buffer;
}

/// line: without its indentation.
void visitScalarInLine(std::string_view line, bool hasKey, const VisitScalar &visit)
{
    std::string keyBuffer;
    std::string textBuffer;
    Scalar scalar;
    if (hasKey) {
        const auto key = takeQuotedScalar(line, keyBuffer);
        if (!key || !line.starts_with(": "))
            return;
        scalar.key = QByteArrayView(*key);
        line.remove_prefix(2);
    }
    if (const auto text = takeQuotedScalar(line, textBuffer)) {
        scalar.text = QByteArrayView(*text);
        scalar.isString = true;
    } else if (line.find_first_of("-0123456789tf") == 0) {
        scalar.text = QByteArrayView(line.substr(0, line.find(',')));
    } else {
        return;
    }
    visit(scalar);
}

/// rest: the text behind the opening bracket. lineStart: the line break and the indentation before each child.
void visitScalarLines(std::string_view rest, std::string_view lineStart, bool hasKeys, const VisitScalar &visit)
{
    while (rest.starts_with(lineStart)) {
        const std::string_view line = rest.substr(0, rest.find('\n', 1));
        rest.remove_prefix(line.size());
        visitScalarInLine(line.substr(lineStart.size()), hasKeys, visit); // Deeper lines begin with a space.
    }
}

void visitScalarsOfMember(QByteArrayView text, QByteArrayView key, QByteArrayView bracket, const VisitScalar &visit)
{
    if (const QByteArrayView opening = topLevelMember(text, key); opening == bracket)
        visitScalarLines({opening.end(), text.end()}, "\n    ", bracket.front() == '{', visit);
}

} // namespace

void visitTopLevelScalars(QByteArrayView canonicalText, const VisitScalar &visit)
{
    if (canonicalText.startsWith('{'))
        visitScalarLines(asStd(canonicalText.sliced(1)), "\n  ", true, visit);
}

void visitScalarsOfObject(QByteArrayView canonicalText, QByteArrayView key, const VisitScalar &visit)
{
    visitScalarsOfMember(canonicalText, key, "{", visit);
}

void visitScalarsOfArray(QByteArrayView canonicalText, QByteArrayView key, const VisitScalar &visit)
{
    visitScalarsOfMember(canonicalText, key, "[", visit);
}

} // namespace nesoi
