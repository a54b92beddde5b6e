// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "document.h"

namespace nesoi
{

/// Returns the strings, numbers and booleans of a configuration as environment variables: "SHOP_CURRENCY=EUR".
std::vector<std::string> environmentVariables(const std::string &prefix, const Json &configuration);

} // namespace nesoi
