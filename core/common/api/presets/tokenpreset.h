// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <map>
#include <string>
#include <vector>

namespace nesoi
{

using PermissionsByPath = std::map<std::string, std::string>;

/// A role, and the resources that it works with (docs/reference/client.md).
struct TokenPreset {
    std::string role; ///< One of tokenRoles()
    std::vector<std::string> applications; ///< Names, or prefixes such as shop-*
    std::vector<std::string> services; ///< The same, but SERVICE or SERVICE/HOST for an instance
    std::vector<std::string> discoveredServices; ///< What the templates of an instance read
    bool elects = false;
};

[[nodiscard]] std::vector<std::string> tokenRoles();

/// Returns the rules of a token. The caller has checked the names in the preset.
[[nodiscard]] PermissionsByPath permissionsOf(const TokenPreset &preset);

} // namespace nesoi
