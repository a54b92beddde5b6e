// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/target.h"
#include "rest/nodecontext.h"
#include "writes/writeroster.h"

#include <functional>

namespace nesoi
{

/// Returns WriteRequest::copies for a request: from ?copies, or else from --copies. That setting does not apply to a
/// heartbeat, nor to an emergency while too few nodes are alive.
[[nodiscard]] Result<RequiredCopies, Problem> requiredCopies(const NodeContext &node, const Target &target,
                                                             bool isHeartbeat, bool isEmergency = false);

/// Blocks until enough members have all that this node has now, and returns their number, this node included. That also
/// covers what an import has found unchanged. bytes: about how much they may lack. goOn: asked often.
/// writesSince: when the writes began. A jump of the time since then is a Problem.
[[nodiscard]] Result<int, Problem> awaitCopiesOfAll(const NodeContext &node, RequiredCopies required, qint64 bytes,
                                                    MonotonicMs writesSince, const std::function<bool()> &goOn);

} // namespace nesoi
