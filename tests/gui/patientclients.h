// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "../patience.h"
#include "client/transport/clusterclient.h"

#include <chrono>

namespace nesoi
{

/// Makes all clients of this process wait for a node that stalls. Otherwise they would fail the requests in flight, or
/// change to long polling. They still notice at once if a node ends.
inline void makeClientsPatient()
{
    ClusterClient::pollTimeout = std::chrono::milliseconds(testPatienceMs);
    EventFeed::firstInputTimeout = EventFeed::inputTimeout;
}

} // namespace nesoi
