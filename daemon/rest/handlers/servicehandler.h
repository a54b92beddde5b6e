// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/response.h"
#include "live/serviceindex.h"
#include "rest/handlers/collectionhandler.h"
#include "rest/read.h"
#include "store/store.h"

#include <optional>

namespace nesoi
{

/// Returns the response to a read that the ServiceIndex answers: ?alive, ?master, ?since or ?election of a service, and
/// ?hosts=false of the services. Returns nothing for all other reads.
[[nodiscard]] std::optional<Response> getServiceView(const Store &store, const ServiceIndex &services,
                                                     RepresentationCache &cache, const Read &read);

} // namespace nesoi
