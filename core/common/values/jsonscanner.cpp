// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/values/jsonscanner.h"

#include "common/text/encoding.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace nesoi
{

namespace
{

constexpr std::string_view escapes("\"\\/bfnrt");
constexpr std::string_view escaped("\"\\/\b\f\n\r\t");

/// Whether a byte of a string stands for itself and needs no further check.
constexpr std::array<bool, 256> plainBytes = [] {
    std::array<bool, 256> plain{};
    for (size_t c = 0x20; c < 0x80; ++c)
        plain[c] = c != '"' && c != '\\';
    return plain;
}();

/// Returns the value of four hexadecimal digits, which were already checked.
char16_t codeUnit(std::string_view digits)
{
    std::uint16_t unit = 0;
    std::from_chars(digits.data(), digits.data() + 4, unit, 16);
    return unit;
}

} // namespace

std::string JsonScanner::String::value() const
{
    const std::string_view text = written.substr(1, written.size() - 2);
    if (!hasEscapes)
        return std::string(text);
    std::string value;
    value.reserve(text.size());
    for (size_t i = 0; i < text.size(); ++i) {
        if (text[i] != '\\') {
            value += text[i];
        } else if (text[++i] != 'u') {
            value += escaped[escapes.find(text[i])];
        } else {
            std::array units{codeUnit(text.substr(i + 1)), char16_t()};
            i += 4;
            const bool isPair = isHighSurrogate(units[0]);
            if (isPair) {
                units[1] = codeUnit(text.substr(i + 3));
                i += 6;
            }
            value += *toUtf8(std::u16string_view(units.data(), isPair ? 2 : 1));
        }
    }
    return value;
}

char JsonScanner::next()
{
    while (m_position < m_json.size()) {
        const char c = m_json[m_position];
        if (c != ' ' && c != '\n' && c != '\r' && c != '\t')
            return c;
        ++m_position;
    }
    return '\0';
}

bool JsonScanner::skipComments()
{
    while (next() == '/' && (at(m_position + 1) == '/' || at(m_position + 1) == '*')) {
        if (at(m_position + 1) == '/')
            m_position = std::min(m_json.find_first_of("\r\n", m_position), m_json.size());
        else if (const size_t end = m_json.find("*/", m_position + 2); end != std::string_view::npos)
            m_position = end + 2;
        else
            return fail("this comment has no closing */");
    }
    return true;
}

bool JsonScanner::take(String &string)
{
    if (next() != '"')
        return fail("a key in double quotes is missing");
    const size_t begin = m_position++;
    string.hasEscapes = false;
    while (true) {
        while (m_position < m_json.size() && plainBytes[static_cast<unsigned char>(m_json[m_position])])
            ++m_position;
        const char c = at(m_position);
        if (c == '"')
            break;
        if (c == '\\' ? !takeEscape() : !takeCharacter())
            return false;
        string.hasEscapes |= c == '\\';
    }
    ++m_position;
    string.written = m_json.substr(begin, m_position - begin);
    return true;
}

/// Takes an escape sequence, or two that are a surrogate pair.
bool JsonScanner::takeEscape()
{
    const char letter = at(++m_position);
    if (letter != 'u') {
        if (letter == '\0' || !escapes.contains(letter))
            return fail("write a backslash as two, or use a valid escape such as \\n");
        ++m_position;
        return true;
    }
    unsigned unit = 0;
    if (!takeCodeUnit(unit))
        return false;
    if (isLowSurrogate(unit))
        return fail("the first half of this surrogate pair is missing");
    if (!isHighSurrogate(unit))
        return true;
    if (at(m_position) != '\\' || at(m_position + 1) != 'u')
        return fail("the second half of this surrogate pair is missing");
    ++m_position;
    return takeCodeUnit(unit) && (isLowSurrogate(unit) || fail("the second half of this surrogate pair is missing"));
}

bool JsonScanner::takeCodeUnit(unsigned &unit)
{
    const std::string_view digits = m_json.substr(m_position + 1, 4); // Behind the "u".
    const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), unit, 16);
    if (digits.size() < 4 || read.ptr != digits.data() + 4)
        return fail("\\u needs four hexadecimal digits");
    m_position += 5;
    return true;
}

/// Takes a character that is not ASCII (RFC 3629).
bool JsonScanner::takeCharacter()
{
    if (isAtEnd())
        return fail("the text has no closing quote");
    if (static_cast<unsigned char>(at(m_position)) < 0x20)
        return fail("escape this control character, for example a line break as \\n");
    const size_t size = utf8CharacterSize(m_json.substr(m_position));
    if (size == 0)
        return fail("this is not UTF-8");
    m_position += size;
    return true;
}

bool JsonScanner::takeDigits()
{
    if (!isDigit(at(m_position)))
        return fail("a digit is missing");
    while (isDigit(at(m_position)))
        ++m_position;
    return true;
}

bool JsonScanner::takeNumber(std::string_view &number)
{
    next();
    const size_t begin = m_position;
    if (at(m_position) == '-')
        ++m_position;
    if (at(m_position) == '0')
        ++m_position; // A number has no further digits after a leading zero.
    else if (!takeDigits())
        return false;
    if (at(m_position) == '.') {
        ++m_position;
        if (!takeDigits())
            return false;
    }
    if (at(m_position) == 'e' || at(m_position) == 'E') {
        ++m_position;
        if (at(m_position) == '+' || at(m_position) == '-')
            ++m_position;
        if (!takeDigits())
            return false;
    }
    number = m_json.substr(begin, m_position - begin);
    return true;
}

bool JsonScanner::takeWord(std::string_view word)
{
    next();
    if (!m_json.substr(m_position).starts_with(word))
        return fail("a value is missing; a string needs double quotes");
    m_position += word.size();
    return true;
}

bool JsonScanner::fail(const char *fault)
{
    m_fault = fault;
    return false;
}

} // namespace nesoi
