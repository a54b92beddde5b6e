// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/text/webencoding.h"

#include <charconv>

namespace nesoi
{

constexpr std::string_view base64Digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

std::optional<std::string> decodeBase64(std::string_view text)
{
    const std::size_t digits = text.find_last_not_of('=') + 1;
    if (text.size() % 4 != 0 || text.size() - digits > 2)
        return std::nullopt;
    std::string bytes;
    std::size_t bits = 0;
    for (std::size_t i = 0; i < digits; ++i) {
        const std::size_t digit = base64Digits.find(text[i]);
        if (digit == std::string_view::npos)
            return std::nullopt;
        bits = (bits << 6U) | digit;
        if (i % 4 != 0) // Each digit but the first of a group completes a byte.
            bytes += static_cast<char>(bits >> (6 - i % 4 * 2));
    }
    return bytes;
}

std::string encodeBase64(std::string_view bytes)
{
    std::string text;
    for (std::size_t start = 0; start < bytes.size(); start += 3) {
        const std::string_view group = bytes.substr(start, 3);
        std::size_t bits = 0;
        for (std::size_t i = 0; i < 3; ++i)
            bits = (bits << 8U) | (i < group.size() ? static_cast<unsigned char>(group[i]) : 0U);
        for (std::size_t i = 0; i < 4; ++i)
            text += i <= group.size() ? base64Digits[(bits >> (6 * (3 - i))) % 64] : '=';
    }
    return text;
}

std::string percentEncoded(std::string_view text)
{
    constexpr std::string_view unreserved = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz-._~";
    constexpr std::string_view hex = "0123456789ABCDEF";
    std::string encoded;
    for (const char c : text) {
        if (const auto byte = static_cast<unsigned char>(c); !unreserved.contains(c))
            encoded += {'%', hex[byte / 16U], hex[byte % 16U]};
        else
            encoded += c;
    }
    return encoded;
}

std::string percentDecoded(std::string_view text)
{
    std::string decoded;
    for (std::size_t i = 0; i < text.size(); ++i) {
        unsigned char byte = 0;
        const char *digits = text.data() + i + 1;
        const bool isEscape
            = text[i] == '%' && i + 2 < text.size() && std::from_chars(digits, digits + 2, byte, 16).ptr == digits + 2;
        decoded += isEscape ? static_cast<char>(byte) : text[i];
        i += isEscape ? 2 : 0;
    }
    return decoded;
}

} // namespace nesoi
