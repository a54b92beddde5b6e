// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/handlers/handlers.h"
#include "rest/read.h"

namespace nesoi
{

/// GET /instances (docs/reference/instances.md).
std::optional<Response> getInstances(const ApiCall &call);

/// Returns the latest list for a read with Read::instances. A large list takes long, so another thread renews it.
[[nodiscard]] Response evaluateInstances(const NodeContext &node, const Read &read);

} // namespace nesoi
