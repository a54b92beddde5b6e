// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/workingmemory.h"
#include "rest/access/tokenindex.h"
#include "rest/consul/consulquery.h"
#include "store/store.h"

namespace nesoi
{

/// Returns the response to a query of /v1/kv, from the applications that the client may read. If it would be too large,
/// its status is 400 and its body is a Problem.
[[nodiscard]] ConsulAnswer readConsulKeys(const Store &store, WorkingMemory &memory, const ConsulQuery &query,
                                          const TokenPointer &access);

} // namespace nesoi
