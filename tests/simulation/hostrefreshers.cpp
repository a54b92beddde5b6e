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
                    {.host = host("/srv/late/mortal3"), .ttl = 5},
                    {.host = host("/srv/quiet/mortal4"), .ttl = 8}}; // Its outcome is not reported.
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

void HostRefreshers::write(const HostRefresher &refresher, SimulatedNode &node)
{
    QByteArray body = "{\"endpoints\": {}, \"name\": " + jsonString(refresher.host.name());
    if (refresher.reap > 0)
        body += ", \"reap\": " + QByteArray::number(refresher.reap);
    node.write(refresher.host, body + ", \"ttl\": " + QByteArray::number(refresher.ttl) + '}');
}

void HostRefreshers::refreshAll(SimulatedNode &node)
{
    for (const HostRefresher &refresher : m_refreshers)
        write(refresher, node);
}

void HostRefreshers::refresh(HostRefresher &refresher)
{
    if (!m_isRunning)
        return;
    if (!refresher.node || !refresher.node->isServing() || m_random.chance(0.1))
        refresher.node = m_cluster.anyLive();
    if (refresher.node)
        write(refresher, *refresher.node);
    const VirtualTime ttl = refresher.ttl * second;
    if (m_random.chance(0.2))
        refreshLater(refresher, ttl * 4 / 5, ttl * 4);
    else
        refreshLater(refresher, ttl / 3, ttl / 2);
}

} // namespace nesoi::simulation
