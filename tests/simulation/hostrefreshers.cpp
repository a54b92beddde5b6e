// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hostrefreshers.h"

#include "resource/canonicaljson.h"

namespace nesoi::simulation
{

HostRefreshers::HostRefreshers(Cluster &cluster)
    : m_cluster(cluster)
    , m_random(cluster.random().split())
{
    const auto host = [](const QByteArray &text) { return *ResourcePath::fromRecordText(text); };
    m_refreshers = {{.host = host("/srv/a/mortal1"), .ttl = 3},
                    {.host = host("/srv/b/mortal2"), .ttl = 6, .reap = 2},
                    {.host = host("/srv/late/mortal3"), .ttl = 5, .sendsKeepAlives = false},
                    {.host = steadyHost(), .ttl = 8},
                    {.host = host("/srv/quiet/mortal4"), .ttl = 8}}; // Its outcome is not reported.
}

ResourcePath HostRefreshers::steadyHost()
{
    return *ResourcePath::fromRecordText("/srv/a/steady");
}

void HostRefreshers::start()
{
    m_isRunning = true;
    for (HostRefresher &refresher : m_refreshers)
        refreshLater(refresher, 0, 5 * second);
}

void HostRefreshers::refreshLater(HostRefresher &refresher, VirtualTime least, VirtualTime most)
{
    m_cluster.timeline().after(m_random.between(least, most), [this, &refresher] { refresh(refresher); });
}

QByteArray HostRefreshers::bodyOf(const HostRefresher &refresher)
{
    QByteArray body = "{\"endpoints\": {}, \"name\": " + jsonString(refresher.host.name());
    if (refresher.reap > 0)
        body += ", \"reap\": " + QByteArray::number(refresher.reap);
    return body + ", \"ttl\": " + QByteArray::number(refresher.ttl) + '}';
}

void HostRefreshers::interfere(const HostRefresher &refresher)
{
    SimulatedNode *node = m_cluster.anyLive();
    if (node && m_random.chance(0.5))
        node->write(refresher.host, std::nullopt);
    else if (node)
        node->write(refresher.host, bodyOf(refresher).chopped(1) + R"(, "edited": true})");
}

void HostRefreshers::refreshAll(SimulatedNode &node)
{
    for (const HostRefresher &refresher : m_refreshers)
        node.write(refresher.host, bodyOf(refresher));
}

void HostRefreshers::refresh(HostRefresher &refresher)
{
    if (!m_isRunning)
        return;
    if (!refresher.node || !refresher.node->isServing() || m_random.chance(0.1))
        refresher.node = m_cluster.anyLive();
    if (refresher.node && refresher.sendsKeepAlives)
        refresher.node->heartbeat(refresher.host, bodyOf(refresher), refresher.state);
    else if (refresher.node)
        refresher.node->write(refresher.host, bodyOf(refresher));
    const VirtualTime ttl = refresher.ttl * second;
    if (refresher.host == steadyHost())
        return refreshLater(refresher, ttl / 10, ttl / 8);
    if (refresher.sendsKeepAlives && m_random.chance(0.05))
        m_cluster.timeline().after(m_random.between(0, ttl / 3), [this, &refresher] { interfere(refresher); });
    if (m_random.chance(0.2))
        refreshLater(refresher, ttl * 4 / 5, ttl * 4);
    else
        refreshLater(refresher, ttl / 3, ttl / 2);
}

} // namespace nesoi::simulation
