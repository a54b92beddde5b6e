// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/consul/consulquery.h"
#include "rest/handlers/handlers.h"

namespace nesoi
{

// The view of Consul's API below /v1/ (docs/reference/consul.md).

std::optional<Response> getConsul(const ApiCall &call);
std::optional<Response> refuseConsulWrite(const ApiCall &call);

/// Returns the present response to a query that has a scope. Returns nothing if that needs more than a moment: then
/// the next call continues the work.
[[nodiscard]] std::optional<Response> evaluateConsulQuery(const NodeContext &node, const ConsulQuery &query,
                                                          const TokenPointer &access);

} // namespace nesoi
