// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace nesoi
{

/// Returns nothing unless the text is Base64 with padding (RFC 4648, section 4).
[[nodiscard]] std::optional<std::string> decodeBase64(std::string_view text);
[[nodiscard]] std::string encodeBase64(std::string_view bytes);

/// Returns a text in which all characters with a meaning in a query are percent-encoded.
[[nodiscard]] std::string percentEncoded(std::string_view text);

/// Decodes each `%` that two hexadecimal digits follow.
[[nodiscard]] std::string percentDecoded(std::string_view text);

} // namespace nesoi
