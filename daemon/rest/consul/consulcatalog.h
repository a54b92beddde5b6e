// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/workingmemory.h"
#include "rest/access/tokenindex.h"
#include "rest/consul/consulcache.h"
#include "rest/consul/consulquery.h"

#include <optional>

namespace nesoi
{

/// Returns the response to a query of Consul's catalog or health, from the hosts that the client may read. Returns
/// nothing if that needs more than a moment: then the next call continues the work.
[[nodiscard]] std::optional<ConsulAnswer> readConsulCatalog(ConsulCache &cache, WorkingMemory &memory,
                                                            const ConsulQuery &query, const TokenPointer &access);

} // namespace nesoi
