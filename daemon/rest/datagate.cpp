// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/datagate.h"

#include "gossip/gossipservice.h"
#include "rest/access/requestnote.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// A node with silent seeds begins alone after five seconds. A client that came with its start must not fail then.
constexpr auto dataWaitAfterStart = std::chrono::seconds(7);
/// Later the node may lack the data for long, and the client is better off with another one.
constexpr auto minDataWait = std::chrono::seconds(1);

/// Returns whether a policy or a schema may forbid a request. None forbids an abort, which is often urgent.
bool mayChangeApplication(const Route &route)
{
    const QByteArrayView pattern(route.pattern);
    if (route.method == Route::Method::Get || route.access == Access::Reading || pattern.endsWith("/abort"))
        return false;
    return pattern.startsWith("/app/") || pattern == "/batch" || route.maxBody == Route::upload;
}

} // namespace

bool DataGate::isOpen()
{
    m_isOpen = m_isOpen || m_node.gossip.view()->hasData;
    return m_isOpen;
}

DataGate::Clock::time_point DataGate::endOfWait() const
{
    return std::max(m_node.startedAt + dataWaitAfterStart, Clock::now() + minDataWait);
}

bool DataGate::isStarting()
{
    m_hasCaughtUp
        = m_hasCaughtUp || m_node.gossip.view()->hasCaughtUp || Clock::now() >= m_node.startedAt + dataWaitAfterStart;
    return !isOpen() || !m_hasCaughtUp;
}

std::optional<DataGate::Clock::time_point> DataGate::endOfCatchingUp(const Request &request, const Route &route) const
{
    if (!mayChangeApplication(route) || claimsEmergency(request))
        return std::nullopt;
    return m_node.startedAt + dataWaitAfterStart;
}

bool DataGate::needsData(const Route &route)
{
    switch (route.access) {
    case Access::Everybody:
    case Access::EverybodyWithoutTls:
    case Access::WebPage:
    case Access::Members:
    case Access::Metrics:
        return false;
    case Access::AnyToken:
        return route.handler == getOverview; // Without the data, it would show an empty cluster.
    default:
        return !QByteArrayView(route.pattern).startsWith("/cluster/");
    }
}

Problem DataGate::problem()
{
    return {503, "no-data",
            "This node does not have the cluster's data yet: ask another one, or try again in a second."};
}

} // namespace nesoi
