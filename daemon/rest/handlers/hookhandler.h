// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/hookservice.h"
#include "rest/read.h"

namespace nesoi
{

/// Returns the response to GET of a web-hook or a collection of them, with these delivery states.
[[nodiscard]] Response getHooks(const Store &store, const Read &read, const ShownHookStates &states);

} // namespace nesoi
