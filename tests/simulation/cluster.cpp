// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "cluster.h"

#include <algorithm>

namespace nesoi::simulation
{

namespace
{

constexpr int seedNodes = 3; // Number of nodes that are the seeds of all others.

using Records = std::map<QByteArray, RecordPointer>; // By the text of the path.

Records recordsOf(const Store &store, qint64 period, WireFormat format)
{
    return store.readParts(period, [&](const PartIndex &index) {
        Records records;
        for (size_t part = 0; part < PartIndex::partCount; ++part) {
            for (const RecordPointer &record : index.records(part, format)) {
                if (!record->isTombstone() || store.grace().oldFrom(*record) > period)
                    records.emplace(record->path().text(), record);
            }
        }
        return records;
    });
}

std::optional<QByteArray> difference(const SimulatedNode &left, const SimulatedNode &right)
{
    const qint64 period = left.store().grace().periodOf(left.clusterMicroseconds());
    const QByteArray names = left.name() + " and " + right.name();
    const WireFormat format = std::min(left.bestFormat(), right.bestFormat());
    if (left.store().fingerprint(period, format) == right.store().fingerprint(period, format)) {
        if (left.store().servicesTag() == right.store().servicesTag()
            && left.store().membersTag(ResourcePath::applications())
                == right.store().membersTag(ResourcePath::applications()))
            return {};
        return names + " give different entity tags";
    }
    const Records ofLeft = recordsOf(left.store(), period, format);
    Records ofRight = recordsOf(right.store(), period, format);
    for (const auto &[path, record] : ofLeft) {
        const RecordPointer other = ofRight[path];
        if (!other || fingerprintOf(*other, format) != fingerprintOf(*record, format))
            return names + " differ: " + WriteChecker::toText(*record) + " against "
                + (other ? WriteChecker::toText(*other) : QByteArray("nothing"));
        ofRight.erase(path);
    }
    return names + " differ: nothing against "
        + (ofRight.empty() ? QByteArray("nothing") : WriteChecker::toText(*ofRight.begin()->second));
}

} // namespace

Cluster::Cluster(ClusterSettings settings)
    : m_levels(settings.levels)
    , m_random(settings.seed)
    , m_trace(m_timeline, std::move(settings.trace))
    , m_network(m_timeline, m_random.split())
    , m_receivers(m_timeline, m_random.split())
    , m_deaths(m_timeline, m_writeChecker)
    , m_world{.timeline = m_timeline,
              .network = m_network,
              .trace = m_trace,
              .writeChecker = m_writeChecker,
              .receivers = m_receivers,
              .deaths = m_deaths}
{
    m_world.gossip = settings.gossip;
    m_world.grace = settings.grace;
    m_world.compareBytes = settings.compareBytes;
    m_world.bufferedEvents = settings.bufferedEvents;
    m_world.mutant = settings.mutant;
    m_world.upgradeChance = settings.upgradeChance;
    m_world.beginAlone = settings.beginAlone;
    m_world.nodeAt = [this](int number) { return number < size() && node(number).isUp() ? &node(number) : nullptr; };
    m_world.dropped = [](const SimulatedNode &, const RecordPointer &) {};
    for (int i = 0; i < std::min(settings.nodes, seedNodes); ++i)
        m_world.seeds.push_back(SimulatedNetwork::addressOf(i));
    for (int i = 0; i < settings.nodes; ++i)
        addNode(newDataFile(true), oldLevel);
}

int Cluster::addNode(SimulatedNode::DataFile file)
{
    // An old node cannot open the file of a newer one.
    return file.empty() ? addNode(newDataFile(), oldLevel) : addNode(std::move(file), currentLevel);
}

int Cluster::addNode(SimulatedNode::DataFile file, int minLevel)
{
    const int number = size();
    const int level = m_levels[m_nodes.size() % m_levels.size()];
    m_nodes.push_back(
        std::make_unique<SimulatedNode>(m_world, number, std::move(file), m_random.split(), std::max(level, minLevel)));
    m_nodes.back()->start();
    return number;
}

std::vector<SimulatedNode *> Cluster::live() const
{
    std::vector<SimulatedNode *> live;
    for (const auto &node : m_nodes) {
        if (node->isUp())
            live.push_back(node.get());
    }
    return live;
}

std::vector<SimulatedNode *> Cluster::remaining() const
{
    std::vector<SimulatedNode *> remaining;
    for (const auto &node : m_nodes) {
        if (!isRetired(node->number()))
            remaining.push_back(node.get());
    }
    return remaining;
}

SimulatedNode *Cluster::anyLive()
{
    auto nodes = live();
    std::erase_if(nodes, [](const SimulatedNode *node) { return !node->isServing(); });
    return nodes.empty() ? nullptr : nodes[m_random.below(nodes.size())];
}

SimulatedNode *Cluster::leader() const
{
    const auto nodes = live();
    const auto found
        = std::ranges::find_if(nodes, [](const SimulatedNode *node) { return node->gossip().leader() == node->id(); });
    return found == nodes.end() ? nullptr : *found;
}

std::optional<QByteArray> Cluster::difference() const
{
    const auto nodes = live();
    const auto newest = std::ranges::max_element(nodes, {}, &SimulatedNode::level);
    for (const SimulatedNode *node : nodes) {
        if (auto difference = simulation::difference(**newest, *node))
            return difference;
    }
    return {};
}

std::optional<QByteArray> Cluster::leaderTrouble() const
{
    const auto nodes = live();
    if (nodes.empty())
        return {};
    const NodeId leader = nodes.front()->gossip().leader();
    for (const SimulatedNode *node : nodes) {
        if (node->gossip().leader() != leader)
            return nodes.front()->name() + " follows " + leader.toHex().left(4) + ", " + node->name() + " follows "
                + node->gossip().leader().toHex().left(4);
    }
    if (std::ranges::none_of(nodes, [leader](const SimulatedNode *node) { return node->id() == leader; }))
        return "the leader " + leader.toHex().left(4) + " is not alive";
    return {};
}

std::optional<QByteArray> Cluster::hookTrouble() const
{
    const auto nodes = live();
    for (const SimulatedNode *node : nodes) {
        for (const RecordPointer &hook : nodes.front()->store().members(ResourcePath::allHooks(), {}).records) {
            if (auto objection = m_receivers.objection(*hook, node->subjectOf(hook->path())))
                return node->name() + ": " + *objection;
        }
    }
    return {};
}

std::optional<QByteArray> Cluster::dataTrouble() const
{
    for (const SimulatedNode *node : live()) {
        if (!node->isServing())
            return node->name() + " lacks the cluster's data";
    }
    return {};
}

bool Cluster::considers(const SimulatedNode &observer, const SimulatedNode &member, MemberState state) const
{
    const auto members = observer.gossip().members(observer.monotonicNow());
    return std::ranges::any_of(members,
                               [&](const Member &each) { return each.id == member.id() && each.state == state; });
}

} // namespace nesoi::simulation
