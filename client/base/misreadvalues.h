// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/format.h"

#include <string>
#include <vector>

namespace nesoi::client
{

/// Returns a warning for each value that Nesoi has changed, and that a common reader of env or INI would get wrong.
[[nodiscard]] std::vector<std::string> warnOfMisreadValues(ConfigFormat format, const ConfigValue &before,
                                                           const ConfigValue &after);

} // namespace nesoi::client
