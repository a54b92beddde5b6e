// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/text/printable.h"

#include "common/text/encoding.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdio>

namespace nesoi
{

namespace
{

/// Returns the size of the C0 or C1 control character or DEL at the start of a text, or 0.
std::size_t controlSize(std::string_view text)
{
    const auto byte = static_cast<unsigned char>(text[0]);
    if (byte == 0xc2 && text.size() > 1 && static_cast<unsigned char>(text[1]) < 0xa0)
        return 2;
    return byte < 0x20 || byte == 0x7f ? 1 : 0;
}

/// Returns the size of the character at the start of a text if it can reorder its line, or 0.
std::size_t bidiControlSize(std::string_view text)
{
    const std::size_t size = utf8CharacterSize(text);
    return size > 1 && reordersLine(toUtf32(text.substr(0, size))[0]) ? size : 0;
}

} // namespace

bool reordersLine(char32_t character)
{
    const bool isMark = character == 0x061c || character == 0x200e || character == 0x200f;
    return isMark || (character >= 0x2028 && character <= 0x202e) || (character >= 0x2066 && character <= 0x2069);
}

std::string escapeCharacter(char32_t character)
{
    std::array<char, 16> escape{};
    std::snprintf(escape.data(), escape.size(), "\\u%04x", static_cast<unsigned>(character));
    return escape.data();
}

bool hasControlCharacter(std::string_view text)
{
    while (!text.empty() && controlSize(text) == 0)
        text.remove_prefix(1);
    return !text.empty();
}

std::string printable(std::string_view text)
{
    std::string result;
    while (!text.empty()) {
        const std::size_t control = controlSize(text);
        const std::size_t bidiControl = bidiControlSize(text);
        if (bidiControl > 0)
            result += escapeCharacter(toUtf32(text.substr(0, bidiControl))[0]);
        else
            result += control > 0 ? '?' : text[0];
        text.remove_prefix(std::max({control, bidiControl, std::size_t{1}}));
    }
    return result;
}

std::string escapeControls(std::string_view text)
{
    std::string result;
    while (!text.empty()) {
        const std::size_t size = std::max<std::size_t>(utf8CharacterSize(text), 1);
        const bool isLayout = text[0] == '\t' || text[0] == '\n' || text.starts_with("\r\n");
        if ((controlSize(text) > 0 && !isLayout) || bidiControlSize(text) > 0)
            result += escapeCharacter(toUtf32(text.substr(0, size))[0]);
        else
            result += text.substr(0, size);
        text.remove_prefix(size);
    }
    return result;
}

std::string shortTime(const std::string &time)
{
    return time.substr(0, time.find('.'));
}

} // namespace nesoi
