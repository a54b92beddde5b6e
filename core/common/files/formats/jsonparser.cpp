// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/formats/parsers.h"
#include "common/text/encoding.h"
#include "common/text/linenumbers.h"
#include "common/values/jsonscanner.h"
#include "common/values/jsonsyntax.h"

#include <array>
#include <utility>

namespace nesoi
{

namespace
{

using Type = ConfigValue::Type;

/// Parses JSON to a ConfigValue. Its private functions return false after an error.
class JsonValueParser
{
public:
    /// isFile: accepts comments and trailing commas, and makes strings of numbers that a document cannot hold.
    JsonValueParser(std::string_view text, const ParseLimits &limits, bool isFile)
        : m_text(text)
        , m_scanner(text)
        , m_limits(limits)
        , m_isFile(isFile)
    {
    }

    ParsedConfig parse(SourceEntry *outline)
    {
        ConfigValue value;
        if (skipSpace() && parseElement(value, 0, outline) && skipSpace()
            && (m_scanner.isAtEnd() || fail("nothing may follow the value")))
            return withLine(std::move(value), 0);
        return m_error ? *m_error : SyntaxError::at(m_text, m_scanner.position(), m_scanner.fault());
    }

private:
    static constexpr size_t maxExpectedSize = 16;

    bool skipSpace() { return m_scanner.next() != '/' || !m_isFile || m_scanner.skipComments(); }

    bool parseValue(ConfigValue &value, size_t depth, SourceEntry *entry)
    {
        const char first = m_scanner.next();
        const size_t begin = m_scanner.position();
        const bool isContainer = first == '{' || first == '[';
        if (isContainer && depth >= m_limits.maxDepth)
            return fail(tooDeepCause(m_limits));
        if (!(isContainer ? parseContainer(value, depth + 1, entry) : parseScalar(value, first)))
            return false;
        if (entry) {
            entry->form = isContainer ? SourceEntry::Form::Flow : SourceEntry::Form::Scalar;
            entry->isList = first == '[';
            entry->tagBegin = entry->valueBegin = begin;
            entry->end = m_scanner.position();
            value.spelling = isContainer ? std::string_view() : entry->valueIn(m_text);
        }
        return true;
    }

    bool parseScalar(ConfigValue &value, char first)
    {
        if (first == '"') {
            value.type = Type::String;
            return parseString(value.text);
        }
        if (first == 't' || first == 'f') {
            value.type = Type::Boolean;
            value.text = first == 't' ? "true" : "false";
            return m_scanner.takeWord(value.text);
        }
        if (first != '-' && !JsonScanner::isDigit(first))
            return m_scanner.isAtEnd() ? fail("the text ends before a value") : m_scanner.takeWord("null");
        std::string_view number;
        if (!m_scanner.takeNumber(number))
            return false;
        value.type = m_isFile && !isPortableNumber(number) ? Type::String : Type::Number;
        value.text = number;
        return true;
    }

    bool parseString(std::string &text)
    {
        JsonScanner::String string;
        if (!m_scanner.take(string))
            return false;
        text = string.value();
        return true;
    }

    bool parseContainer(ConfigValue &value, size_t depth, SourceEntry *entry)
    {
        const auto child = [entry] { return entry ? &entry->children.emplace_back() : nullptr; };
        size_t &lastSize = m_lastSizes[depth % m_lastSizes.size()];
        const size_t expectedSize = std::exchange(lastSize, 0);
        if (m_scanner.take('[')) {
            value.type = Type::Array;
            value.children.reserve(expectedSize);
            if (!parseList(']', [&] { return parseElement(value.children.emplace_back(), depth, child()); }))
                return false;
        } else {
            ObjectBuilder object;
            object.reserve(expectedSize);
            if (!m_scanner.take('{') || !parseList('}', [&] { return parseMember(object, depth, child()); }))
                return false;
            value.type = Type::Object;
            value.children = std::move(object).finish().children;
        }
        lastSize = value.children.size() <= maxExpectedSize ? value.children.size() : 0;
        return true;
    }

    template <typename ParseItem>
    bool parseList(char closing, ParseItem parseItem)
    {
        for (bool isFirst = true; skipSpace(); isFirst = false) {
            if (m_scanner.next() == closing)
                return isFirst || m_isFile ? m_scanner.take(closing) : fail("leave out the comma before this bracket");
            if (!parseItem() || !skipSpace())
                return false;
            if (!m_scanner.take(','))
                return m_scanner.take(closing) || fail(std::string("a comma or ") + closing + " is missing");
        }
        return false;
    }

    /// Returns 0 for strict JSON, whose callers need no lines.
    size_t currentLine() { return m_isFile ? m_lines.lineAt(m_text, m_scanner.position()) : 0; }

    bool parseElement(ConfigValue &element, size_t depth, SourceEntry *entry)
    {
        if (entry)
            entry->begin = entry->keyEnd = m_scanner.position();
        const size_t line = currentLine();
        const bool isValid = parseValue(element, depth, entry);
        element.line = line;
        return isValid;
    }

    bool parseMember(ObjectBuilder &object, size_t depth, SourceEntry *entry)
    {
        const size_t begin = m_scanner.position();
        const size_t line = currentLine();
        std::string key;
        if (!parseString(key))
            return false;
        if (entry)
            *entry = {.key = key, .begin = begin, .keyEnd = m_scanner.position()};
        if (!skipSpace())
            return false;
        const auto [value, isNew] = object.findOrAdd(std::move(key));
        if (!isNew && !m_limits.allowsRepeatedKeys)
            return fail("this key occurs twice", begin);
        if (!isNew)
            *value = {.key = value->key};
        if (!m_scanner.take(':'))
            return fail("a colon is missing");
        value->line = line;
        return skipSpace() && parseValue(*value, depth, entry);
    }

    bool fail(std::string cause, std::optional<size_t> offset = {})
    {
        m_error = SyntaxError::at(m_text, offset.value_or(m_scanner.position()), std::move(cause));
        return false;
    }

    std::string_view m_text;
    JsonScanner m_scanner;
    ParseLimits m_limits;
    bool m_isFile;
    LineCounter m_lines;
    std::array<size_t, 8> m_lastSizes{}; ///< Of the last container at each depth. The next one is probably alike.
    std::optional<SyntaxError> m_error; ///< Not set if the scanner found the error.
};

} // namespace

ParsedConfig parseJsonFile(std::string_view text, const ParseLimits &limits, SourceEntry *outline)
{
    return JsonValueParser(text, limits, true).parse(outline);
}

ParsedConfig parseStrictJson(std::string_view text, const ParseLimits &limits)
{
    return JsonValueParser(text, limits, false).parse(nullptr);
}

ConfigValue parseJsonOrNull(std::string_view text, const ParseLimits &limits)
{
    ParsedConfig value = parseStrictJson(text, limits);
    return value ? *std::move(value) : ConfigValue();
}

ConfigValue parseResponse(std::string_view body)
{
    if (!isUtf8(body))
        return {};
    ParseLimits limits;
    limits.maxDepth += 2; // Collections and exports enclose the deepest documents.
    return parseJsonOrNull(body, limits);
}

} // namespace nesoi
