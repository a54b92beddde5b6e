// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/advice/warnings.h"

namespace nesoi
{

namespace
{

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

} // namespace

std::string FileWarning::message() const
{
    return "Line " + std::to_string(line) + (key.empty() ? "" : " (" + key + ')') + ": " + explanation();
}

std::string FileWarning::explanation() const
{
    std::string text = readingsOf(*this);
    if (more > 0)
        text += " The file has " + std::to_string(more) + " more of this kind.";
    return text;
}

} // namespace nesoi
