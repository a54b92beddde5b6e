// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "config/advice/warnings.h"
#include "config/text/encoding.h"

#include <algorithm>
#include <array>
#include <cstdio>

namespace nesoi
{

namespace
{

constexpr std::string_view warningSeparator = " | ";

std::string readingsOf(const FileWarning &warning)
{
    using enum FileWarning::Kind;
    const std::string otherLine = std::to_string(warning.otherLine);
    switch (warning.kind) {
    case YamlVersions:
        return (warning.reading.empty() ? "Nesoi reads this secret by the rules of YAML 1.2, but YAML 1.1 (PyYAML, "
                                          "Spring) gives another value."
                                        : "Nesoi reads " + warning.reading
                        + " (YAML 1.2), but YAML 1.1 (PyYAML, Spring) gives " + warning.otherReading + '.')
            + " Write a string in quotes, a number in plain decimals, and a boolean as true or false.";
    case TagWithoutValue:
        return "A word that begins with ! is a tag, so Nesoi reads null, and PyYAML refuses the file. If it is the "
               "value, put it in quotes.";
    case EmptyDocument:
        return "This --- adds an empty document, so Nesoi reads a list of documents, but Spring ignores it. Remove it.";
    case Profiles:
        return "Spring can limit the document that begins here to a profile, but Nesoi always reads all documents: as "
               "a list in YAML, and with the last value of each key in properties. For schemas, --env, templates and "
               "Consul's keys, store an application for each profile.";
    case DottedKey:
        return "Spring reads this key as a path, but Nesoi reads a single key, so the schema's rules for that path do "
               "not apply. Nest the keys, or name the key with its dots in the schema.";
    case CutComment:
        return "Nesoi cuts a comment from the value, but systemd and configparser keep it. Give the comment its own "
               "line. If it is a part of the value, use quotes.";
    case KeptComment:
        return "Nesoi keeps the # in the value, but the dotenv of Node.js cuts the value there. Put it in quotes.";
    case Backticks:
        return "Nesoi keeps the backticks, but the dotenv of Node.js removes them, and a shell runs the value as a "
               "command. Use quotes.";
    case RepeatedKey:
        return "This key is also in line " + otherLine
            + ". Nesoi reads only the last value, but other programs may read all values or refuse the file.";
    case RepeatedSection:
        return "This section also begins in line " + otherLine
            + ". Nesoi merges them, but other programs may keep them apart or refuse the file.";
    case ContinuedLine:
        return "Nesoi keeps the backslash at the end of the line, but for systemd it continues the value in the next "
               "line. Join the lines.";
    case NoBreakSpace:
        return "There is a no-break space (U+00A0). It looks like a space, but Nesoi reads it as a part of the key or "
               "value. Replace it with a space.";
    case NotLatin1:
        return "Nesoi reads the characters beyond ASCII as Unicode, but Spring Boot and Properties.load(InputStream) "
               "read Latin-1. Write them as escapes, such as \\u00fc.";
    case ByteOrderMark:
        return "Nesoi skips the byte order mark, but Java, configparser and shells read it as text. Save the file as "
               "UTF-8 without it.";
    }
    return {};
}

/// Escapes all that is not printable ASCII, and the separator.
std::string escapeForHeader(std::string_view message)
{
    std::string escaped;
    for (const char32_t character : toUtf32(message)) {
        std::array<char, 11> text{char(character)};
        if (character < ' ' || character > '~' || character == '|')
            std::snprintf(text.data(), text.size(), character > 0xFFFF ? "\\U%08x" : "\\u%04x", unsigned(character));
        escaped += text.data();
    }
    return escaped;
}

} // namespace

std::string FileWarning::message() const
{
    std::string text
        = "Line " + std::to_string(line) + (key.empty() ? "" : " (" + key + ')') + ": " + readingsOf(*this);
    if (more > 0)
        text += " The file has " + std::to_string(more) + " more of this kind.";
    return text;
}

std::string joinWarnings(std::span<const std::string> messages)
{
    constexpr std::size_t roomForCount = 50;
    std::string header;
    for (std::size_t i = 0; i < messages.size(); ++i) {
        header += i == 0 ? "" : warningSeparator;
        const std::string escaped = escapeForHeader(messages[i]);
        if (header.size() + escaped.size() + roomForCount > maxWarningHeaderBytes)
            return header + "Further warnings are left out: " + std::to_string(messages.size() - i) + '.';
        header += escaped;
    }
    return header;
}

std::vector<std::string> splitWarnings(std::string_view header)
{
    std::vector<std::string> messages;
    while (!header.empty()) {
        const std::string &message = messages.emplace_back(header.substr(0, header.find(warningSeparator)));
        header.remove_prefix(std::min(message.size() + warningSeparator.size(), header.size()));
    }
    return messages;
}

} // namespace nesoi
