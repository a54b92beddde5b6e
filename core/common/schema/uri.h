// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <optional>
#include <string>
#include <string_view>

// The client has no Qt, libcurl takes no URI such as "urn:a", and Debian's uriparser cannot be linked statically.

namespace nesoi::json_schema
{

/// Resolves a reference without a fragment by RFC 3986, section 5.2, and normalizes the result, so that the spellings
/// of one URI are equal. Like QUrl, it encodes the characters that a URI cannot have. Returns nothing if the scheme or
/// the authority is invalid. base: an absolute URI, such as an earlier result.
[[nodiscard]] std::optional<std::string> resolveUri(std::string_view base, std::string_view reference);

} // namespace nesoi::json_schema
