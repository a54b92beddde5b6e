// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "joinchecker.h"

#include <algorithm>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime seedPatience = 5 * second - millisecond; // Nodes count whole milliseconds.

bool holdsVersion(const SimulatedNode &node, const Record &record)
{
    const RecordPointer current = node.store().findIncludingTombstone(record.path());
    return current && current->version() >= record.version();
}

} // namespace

JoinChecker::JoinChecker(Cluster &cluster)
    : m_cluster(cluster)
{
    cluster.world().started = [this](const SimulatedNode &node) { started(node); };
    cluster.world().gotData = [this](const SimulatedNode &node) { serves(node); };
}

void JoinChecker::started(const SimulatedNode &node)
{
    if (node.hasData()) { // It may be a backup.
        m_joining.erase(node.number());
        keepWhatIsHeldBy(node);
        return;
    }
    if (m_joining.empty())
        findCommon();
    m_joining.insert(node.number());
    m_new.insert(node.number());
    if (node.isServing())
        serves(node);
}

void JoinChecker::serves(const SimulatedNode &node)
{
    for (const RecordPointer &record : m_common) {
        if (!holdsVersion(node, *record) && isLatest(*record) && !mayBegin(node))
            m_cluster.writeChecker().violated(node.name() + " serves without " + WriteChecker::toText(*record));
    }
    m_joining.erase(node.number());
    keepWhatIsHeldBy(node);
}

void JoinChecker::findCommon()
{
    m_new.clear();
    m_common.clear();
    for (const auto &[path, writes] : m_cluster.writeChecker().writes()) {
        const RecordPointer &last = writes.back();
        if (!last->isTombstone() && last->path().isKnown() && !last->traits().needsClusterKey)
            m_common.push_back(last);
    }
    for (int number = 0; number < m_cluster.size(); ++number) {
        if (m_cluster.node(number).hasData())
            keepWhatIsHeldBy(m_cluster.node(number));
        else
            m_new.insert(number);
    }
}

void JoinChecker::keepWhatIsHeldBy(const SimulatedNode &node)
{
    std::erase_if(m_common, [&node](const RecordPointer &record) { return !holdsVersion(node, *record); });
}

bool JoinChecker::mayBegin(const SimulatedNode &node) const
{
    if (node.beginAlone() == BeginAlone::Always)
        return true;
    const auto isNew = [this](const NetworkAddress &seed) { return m_new.contains(SimulatedNetwork::nodeAt(seed)); };
    return node.gossip().statistics().recordsFetched == 0
        && (m_cluster.timeline().now() - node.startedAt() >= seedPatience
            || std::ranges::all_of(m_cluster.world().seeds, isNew));
}

/// A record that was replaced may be missing: its tombstone may be too old for comparisons.
bool JoinChecker::isLatest(const Record &record) const
{
    return std::ranges::none_of(m_cluster.writeChecker().writes().at(record.path().text()),
                                [&record](const RecordPointer &write) { return write->version() > record.version(); });
}

} // namespace nesoi::simulation
