// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "workload.h"

#include "resource/canonicaljson.h"

#include <QByteArrayList>

namespace nesoi::simulation
{

namespace
{

constexpr double meanPause = 250 * millisecond;

std::vector<ResourcePath> read(const QByteArrayList &texts)
{
    std::vector<ResourcePath> paths;
    for (const QByteArray &text : texts)
        paths.push_back(*ResourcePath::fromRecordText(text));
    return paths;
}

std::vector<ResourcePath> busyPaths()
{
    QByteArrayList texts;
    for (const QByteArrayView name : {"a", "b", "c", "d"}) {
        texts.append("/app/" + name.toByteArray());
        texts.append("/app/" + name.toByteArray() + "/web-hooks/watch");
        for (const QByteArrayView host : {"h1", "h2", "h3"})
            texts.append("/srv/" + name.toByteArray() + '/' + host.toByteArray());
        texts.append("/srv/" + name.toByteArray() + "/web-hooks/watch");
    }
    return read(texts);
}

std::vector<ResourcePath> rarePaths()
{
    QByteArrayList texts{"/app/a/web-hooks/steady",    "/srv/b/web-hooks/steady",     "/app/rare0/web-hooks/steady",
                         "/srv/late/web-hooks/steady", "/app/never/web-hooks/steady", "/srv/late/h1"};
    for (int i = 0; i < 60; ++i)
        texts.append("/app/rare" + QByteArray::number(i));
    return read(texts);
}

} // namespace

Workload::Workload(Cluster &cluster)
    : m_cluster(cluster)
    , m_random(cluster.random().split())
    , m_busyPaths(busyPaths())
    , m_rarePaths(rarePaths())
    , m_futurePaths(read({"/app/a/schema", "/app/b/schema", "/tokens/a/more", "/locks/a", "/locks/b/c"}))
{
}

void Workload::start()
{
    m_running = true;
    const ResourcePath hook
        = *ResourcePath::fromRecordText("/srv/quiet/web-hooks/kept"); // From the beginning to the end.
    if (SimulatedNode *node = m_cluster.anyLive())
        node->write(hook, bodyFor(hook));
    writeOne();
}

void Workload::writeOne()
{
    if (!m_running)
        return;
    if (SimulatedNode *node = m_cluster.anyLive()) {
        const bool rare = m_random.chance(0.3);
        const bool isFuture = node->level() >= futureLevel && m_random.chance(0.3);
        const auto &paths = isFuture ? m_futurePaths : rare ? m_rarePaths : m_busyPaths;
        const ResourcePath &path = paths[m_random.below(paths.size())];
        const bool isDeleted = m_random.chance(rare ? 0.5 : 0.25);
        node->write(path, isDeleted ? std::nullopt : std::optional(bodyFor(path)));
    }
    m_cluster.timeline().after(static_cast<VirtualTime>(m_random.exponential(meanPause)), [this] { writeOne(); });
}

QByteArray Workload::bodyFor(const ResourcePath &path)
{
    // Some are larger than any datagram.
    const qsizetype filling = m_random.chance(0.05) ? m_random.between(1000, 4000) : m_random.between(0, 200);
    const QByteArray begin = path.kind() == ResourcePath::Kind::Hook
        ? "{\"endpoint\": " + jsonString(Receivers::endpointOf(path))
        : "{\"config\": \"" + QByteArray(filling, 'x') + "\", \"endpoints\": {}";
    return begin + ", \"name\": " + jsonString(path.name()) + ", \"write\": " + QByteArray::number(++m_count) + '}';
}

} // namespace nesoi::simulation
