// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "splitbrainchecker.h"

#include <algorithm>
#include <utility>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime splitWatchInterval = 250 * millisecond;
constexpr VirtualTime timeToNoticeCut = 10 * second; // 20 intervals.

} // namespace

SplitBrainChecker::SplitBrainChecker(Cluster &cluster, Scope scope)
    : m_cluster(cluster)
    , m_scope(scope)
{
    cluster.world().linksChanged = [this] {
        watchLinks();
        watchDataFiles();
    };
    watch();
}

void SplitBrainChecker::watch()
{
    watchLinks();
    watchDataFiles();
    std::vector<SimulatedNode *> acting = m_cluster.live();
    std::erase_if(acting, [](const SimulatedNode *node) { return !node->isServing() || !node->claimsMajority(); });
    for (size_t right = 0; right < acting.size(); ++right) {
        for (size_t left = 0; left < right; ++left)
            check(*acting[left], *acting[right]);
    }
    m_cluster.timeline().after(splitWatchInterval, [this] { watch(); });
}

void SplitBrainChecker::watchLinks()
{
    Links links(m_cluster);
    for (const SimulatedNode *node : m_cluster.live()) {
        if (node->hasVoters())
            continue;
        for (const SimulatedNode *sender : m_cluster.live()) {
            if (m_cluster.network().reaches(sender->number(), node->number()))
                m_machines[node->number()].lostAt[sender->id()] = m_cluster.timeline().now();
        }
        passOnContacts();
    }
    if (links == m_links)
        return;
    m_links = std::move(links);
    const Links ways = m_links.withDetours();
    for (const SimulatedNode *node : m_cluster.remaining()) {
        Machine &machine = m_machines[node->number()];
        for (const NodeId partner : machine.partners)
            machine.lostAt[partner] = m_cluster.timeline().now();
        machine.partners = ways.partnersOf(*node);
    }
    passOnContacts();
}

/// Nodes pass on the heartbeats that they have received before a cut. Until a node notices that a link has become
/// one-way, it also passes on those of its new partners. They count from that cut.
void SplitBrainChecker::passOnContacts()
{
    for (const SimulatedNode *sender : m_cluster.live()) {
        const Machine &source = m_machines[sender->number()];
        for (auto &[number, machine] : m_machines) {
            if (!machine.partners.contains(sender->id())) {
                const auto cut = machine.lostAt.find(sender->id());
                if (cut == machine.lostAt.end() || !m_cluster.network().reaches(sender->number(), number))
                    continue;
                for (const NodeId partner : source.partners)
                    machine.lostAt[partner] = std::max(machine.lostAt[partner], cut->second);
                continue;
            }
            for (const auto &[member, at] : source.lostAt)
                machine.lostAt[member] = std::max(machine.lostAt[member], at);
        }
    }
}

void SplitBrainChecker::watchDataFiles()
{
    const std::vector<SimulatedNode *> nodes = m_cluster.remaining();
    bool isBeyondLimits = false;
    bool areEqual = true;
    for (const SimulatedNode *node : nodes) {
        Machine &machine = m_machines[node->number()];
        VoterLists lists = node->voterLists();
        const bool isUndone = node->voters().wasEverDeclared() && !node->voters().isDeclared();
        const bool bootstraps = !machine.hasData && node->beginAlone() == BeginAlone::Always;
        const bool isPutBack = node->fileReplacedAt() != machine.fileReplacedAt && node->hasData() && machine.hasData
            && lists != machine.lists;
        const bool isCopied
            = std::ranges::count(nodes, node->id(), &SimulatedNode::id) > 1 && node->voters().contains(node->id());
        isBeyondLimits = isBeyondLimits || isUndone || bootstraps || isPutBack || isCopied;
        areEqual = areEqual && node->hasVoters() && lists.size() == 1 && node->voters() == nodes.front()->voters()
            && node->hasSavedVoters();
        machine.lists = std::move(lists);
        machine.fileReplacedAt = node->fileReplacedAt();
        machine.hasData = node->hasData();
    }
    m_mayListsDiverge = isBeyondLimits || (m_mayListsDiverge && !areEqual);
}

NodeIds SplitBrainChecker::recentPartnersOf(const SimulatedNode &node)
{
    const Machine &machine = m_machines[node.number()];
    NodeIds partners = machine.partners;
    for (const auto &[partner, at] : machine.lostAt) {
        if (m_cluster.timeline().now() - at <= timeToNoticeCut)
            partners.insert(partner);
    }
    return partners;
}

void SplitBrainChecker::check(const SimulatedNode &left, const SimulatedNode &right)
{
    if (m_machines[left.number()].partners.contains(right.id()))
        return;
    if (m_scope == Scope::WithVoters && m_mayListsDiverge
        && (!left.hasVoters() || left.voterLists() != right.voterLists()))
        return;
    const NodeIds ofLeft = recentPartnersOf(left);
    if (std::ranges::none_of(recentPartnersOf(right), [&ofLeft](NodeId id) { return ofLeft.contains(id); }))
        m_cluster.writeChecker().violated(left.name() + " and " + right.name()
                                          + " are separated, and both act as a majority");
}

} // namespace nesoi::simulation
