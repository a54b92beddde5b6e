// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"

#include <ctime>
#include <optional>

namespace nesoi::client
{

/// Returns the time that the nodes go by, which is the median of their clocks. If no node responds, it logs this and
/// returns nothing.
std::optional<std::time_t> requestClusterTime(Nodes &nodes);

} // namespace nesoi::client
