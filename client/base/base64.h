// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <optional>
#include <string>

namespace nesoi
{

/// Returns nothing unless the text is Base64 with padding (RFC 4648, section 4).
std::optional<std::string> decodeBase64(const std::string &text);

} // namespace nesoi
