// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/values/jsonsyntax.h"

#include "common/values/jsonscanner.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <cstdint>
#include <utility>

namespace nesoi
{

namespace
{

// Text is built in std::string, because appending single characters to it is inlined.

/// For each byte of a string, the letter after its backslash; 0 if it needs no escape.
constexpr std::array<char, 256> escapeLetters = [] {
    constexpr std::string_view special("\"\\\b\f\n\r\t");
    std::array<char, 256> letters{};
    std::fill_n(letters.begin(), 0x20, 'u');
    for (size_t i = 0; i < special.size(); ++i)
        letters[static_cast<unsigned char>(special[i])] = "\"\\bfnrt"[i];
    return letters;
}();

void appendLineBreak(std::string &out, size_t depth)
{
    out += '\n';
    out.append(2 * depth, ' ');
}

/// Returns the end of the string that begins with a quote at this offset.
size_t endOfString(std::string_view json, size_t begin)
{
    for (size_t quote = json.find('"', begin + 1); quote < json.size(); quote = json.find('"', quote + 1)) {
        const size_t backslashes = quote - 1 - json.find_last_not_of('\\', quote - 1);
        if (backslashes % 2 == 0)
            return quote + 1;
    }
    return json.size();
}

/// Returns the digits of a number from its first to its last that is not 0; none for zero.
std::string significantDigits(std::string_view number)
{
    std::string digits;
    size_t significant = 0;
    for (const char c : number) {
        if (c == 'e' || c == 'E')
            break;
        if (!JsonScanner::isDigit(c) || (c == '0' && digits.empty()))
            continue;
        digits += c;
        if (c != '0')
            significant = digits.size();
    }
    digits.resize(significant);
    return digits;
}

/// Returns whether the nearest double of a decimal, printed with as many significant digits, has the same digits.
bool isHeldByDouble(std::string_view decimal)
{
    constexpr size_t maxDigits = 767; // No double has more, written out exactly.
    const std::string digits = significantDigits(decimal);
    if (digits.empty())
        return true;
    double value = 0;
    const auto read = std::from_chars(decimal.data(), decimal.data() + decimal.size(), value);
    if (read.ec != std::errc{} || value == 0 || digits.size() > maxDigits)
        return false;
    std::array<char, maxDigits + 16> text;
    const auto printed = std::to_chars(text.data(), text.data() + text.size(), std::abs(value),
                                       std::chars_format::scientific, static_cast<int>(digits.size()) - 1);
    return significantDigits({text.data(), printed.ptr}) == digits;
}

template <typename Integer>
bool fitsInto(std::string_view number)
{
    Integer value = 0;
    return std::from_chars(number.data(), number.data() + number.size(), value).ec == std::errc{};
}

} // namespace

void appendJsonString(std::string &out, std::string_view utf8)
{
    std::array<char, 512> buffer; // The text of a file has too many escapes for an append() between each two.
    constexpr size_t partSize = 80; // It fits even if each byte becomes six.
    size_t size = 0;
    buffer[size++] = '"';
    for (size_t begin = 0; begin < utf8.size(); begin += partSize) {
        if (begin > 0)
            out.append(buffer.data(), std::exchange(size, 0));
        for (const char character : utf8.substr(begin, partSize)) {
            const auto code = static_cast<unsigned char>(character);
            const char letter = escapeLetters[code];
            if (letter == 0) [[likely]] {
                buffer[size++] = character;
                continue;
            }
            buffer[size++] = '\\';
            buffer[size++] = letter;
            for (int shift = 12; letter == 'u' && shift >= 0; shift -= 4)
                buffer[size++] = "0123456789abcdef"[(code >> shift) & 0xF];
        }
    }
    buffer[size++] = '"';
    out.append(buffer.data(), size);
}

std::string indentJson(std::string_view compact, size_t depth)
{
    std::string out;
    out.reserve(2 * compact.size());
    for (size_t i = 0; i < compact.size(); ++i) {
        const char c = compact[i];
        if (c == '"') {
            const size_t end = endOfString(compact, i);
            out.append(compact, i, end - i);
            i = end - 1;
        } else if (c == '{' || c == '[') {
            out += c;
            const char next = compact[i + 1];
            if (next == '}' || next == ']')
                out += compact[++i];
            else
                appendLineBreak(out, ++depth);
        } else if (c == '}' || c == ']') {
            appendLineBreak(out, --depth);
            out += c;
        } else if (c == ',') {
            out += c;
            appendLineBreak(out, depth);
        } else if (c == ':') {
            out += ": ";
        } else {
            out += c;
        }
    }
    return out;
}

size_t compactJsonSize(std::string_view json)
{
    size_t size = json.size();
    for (size_t i = 0; i < json.size(); i = json[i] == '"' ? endOfString(json, i) : i + 1)
        size -= json[i] <= ' ' ? 1 : 0;
    return size;
}

bool isJsonInteger(std::string_view number)
{
    return std::all_of(number.begin(), number.end(), [](char c) { return c == '-' || JsonScanner::isDigit(c); });
}

bool isPortableNumber(std::string_view number)
{
    constexpr size_t safeDigits = 15;
    if (number.size() <= safeDigits && std::ranges::none_of(number, [](char c) { return c == 'e' || c == 'E'; }))
        return true;
    if (!isJsonInteger(number))
        return isHeldByDouble(number);
    return number.front() == '-' ? fitsInto<std::int64_t>(number) : fitsInto<std::uint64_t>(number);
}

} // namespace nesoi
