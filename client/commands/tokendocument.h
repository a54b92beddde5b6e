// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"

#include <ctime>
#include <string>
#include <vector>

namespace nesoi
{

/// The arguments of `nesoi token create`, as the user has typed them. Those that are missing are empty.
struct TokenArguments {
    std::string name;
    std::vector<std::string> rules;
    std::string expires;
    std::string quota;

    std::string preset;
    std::vector<std::string> applications;
    std::vector<std::string> services; ///< SERVICE or SERVICE/HOST
    std::vector<std::string> discoveredServices;
    bool elects = false;

    std::string issuer;
    std::string audience;
    std::vector<std::string> claims;
    std::string subjectClaim;
    std::string issuerCertificates; ///< The path of a file
    std::string keys; ///< The path of a file
};

/// Returns the value of --expires as "YYYY-MM-DD HH:MM:SS" in UTC.
Result<ConfigValue, Error> makeExpiry(const std::string &text, std::time_t now);

/// Returns the body for PUT /tokens/NAME. The node checks the paths of the rules, and the keys.
Result<ConfigValue, Error> makeTokenDocument(const TokenArguments &arguments, std::time_t now);

} // namespace nesoi
