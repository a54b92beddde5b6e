// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "common/api/presets/tokenpreset.h"

#include <ctime>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// The arguments of `nesoi token create`, as the user has typed them. Those that are missing are empty.
struct TokenArguments {
    std::string name;
    std::vector<std::string> rules;
    std::string expires;
    std::string quota;

    TokenPreset preset;
    bool readsSecrets = false;

    std::string issuer;
    std::string audience;
    std::vector<std::string> claims;
    std::string subjectClaim;
    std::string issuerCertificates; ///< The path of a file
    std::string keys; ///< The path of a file
};

/// Adds the values of --allow. Each one replaces a rule for the same path.
std::optional<Error> addRules(PermissionsByPath &rules, const std::vector<std::string> &texts);

/// Returns the value of --expires as "YYYY-MM-DD HH:MM:SS" in UTC.
Result<ConfigValue, Error> makeExpiry(const std::string &text, std::time_t now);

/// Returns the body for PUT /tokens/NAME, still without the rules of --with-secrets. The node checks the paths of the
/// rules, and the keys.
Result<ConfigValue, Error> makeTokenDocument(const TokenArguments &arguments, std::time_t now);

} // namespace nesoi::client
