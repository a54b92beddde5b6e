// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace nesoi
{

/// How the characters of a file are stored. "Bom": the file begins with a byte order mark.
enum class Encoding : std::uint8_t { Utf8, Utf8Bom, Utf16Le, Utf16LeBom, Utf16Be, Utf16BeBom, Latin1 };

/// Returns the name that the API uses, such as "utf-16le-bom".
[[nodiscard]] std::string_view encodingName(Encoding encoding);
[[nodiscard]] std::optional<Encoding> parseEncoding(std::string_view name);
/// Returns the `charset` for a Content-Type.
[[nodiscard]] std::string_view charsetName(Encoding encoding);

struct DecodedText {
    std::string text; ///< Valid UTF-8, without the byte order mark. Line ends are unchanged.
    Encoding encoding = Encoding::Utf8;
};

/// Detects the encoding of a file and decodes it. Bytes that are neither UTF-8 nor UTF-16 count as Latin-1. So this
/// never fails, and encodeText() returns the same bytes.
[[nodiscard]] DecodedText decodeText(std::string_view bytes);

/// Encodes valid UTF-8. Returns nothing if the encoding lacks one of the characters.
[[nodiscard]] std::optional<std::string> encodeText(std::string_view text, Encoding encoding);

/// Returns a file without its byte order mark, and converted to UTF-8 if it is UTF-16. All other bytes are unchanged,
/// also if they are not valid UTF-8.
[[nodiscard]] std::string normalizeUnicode(std::string_view bytes);

/// Returns the number of bytes of the first character; 0 if there is none, or if it is not UTF-8 (RFC 3629).
[[nodiscard]] std::size_t utf8CharacterSize(std::string_view bytes);
[[nodiscard]] bool isUtf8(std::string_view bytes);

/// Returns whether a byte of UTF-8 continues a character. A text must not be cut before such a byte.
[[nodiscard]] constexpr bool isUtf8Continuation(char byte)
{
    return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U;
}

/// Returns the number of characters of UTF-8.
[[nodiscard]] std::size_t countCharacters(std::string_view text);
/// Cuts UTF-8 to a length that suits a message.
[[nodiscard]] std::string abbreviate(std::string_view text);

/// Appends the UTF-8 of a code point.
void appendUtf8(std::string &out, char32_t character);

/// Converts UTF-16 to UTF-8. Returns nothing if a surrogate lacks its partner.
[[nodiscard]] std::optional<std::string> toUtf8(std::u16string_view units);
[[nodiscard]] std::string toUtf8(std::u32string_view characters);
/// Returns the code points of valid UTF-8.
[[nodiscard]] std::u32string toUtf32(std::string_view text);

[[nodiscard]] constexpr bool isHighSurrogate(char32_t unit)
{
    return unit >= 0xD800 && unit <= 0xDBFF;
}

[[nodiscard]] constexpr bool isLowSurrogate(char32_t unit)
{
    return unit >= 0xDC00 && unit <= 0xDFFF;
}

} // namespace nesoi
