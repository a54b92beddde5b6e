// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"

#include <chrono>
#include <optional>

namespace nesoi::client
{

/// Waits until a node is ready, and makes it the current one. Logs why and returns false if the time is up before.
/// Without a limit, it returns true at once.
///
/// It only asks GET /readyz, before the first request of the command. So it can never repeat a write. It does not wait
/// for a node that has started but has another problem, such as a full disk: the command may still be able to use it.
[[nodiscard]] bool awaitReadyNode(Nodes &nodes, std::optional<std::chrono::milliseconds> limit);

} // namespace nesoi::client
