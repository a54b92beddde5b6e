// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pausedmachines.h"

#include "brokenlinks.h"
#include "resource/canonicaljson.h"

#include <algorithm>
#include <cstdlib>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime timeToNoticePause = 3 * second;
constexpr VirtualTime timeToCatchUp = 8 * second;
constexpr VirtualTime pauseWatchInterval = 10 * millisecond;

ResourcePath pausedHostPath(size_t number)
{
    return *ResourcePath::fromRecordText("/srv/shop/h" + QByteArray::number(qulonglong(number)));
}

QByteArray emptyApplication(const ResourcePath &path)
{
    return R"({"config": 1, "name": )" + jsonString(path.name()) + '}';
}

bool hasTrueTime(const SimulatedNode &node)
{
    return std::abs(node.clusterMicroseconds() - node.wallMicroseconds() + node.clockOffset()) < second;
}

} // namespace

PausedMachines::PausedMachines(Cluster &cluster)
    : m_cluster(cluster)
    , m_random(cluster.random().split())
    , m_awake(&cluster.node(0))
{
    sendHeartbeats();
}

void PausedMachines::sendHeartbeats()
{
    if (!m_isRunning)
        return;
    for (size_t number = 0; number < m_hosts.size(); ++number) {
        const ResourcePath host = pausedHostPath(number);
        const QByteArray body = R"({"endpoints": {}, "name": )" + jsonString(host.name()) + R"(, "ttl": 8})";
        if (number == 0) // Like an old client, without keep-alives.
            m_awake->write(host, body);
        else
            m_awake->heartbeat(host, body, m_hosts.at(number));
    }
    m_cluster.timeline().after(second, [this] { sendHeartbeats(); });
}

/// Returns the nodes to pause, and chooses the awake one.
std::vector<SimulatedNode *> PausedMachines::chooseNodes()
{
    std::vector<SimulatedNode *> nodes = m_cluster.live();
    std::ranges::rotate(nodes, nodes.begin() + qsizetype(m_random.below(nodes.size())));
    m_awake = nodes.back();
    nodes.resize(nodes.size() >= 5 && m_random.chance(0.3) ? 2 : 1);
    return nodes;
}

void PausedMachines::runOne()
{
    const std::vector<SimulatedNode *> nodes = chooseNodes();
    watchFor(m_random.between(5 * second, 6 * second));
    for (SimulatedNode *node : nodes) {
        node->pause();
        if (m_random.chance(0.5)) // Otherwise its datagrams wait for it.
            m_cluster.network().isolate(node->number());
    }
    watchFor(m_random.between(2 * second, 30 * second));
    m_missed = writeAtAwakeNode("missed");
    m_earlier = writeAtAwakeNode("note");

    m_resumed = nodes;
    m_resumedAt = m_cluster.timeline().now();
    for (SimulatedNode *node : nodes)
        resume(*node);
    watchFor(timeToCatchUp);
    for (SimulatedNode *node : nodes)
        writeWithCopies(*node, true);
    watchFor(WriteCoordinator::copiesPatience * millisecond);
    mendLinks(m_cluster);
    for (SimulatedNode *node : nodes)
        node->setClockOffset(0);
}

RecordPointer PausedMachines::writeAtAwakeNode(const QByteArray &name)
{
    const ResourcePath path = *ResourcePath::fromRecordText("/app/" + name);
    m_awake->write(path, emptyApplication(path));
    watchFor(500 * millisecond);
    return m_awake->store().find(path);
}

void PausedMachines::resume(SimulatedNode &node)
{
    node.resume();
    m_cluster.network().rejoin(node.number());
    if (m_random.chance(0.2))
        node.setClockOffset(0);
    if (m_random.chance(0.5))
        node.slowDownDisk(m_random.between(100, 400) * millisecond, 2 * second);
    if (m_random.chance(0.3)) {
        for (const SimulatedNode *other : m_cluster.live()) {
            if (other != m_awake && other != &node) {
                m_cluster.network().cut(node.number(), other->number());
                m_cluster.network().cut(other->number(), node.number());
            }
        }
    }
    for (const VirtualTime latest : {millisecond, 500 * millisecond, 2 * second})
        m_cluster.timeline().after(m_random.between(0, latest), [this, &node] { writeWithCopies(node, false); });
}

void PausedMachines::writeWithCopies(SimulatedNode &node, bool mustSucceed)
{
    const auto required = node.writes().roster().require(Copies{0});
    if (!required) {
        if (mustSucceed)
            violated(node, "still sees too few members");
        return;
    }
    WriteRequest request{.document = *parseDocument(m_earlier->path(), emptyApplication(m_earlier->path()), {})};
    required->addTo(request);
    node.writes().write(std::move(request), [this, &node, mustSucceed](WriteOutcome &&outcome) {
        m_cluster.trace().add(node.number(), [&] {
            return "responds: " + (outcome.problem ? outcome.problem->detail : WriteChecker::toText(*outcome.record));
        });
        if (outcome.problem && mustSucceed)
            violated(node, "still confirms no copies");
        if (!outcome.problem && outcome.record->version() < m_earlier->version())
            violated(node, "confirms a write that loses against an earlier one");
    });
}

void PausedMachines::watchFor(VirtualTime time)
{
    for (; time > 0; time -= pauseWatchInterval) {
        m_cluster.runFor(std::min(time, pauseWatchInterval));
        for (const SimulatedNode *node : m_cluster.live()) {
            if (!node->isPaused())
                check(*node);
        }
    }
}

void PausedMachines::check(const SimulatedNode &node)
{
    if (node.live().liveness().deadCount() > 0)
        violated(node, "has expired a live host");
    const bool isResumed = std::ranges::count(m_resumed, &node) > 0;
    const VirtualTime running = m_cluster.timeline().now() - m_resumedAt;
    if (!hasTrueTime(node) && (!isResumed || running > timeToNoticePause))
        violated(node, "has a wrong time");
    if (!node.claimsReadiness() && (!isResumed || running > timeToCatchUp))
        violated(node, "is not ready");
    if (!isResumed || running > timeToCatchUp || !hasTrueTime(node) || !node.claimsReadiness())
        return;
    if (const RecordPointer held = node.store().find(m_missed->path()); !held || held->version() < m_missed->version())
        violated(node, "is ready before it has caught up");
}

void PausedMachines::violated(const SimulatedNode &node, const QByteArray &what)
{
    if (!m_cluster.writeChecker().violation())
        m_cluster.trace().add(node.number(), [&what] { return what; });
    m_cluster.writeChecker().violated(node.name() + ' ' + what);
}

} // namespace nesoi::simulation
