// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/routes.h"

namespace nesoi
{

/// Calls the handler of a route with a MemoryReservation for all that it may parse: the body, and the stored
/// application. Returns a refusal if there is no room for that.
[[nodiscard]] std::optional<Response> handleWithinMemory(const ApiCall &call, const Route &route);

} // namespace nesoi
