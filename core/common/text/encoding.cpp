// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/text/encoding.h"

#include <algorithm>
#include <array>

namespace nesoi
{

namespace
{

struct EncodingRow {
    std::string_view name;
    std::string_view charset;
    std::string_view byteOrderMark;
};

/// In the order of Encoding.
constexpr std::array<EncodingRow, 7> encodingRows{{{"utf-8", "utf-8", ""},
                                                   {"utf-8-bom", "utf-8", "\xEF\xBB\xBF"},
                                                   {"utf-16le", "utf-16le", ""},
                                                   {"utf-16le-bom", "utf-16", "\xFF\xFE"},
                                                   {"utf-16be", "utf-16be", ""},
                                                   {"utf-16be-bom", "utf-16", "\xFE\xFF"},
                                                   {"latin-1", "iso-8859-1", ""}}};

std::string_view byteOrderMark(Encoding encoding)
{
    return encodingRows[static_cast<size_t>(encoding)].byteOrderMark;
}

bool isBigEndian(Encoding encoding)
{
    return encoding == Encoding::Utf16Be || encoding == Encoding::Utf16BeBom;
}

/// Returns the encoding that the first bytes suggest. UTF-16 without a mark must begin with a character of Latin-1.
Encoding guessEncoding(std::string_view bytes)
{
    for (const Encoding marked : {Encoding::Utf8Bom, Encoding::Utf16LeBom, Encoding::Utf16BeBom}) {
        if (bytes.starts_with(byteOrderMark(marked)))
            return marked;
    }
    if (bytes.size() < 2 || (bytes[0] == '\0') == (bytes[1] == '\0'))
        return Encoding::Utf8;
    return bytes[0] == '\0' ? Encoding::Utf16Be : Encoding::Utf16Le;
}

std::optional<std::string> decodeUtf16(std::string_view bytes, Encoding encoding)
{
    if (bytes.size() % 2 != 0)
        return std::nullopt;
    const size_t high = isBigEndian(encoding) ? 0 : 1;
    std::u16string units;
    for (size_t i = 0; i < bytes.size(); i += 2)
        units += char16_t(std::uint8_t(bytes[i + high]) << 8 | std::uint8_t(bytes[i + 1 - high]));
    return toUtf8(units);
}

/// Like decodeText(), but does not check UTF-8.
DecodedText decodeUnicode(std::string_view bytes)
{
    const Encoding encoding = guessEncoding(bytes);
    const std::string_view rest = bytes.substr(byteOrderMark(encoding).size());
    if (encoding == Encoding::Utf8 || encoding == Encoding::Utf8Bom)
        return {std::string(rest), encoding};
    if (auto text = decodeUtf16(rest, encoding))
        return {*std::move(text), encoding};
    return {std::string(bytes), Encoding::Utf8};
}

void appendUtf16(std::string &out, char32_t character, Encoding encoding)
{
    if (character > 0xFFFF) {
        appendUtf16(out, 0xD800 + ((character - 0x10000) >> 10), encoding);
        character = 0xDC00 + (character & 0x3FF);
    }
    out += char(isBigEndian(encoding) ? character >> 8 : character);
    out += char(isBigEndian(encoding) ? character : character >> 8);
}

} // namespace

std::string_view encodingName(Encoding encoding)
{
    return encodingRows[static_cast<size_t>(encoding)].name;
}

std::optional<Encoding> parseEncoding(std::string_view name)
{
    const auto *row = std::ranges::find(encodingRows, name, &EncodingRow::name);
    return row == encodingRows.end() ? std::nullopt : std::optional(Encoding(row - encodingRows.begin()));
}

std::string_view charsetName(Encoding encoding)
{
    return encodingRows[static_cast<size_t>(encoding)].charset;
}

DecodedText decodeText(std::string_view bytes)
{
    if (DecodedText unicode = decodeUnicode(bytes); isUtf8(unicode.text))
        return unicode;
    DecodedText latin1{{}, Encoding::Latin1};
    for (const char byte : bytes)
        appendUtf8(latin1.text, std::uint8_t(byte));
    return latin1;
}

std::optional<std::string> encodeText(std::string_view text, Encoding encoding)
{
    std::string bytes(byteOrderMark(encoding));
    if (encoding == Encoding::Utf8 || encoding == Encoding::Utf8Bom)
        return bytes.append(text);
    for (const char32_t character : toUtf32(text)) {
        if (encoding != Encoding::Latin1)
            appendUtf16(bytes, character, encoding);
        else if (character <= 0xFF)
            bytes += char(character);
        else
            return std::nullopt;
    }
    return bytes;
}

std::string normalizeUnicode(std::string_view bytes)
{
    return decodeUnicode(bytes).text;
}

size_t utf8CharacterSize(std::string_view bytes)
{
    const auto byte = [bytes](size_t i) { return i < bytes.size() ? std::uint8_t(bytes[i]) : 0xFF; };
    const int lead = byte(0);
    if (lead < 0x80)
        return 1;
    const size_t size = lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : 2;
    // The second byte is limited further, so that each character has one form, is at most U+10FFFF and no surrogate.
    const int least = lead == 0xE0 ? 0xA0 : lead == 0xF0 ? 0x90 : 0x80;
    const int most = lead == 0xED ? 0x9F : lead == 0xF4 ? 0x8F : 0xBF;
    bool isValid = lead >= 0xC2 && lead <= 0xF4 && byte(1) >= least && byte(1) <= most;
    for (size_t i = 2; i < size; ++i)
        isValid = isValid && isUtf8Continuation(static_cast<char>(byte(i)));
    return isValid ? size : 0;
}

std::size_t countCharacters(std::string_view text)
{
    return text.size() - static_cast<std::size_t>(std::ranges::count_if(text, isUtf8Continuation));
}

std::string abbreviate(std::string_view text)
{
    std::size_t end = 200;
    if (text.size() <= end)
        return std::string(text);
    while (end > 0 && isUtf8Continuation(text[end]))
        --end;
    return std::string(text.substr(0, end)) + "…";
}

bool isUtf8(std::string_view bytes)
{
    bytes = {std::find_if(bytes.begin(), bytes.end(), [](char c) { return std::uint8_t(c) >= 0x80; }), bytes.end()};
    while (const size_t size = utf8CharacterSize(bytes))
        bytes.remove_prefix(size);
    return bytes.empty();
}

void appendUtf8(std::string &out, char32_t character)
{
    if (character < 0x80) {
        out += char(character);
        return;
    }
    int following = character < 0x800 ? 1 : character < 0x10000 ? 2 : 3;
    out += char((0xFF80U >> following) | (character >> (6 * following)));
    while (following-- > 0)
        out += char(0x80 | ((character >> (6 * following)) & 0x3F));
}

std::optional<std::string> toUtf8(std::u16string_view units)
{
    std::string text;
    for (size_t i = 0; i < units.size(); ++i) {
        char32_t character = units[i];
        if (isHighSurrogate(character) && i + 1 < units.size() && isLowSurrogate(units[i + 1]))
            character = 0x10000 + ((character & 0x3FF) << 10) + (units[++i] & 0x3FFU);
        else if (isHighSurrogate(character) || isLowSurrogate(character))
            return std::nullopt;
        appendUtf8(text, character);
    }
    return text;
}

std::string toUtf8(std::u32string_view characters)
{
    std::string text;
    text.reserve(characters.size());
    for (const char32_t character : characters)
        appendUtf8(text, character);
    return text;
}

std::u32string toUtf32(std::string_view text)
{
    std::u32string characters;
    characters.reserve(text.size());
    while (const size_t size = utf8CharacterSize(text)) {
        char32_t character = std::uint8_t(text[0]) & (0xFFU >> size);
        for (size_t i = 1; i < size; ++i)
            character = character << 6 | (std::uint8_t(text[i]) & 0x3FU);
        characters += character;
        text.remove_prefix(size);
    }
    return characters;
}

} // namespace nesoi
