// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The formats with lines of keys and values: properties, env and ini. Their values are never numbers or booleans.

#include "common/files/formats/parsers.h"
#include "common/text/encoding.h"
#include "common/text/linenumbers.h"

#include <algorithm>
#include <charconv>
#include <map>

namespace nesoi
{

namespace
{

constexpr size_t npos = std::string_view::npos;

bool isOneOf(char c, std::string_view characters)
{
    return characters.contains(c);
}

/// A position in a text that has no NUL. LF, CRLF and CR each read as one '\n'.
class TextCursor
{
public:
    explicit TextCursor(std::string_view text)
        : m_text(text)
    {
    }

    [[nodiscard]] size_t position() const { return m_position; }
    [[nodiscard]] std::string_view text() const { return m_text; }
    [[nodiscard]] std::string_view since(size_t begin) const { return m_text.substr(begin, m_position - begin); }
    [[nodiscard]] size_t entryBegin() const { return m_entryBegin; } ///< Where the last skipToEntry() has stopped.
    [[nodiscard]] size_t entryLine() const { return m_entryLine; } ///< Of the last skipToEntry(), from 1.
    [[nodiscard]] bool isAtEnd() const { return m_position == m_text.size(); }
    [[nodiscard]] bool isAtLineEnd() const { return isAtEnd() || peek() == '\n'; }
    /// Returns the next byte; NUL at the end.
    [[nodiscard]] char peek() const
    {
        return isAtEnd() ? '\0' : m_text[m_position] == '\r' ? '\n' : m_text[m_position];
    }

    char take()
    {
        const char c = peek();
        m_position += isAtEnd() ? 0 : m_text.substr(m_position, 2) == "\r\n" ? 2 : 1;
        return c;
    }

    /// Takes the next byte if it is one of these.
    bool takeOneOf(std::string_view characters) { return isOneOf(peek(), characters) && take() != '\0'; }
    std::string_view takeWhile(std::string_view characters)
    {
        return takeUpTo(m_text.find_first_not_of(characters, m_position));
    }
    std::string_view takeUntil(std::string_view characters)
    {
        return takeUpTo(m_text.find_first_of(characters, m_position));
    }
    std::string_view takeRestOfLine() { return takeUntil("\r\n"); }

    /// Skips white space, and comments that begin with one of these marks. Returns whether anything follows.
    bool skipToEntry(std::string_view commentMarks)
    {
        for (takeWhile(" \t\f\r\n"); takeOneOf(commentMarks); takeWhile(" \t\f\r\n"))
            takeRestOfLine();
        m_entryBegin = m_position;
        m_entryLine = m_lines.lineAt(m_text, m_position);
        return !isAtEnd();
    }

    [[nodiscard]] SyntaxError error(std::string cause) const
    {
        return SyntaxError::at(m_text, m_position, std::move(cause));
    }

private:
    std::string_view takeUpTo(size_t end)
    {
        const std::string_view taken = m_text.substr(m_position, end - m_position);
        m_position += taken.size();
        return taken;
    }

    std::string_view m_text;
    size_t m_position = 0;
    LineCounter m_lines;
    size_t m_entryBegin = 0;
    size_t m_entryLine = 0;
};

/// Collects the entries of a file or section in its values, and in its outline if there is one.
struct EntryCollector {
    ObjectBuilder *object;
    SourceEntry *outline;

