// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/review/differencelines.h"
#include "rest/handlers/handlers.h"
#include "rest/read.h"

namespace nesoi
{

/// GET /instances (docs/reference/instances.md).
std::optional<Response> getInstances(const ApiCall &call);

/// Returns the latest list for a read with Read::instances. A large list takes long, so another thread renews it.
[[nodiscard]] Response evaluateInstances(const NodeContext &node, const Read &read);

/// Returns the version of an application's running rollout, in microseconds since 1970, or 0.
[[nodiscard]] qint64 versionOfCandidate(const Store &store, const ResourcePath &application);

/// Returns which combinations of these patches the instances of an application have, as far as a client may read them.
[[nodiscard]] LivePatches findLivePatches(const NodeContext &node, const TokenPointer &access,
                                          const ResourcePath &application, const PatchNames &patches);

} // namespace nesoi
