// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <string>
#include <string_view>

namespace nesoi
{

/// Returns whether a character has Unicode's property Bidi_Control, or separates lines or paragraphs.
[[nodiscard]] bool reordersLine(char32_t character);

/// Returns a character as JSON escapes it, such as "\u202e".
[[nodiscard]] std::string escapeCharacter(char32_t character);

/// Returns whether a text has a control character of ASCII or Latin-1, such as a line end.
[[nodiscard]] bool hasControlCharacter(std::string_view text);

/// Returns a text with "?" for each control character, and escapes those that could reorder the line. The text may come
/// from the network.
[[nodiscard]] std::string printable(std::string_view text);

/// Escapes all control characters but tabs and line ends. text: valid UTF-8.
[[nodiscard]] std::string escapeControls(std::string_view text);

/// Returns the time without fractions of a second.
[[nodiscard]] std::string shortTime(const std::string &time);

} // namespace nesoi
