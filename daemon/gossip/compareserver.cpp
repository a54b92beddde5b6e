// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/compareserver.h"

#include "clocks.h"
#include "gossip/comparecodec.h"
#include "gossip/wirecodec.h"

namespace nesoi
{

namespace
{

constexpr qint64 maxResponseBytes = 4 * 1024 * 1024; // Or a single larger record.

} // namespace

CompareServer::CompareServer(const QByteArray &cluster, const Store &store)
    : m_cluster(clusterHash(cluster))
    , m_store(store)
{
}

std::optional<QByteArray> CompareServer::respond(QByteArrayView request, bool hasData) const
{
    const auto decoded = decodeCompareRequest(request, m_cluster);
    if (!decoded)
        return std::nullopt;
    CompareResponse response = respondToComparison(*decoded, m_store, maxResponseBytes, monotonicMilliseconds());
    response.lacksData = !hasData;
    return encode(response, m_cluster);
}

} // namespace nesoi
