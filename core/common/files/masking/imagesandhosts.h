// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <string_view>

// Images and hosts are written like settings: NAME:TAG and HOST:PORT. If their names have the word of a secret, these
// functions tell them from NAME:PASSWORD. In doubt, they return false.

namespace nesoi
{

/// Returns whether a text begins with the digest of an image: "@sha256:" and 64 hexadecimal digits.
[[nodiscard]] bool beginsWithDigest(std::string_view text);

/// Returns whether a name is that of an image or a host. before, after: the rest of its line.
[[nodiscard]] bool namesImageOrHost(std::string_view before, std::string_view name, std::string_view after);

} // namespace nesoi