    /// key, written: parts of the text. The second is the value with its quotes, or an empty one at its place.
    void add(const TextCursor &cursor, std::string name, std::string_view key, std::string_view written,
             ConfigValue value) const
    {
        if (outline) {
            const auto placeOf
                = [&cursor](std::string_view part) { return size_t(part.data() - cursor.text().data()); };
            const size_t begin = placeOf(written);
            const auto form
                = value.type == ConfigValue::Type::Null ? SourceEntry::Form::NoValue : SourceEntry::Form::Scalar;
            outline->end = begin + written.size();
            outline->children.push_back(
                {form, false, name, cursor.entryBegin(), placeOf(key) + key.size(), begin, begin, outline->end});
            value.spelling = written;
        }
        object->set(std::move(name), withLine(std::move(value), cursor.entryLine()));
    }
};

EntryCollector collectFile(ObjectBuilder &object, SourceEntry *outline)
{
    if (outline)
        outline->form = SourceEntry::Form::Block;
    return {&object, outline};
}

/// Returns a value as it is written. An empty one stands after the blanks of its line, but before a comment's.
std::string_view placedValue(std::string_view value, std::string_view restOfLine)
{
    return !value.empty() ? value : restOfLine.substr(trimBlanks(restOfLine).empty() ? restOfLine.size() : 0, 0);
}

/// Returns a value without blanks around it, and without a comment: one of the marks after a blank.
std::string_view withoutComment(std::string_view value, std::string_view marks)
{
    size_t mark = value.find_first_of(marks, 1);
    while (mark != npos && !isOneOf(value[mark - 1], " \t"))
        mark = value.find_first_of(marks, mark + 1);
    return trimBlanks(value.substr(0, mark));
}

char unescape(char letter)
{
    const size_t place = std::string_view("fnrt").find(letter);
    return place == npos ? letter : "\f\n\r\t"[place];
}

// ---- properties, as java.util.Properties reads them

constexpr std::string_view propertyBlanks = " \t\f";

/// Moves on to the next line while the cursor is at a backslash that ends its line.
TextCursor &joinLines(TextCursor &cursor)
{
    for (TextCursor next = cursor; next.takeOneOf("\\") && next.isAtLineEnd(); cursor = next) {
        next.take();
        next.takeWhile(propertyBlanks);
    }
    return cursor;
}

/// Parses the digits after a \u, and the next escape if the two are a surrogate pair.
std::optional<std::string> parseUnicodeEscape(TextCursor &cursor)
{
    std::u16string units;
    do {
        std::string digits;
        while (digits.size() < 4)
            digits += joinLines(cursor).take();
        std::uint16_t unit = 0;
        if (std::from_chars(digits.data(), digits.data() + 4, unit, 16).ptr != digits.data() + 4)
            return std::nullopt;
        units += char16_t(unit);
    } while (isHighSurrogate(units.back()) && joinLines(cursor).takeOneOf("\\") && cursor.takeOneOf("u"));
    return toUtf8(units);
}

/// Parses a key or a value, up to the end of the line or one of the delimiters.
Result<std::string, SyntaxError> parsePropertyText(TextCursor &cursor, std::string_view delimiters)
{
    std::string text;
    while (!joinLines(cursor).isAtLineEnd() && !isOneOf(cursor.peek(), delimiters)) {
        const TextCursor begin = cursor;
        if (!cursor.takeOneOf("\\"))
            text += cursor.take();
        else if (!cursor.takeOneOf("u"))
            text += unescape(cursor.take());
        else if (const auto character = parseUnicodeEscape(cursor))
            text += *character;
        else
            return begin.error("\\u needs the four hexadecimal digits of a character; write a backslash as two");
    }
    return text;
}

// ---- env

/// Parses one quoted part of a value, which may have several lines. Returns whether it has a closing quote.
bool appendQuoted(std::string &value, TextCursor &cursor)
{
    const char quote = cursor.take();
    while (!cursor.isAtEnd()) {
        const char c = cursor.take();
        if (c == quote)
            return true;
        if (c != '\\' || quote != '"' || !isOneOf(cursor.peek(), "nrt\"\\$`\n"))
            value += c;
        else if (!cursor.takeOneOf("\n"))
            value += unescape(cursor.take());
    }
    return false;
}

/// written: gets the value with its quotes.
ParsedConfig parseEnvValue(TextCursor &cursor, std::string_view &written)
{
    TextCursor begin = cursor;
    begin.takeWhile(" \t");
    if (!isOneOf(begin.peek(), "\"'")) {
        const std::string_view rest = cursor.takeRestOfLine();
        written = placedValue(withoutComment(rest, "#"), rest);
        return ConfigValue::string(std::string(written));
    }
    std::string value;
    for (cursor = begin; !cursor.isAtLineEnd() && !isOneOf(cursor.peek(), " \t#");) { // A shell joins such parts.
        if (!isOneOf(cursor.peek(), "\"'"))
            value += cursor.takeOneOf("\\") && cursor.isAtLineEnd() ? '\\' : cursor.take();
        else if (!appendQuoted(value, cursor))
            return begin.error("this value has no closing quote");
    }
    written = cursor.since(begin.position());
    cursor.takeWhile(" \t");
    if (!cursor.isAtLineEnd() && cursor.peek() != '#')
        return cursor.error("only a comment may follow a value in quotes");
    return ConfigValue::string(std::move(value));
}

std::string_view parseEnvName(TextCursor &cursor)
{
    const std::string_view name = cursor.takeUntil("=#\"' \t\r\n");
    cursor.takeWhile(" \t");
    return name;
}

/// Returns whether a value begins with a backtick that its line does not close.
bool isAtBacktickLines(TextCursor cursor)
{
    cursor.takeWhile(" \t");
    return cursor.takeOneOf("`") && !cursor.takeRestOfLine().contains('`');
}

/// Parses a value with several lines in backticks, as the dotenv of Node.js allows.
ParsedConfig parseBacktickLines(TextCursor &cursor, std::string_view &written)
{
    cursor.takeWhile(" \t");
    const TextCursor begin = cursor;
    std::string value;
    if (!appendQuoted(value, cursor))
        return begin.error("this value has no closing backtick");
    written = cursor.since(begin.position());
    cursor.takeWhile(" \t");
    if (!cursor.isAtLineEnd() && cursor.peek() != '#')
        return cursor.error("only a comment may follow a value in backticks");
    return ConfigValue::string(std::move(value));
}

ParsedConfig parseEnvEntries(std::string_view text, SourceEntry *outline, bool allowsBackticks)
{
    ObjectBuilder object;
    const EntryCollector file = collectFile(object, outline);
    for (TextCursor cursor(text); cursor.skipToEntry("#;");) {
        std::string_view name = parseEnvName(cursor);
        const bool isExport = name == "export" && cursor.peek() != '=';
        if (isExport)
            name = parseEnvName(cursor);
        if (name.empty())
            return cursor.error("the name of a variable is missing");
        std::string_view written = name.substr(name.size());
        if (cursor.takeOneOf("=")) {
            auto value = allowsBackticks && isAtBacktickLines(cursor) ? parseBacktickLines(cursor, written)
                                                                      : parseEnvValue(cursor, written);
            if (!value)
                return value;
            file.add(cursor, std::string(name), name, written, *std::move(value));
        } else if (!cursor.isAtLineEnd() && cursor.peek() != '#') {
            return cursor.error("an = is missing after the name");
        } else if (!isExport || !object.contains(std::string(name))) { // In a shell, "export NAME" keeps the value.
            file.add(cursor, std::string(name), name, written, {});
        }
    }
    return std::move(object).finish();
}

// ---- ini

/// Returns the place of the = or : after the key; npos if there is none. Keys may contain colons, and values both.
size_t findIniSeparator(std::string_view line)
{
    line = withoutComment(line, ";#");
    const size_t separator = std::min({line.find('='), line.find(": "), line.find(":\t")});
    return separator == npos ? line.find(':') : separator;
}

/// Returns a value in quotes with its quotes, or nothing if it is no such value.
std::optional<std::string_view> quotedIniValue(std::string_view written)
{
    const std::string_view value = trimBlanks(written);
    if (value.starts_with('"') || value.starts_with('\'')) {
        const size_t closing = value.find(value.front(), 1);
        if (closing != npos && withoutComment(value.substr(closing + 1), ";#").empty())
            return value.substr(0, closing + 1);
    }
    return std::nullopt;
}

std::string_view plainIniValue(std::string_view written)
{
    const std::string_view value = trimBlanks(written);
    const bool isColour = value.starts_with('#') && !value.starts_with("# "); // Such as #fff.
    return placedValue(withoutComment(isColour ? value : written, ";#"), written);
}

/// Returns the number of blanks before the entry at the cursor.
size_t indentationAt(std::string_view text, const TextCursor &cursor)
{
    return cursor.position() - (text.substr(0, cursor.position()).find_last_not_of(" \t") + 1);
}

/// Parses a key and its value, with the more deeply indented lines that continue it.
std::optional<SyntaxError> parseIniEntry(const EntryCollector &section, std::string_view text, TextCursor &cursor)
{
    const TextCursor begin = cursor;
    const std::string_view line = cursor.takeRestOfLine();
    const size_t separator = findIniSeparator(line);
    if (separator == 0 && line.front() == '=')
        return begin.error("the key is missing");
    if (separator == 0 || separator == npos) {
        const std::string_view key = withoutComment(line, ";#");
        section.add(begin, std::string(key), key, key.substr(key.size()), {});
        return std::nullopt;
    }
    const auto quoted = quotedIniValue(line.substr(separator + 1));
    std::string_view written = quoted ? *quoted : plainIniValue(line.substr(separator + 1));
    std::string value(quoted ? written.substr(1, written.size() - 2) : written);
    const bool isList = trimBlanks(line.substr(separator + 1)).empty();
    const size_t indentation = indentationAt(text, begin);
    for (TextCursor next = cursor; next.skipToEntry(";#") && indentationAt(text, next) > indentation; cursor = next) {
        const std::string_view more = withoutComment(next.takeRestOfLine(), ";#");
        if (!isList && (more.contains('=') || more.starts_with('[')))
            break;
        value.append(value.empty() ? "" : "\n").append(more);
        written = {written.data(), more.data() + more.size()};
    }
    const std::string_view key = trimBlanks(line.substr(0, separator));
    section.add(begin, std::string(key), key, written, ConfigValue::string(std::move(value)));
    return std::nullopt;
}

} // namespace

size_t endOfFirstPropertiesDocument(std::string_view text)
{
    char previousMark = 0; // Spring ignores a separator inside of a longer comment.
    for (size_t begin = 0; begin < text.size();) {
        const size_t end = std::min(text.find_first_of("\r\n", begin), text.size());
        const std::string_view line = trimBlanks(text.substr(begin, end - begin));
        if ((line == "#---" || line == "!---") && text[begin] == line[0] && previousMark != line[0])
            return begin;
        previousMark = line.empty() ? previousMark : line[0];
        begin = end + 1;
    }
    return text.size();
}

ParsedConfig parsePropertiesFile(std::string_view text, const ParseLimits &, SourceEntry *outline)
{
    ObjectBuilder object;
    const EntryCollector file = collectFile(object, outline);
    for (TextCursor cursor(text); cursor.skipToEntry("#!");) {
        if (const size_t begin = cursor.position(); joinLines(cursor).position() != begin)
            continue; // The line has only a backslash.
        auto key = parsePropertyText(cursor, "=: \t\f");
        if (!key)
            return key.error();
        const std::string_view writtenKey = cursor.since(cursor.entryBegin());
        cursor.takeWhile(propertyBlanks);
        joinLines(cursor).takeOneOf("=:");
        cursor.takeWhile(propertyBlanks);
        const size_t valueBegin = cursor.position();
        auto value = parsePropertyText(cursor, "");
        if (!value)
            return value.error();
        file.add(cursor, *std::move(key), writtenKey, cursor.since(valueBegin), ConfigValue::string(*std::move(value)));
    }
    return std::move(object).finish();
}

ParsedConfig parseEnvFile(std::string_view text, const ParseLimits &, SourceEntry *outline)
{
    ParsedConfig values = parseEnvEntries(text, outline, false);
    if (values || !text.contains('`'))
        return values;
    // Compat(0.2.0): Backticks are quotes only in files that this release refuses, so stored files keep their values.
    if (outline)
        *outline = {};
    ParsedConfig withBackticks = parseEnvEntries(text, outline, true);
    return withBackticks || withBackticks.error().line > values.error().line ? std::move(withBackticks)
                                                                             : std::move(values);
}

ParsedConfig parseIniFile(std::string_view text, const ParseLimits &, SourceEntry *outline)
{
    ObjectBuilder root;
    std::map<std::string, ObjectBuilder> sections;
    std::map<std::string, size_t> sectionLines;
    EntryCollector section = collectFile(root, outline);
    for (TextCursor cursor(text); cursor.skipToEntry(";#");) {
        if (!cursor.takeOneOf("[")) {
            if (auto error = parseIniEntry(section, text, cursor))
                return *std::move(error);
            continue;
        }
        const std::string_view line = cursor.takeRestOfLine();
        const std::string_view head = trimBlanks(line.substr(0, line.find_first_of(";#", line.find(']'))));
        if (!head.ends_with(']'))
            return cursor.error("the line of a section must end with ]");
        const std::string name(trimBlanks(head.substr(0, head.size() - 1)));
        root.set(name, {}); // Reserves its place.
        section.object = &sections[name];
        if (outline) {
            const auto end = size_t(head.data() + head.size() - text.data());
            section.outline = &outline->children.emplace_back(
                SourceEntry{SourceEntry::Form::Block, false, name, cursor.entryBegin(), end, end, end, end});
        }
        sectionLines.emplace(name, cursor.entryLine());
    }
    for (auto &[name, members] : sections)
        root.set(name, withLine(std::move(members).finish(), sectionLines[name]));
    return std::move(root).finish();
}

} // namespace nesoi
