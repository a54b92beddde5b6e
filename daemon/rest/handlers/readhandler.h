// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/hookservice.h"
#include "rest/nodecontext.h"
#include "rest/read.h"

#include <optional>

namespace nesoi
{

/// Returns the current response to a read. Returns nothing if the delivery states of web-hooks are needed first.
[[nodiscard]] std::optional<Response> evaluateRead(const NodeContext &node, const Read &read);
/// Returns the same for web-hooks with these states. It is in hookhandler.cpp.
[[nodiscard]] Response getHooks(const Store &store, const Read &read, const ShownHookStates &states);

} // namespace nesoi
