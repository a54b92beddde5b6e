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

/// Returns the present response to a query that has a scope.
[[nodiscard]] Response evaluateConsulQuery(const NodeContext &node, const ConsulQuery &query,
                                           const TokenPointer &access);

} // namespace nesoi
