// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/values/value.h"
#include "net/nodes.h"

#include <functional>
#include <string>

namespace nesoi
{

/// Calls a function with each entry of GET /history, the newest first, until it returns false. Logs what is missing or
/// has failed, and returns the exit code.
///
/// parameters: such as "&keys=true". attribute: one that they add to each entry; may be empty.
int forEachHistoryEntry(Nodes &nodes, const std::string &path, const std::string &parameters,
                        const std::string &attribute, const std::function<bool(const ConfigValue &)> &function);

} // namespace nesoi
