// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "simulatedsites.h"

#include "common/files/formats/format.h"
#include "simulatedrollouts.h"

#include <algorithm>
#include <utility>

namespace nesoi::simulation
{

SimulatedSites::SimulatedSites(Cluster &cluster, RolloutChecker &rollouts, bool isHealthy)
    : m_cluster(cluster)
    , m_random(cluster.random().split())
    , m_checker(cluster, rollouts, isHealthy)
{
    for (const char label : {'a', 'b', 'c'}) {
        const int node = label - 'a';
        m_sites[label].node = node + 2 < cluster.size() && m_random.chance(0.5) ? std::optional(node) : std::nullopt;
        scheduleCut(label);
    }
}

void SimulatedSites::scheduleCut(char label)
{
    const VirtualTime pause = m_random.between(second, m_random.chance(0.2) ? 5 * second : 3 * minute);
    m_cluster.timeline().after(std::max(pause, 10 * second - now()), [this, label] {
        if (m_isHealed)
            return;
        Site &site = m_sites.at(label);
        const VirtualTime length = m_random.between(second, m_random.chance(0.5) ? 8 * second : 35 * second);
        site.cutUntil = now() + length;
        m_checker.cut(label, site.cutUntil);
        m_cluster.trace().add(site.node.value_or(TraceLog::noNode), [&] {
            return "the site " + QByteArray(1, label) + " is cut off for " + QByteArray::number(length / millisecond)
                + " ms";
        });
        if (site.node)
            m_cluster.network().isolate(*site.node);
        m_cluster.timeline().after(length, [this, label, node = site.node] {
            if (node)
                m_cluster.network().rejoin(*node);
            scheduleCut(label);
        });
    });
}

SimulatedNode *SimulatedSites::nodeOf(const ResourcePath &host, SimulatedNode *wanted)
{
    const Site &site = m_sites.at(siteOf(host));
    if (SimulatedNode *own = site.node ? &m_cluster.node(*site.node) : nullptr;
        own && own->isServing() && !own->isLeaving())
        return own;
    return wanted && now() >= site.cutUntil && !isBehind(*wanted) ? wanted : nullptr;
}

bool SimulatedSites::isBehind(const SimulatedNode &node) const
{
    return std::ranges::any_of(m_sites, [&](const auto &site) {
        return site.second.node == node.number() && now() < site.second.cutUntil + SiteChecker::catchUpTime;
    });
}

std::optional<TurnPlace> SimulatedSites::placeOf(const SimulatedNode &node, const ResourcePath &host)
{
    Places &places = m_places[node.number()];
    if (std::exchange(places.life, node.life()) != node.life())
        places.latecomers = std::make_unique<Latecomers>(node.store(), SimulatedRollouts::livenessOf(node));
    const auto sent = places.latecomers->placeOf(RolloutChecker::application(), host, node.clusterMicroseconds());
    if (!sent)
        return std::nullopt;
    TurnPlace place = TurnPlace::parse(parseJsonOrNull(sent->print()));
    if (has(Mutant::LateTogether))
        place.batchesAhead = 0;
    if (has(Mutant::IgnoreRefusal))
        place.refusedBy.clear();
    place.isPaused = place.isPaused || has(Mutant::LateForever);
    return place;
}

void SimulatedSites::addWaves(SimulatedConfig &config)
{
    config.maxUnavailable = InstanceShare{25, true};
    config.groupsSites = m_random.chance(0.3);
    config.toleratedSites = int(m_random.between(0, 2));
    if (config.hits.empty() || m_random.chance(0.4))
        return;
    const char label = char('a' + m_random.between(0, 2)); // If that site is cut off, its latecomers find the flaw.
    config.hits.clear();
    for (const char *host : hosts) {
        if (const ResourcePath path = *ResourcePath::parse(host); siteOf(path) == label)
            config.hits.push_back(path);
    }
}

void SimulatedSites::addWaves(const SimulatedConfig &config, RolloutOptions::Parameters &parameters) const
{
    parameters.steps = "1";
    parameters.waves = has(Mutant::SwapWaves) ? "b,a,c" : "a,b,c";
    parameters.waveSteps = config.groupsSites ? std::optional<QByteArray>("1") : std::nullopt;
    parameters.tolerateSites = has(Mutant::LeaveOutMore) ? "100%" : QByteArray::number(config.toleratedSites);
}

void SimulatedSites::mutate(RolloutMove &move) const
{
    if (move.to && move.toTurns && has(Mutant::ReturnTogether)
        && move.toTurns->phase == RolloutTurns::Phase::Returned) {
        move.toTurns->lost.clear();
        move.writes.front().document = printTurns(move.to->path(), *move.toTurns);
    }
    if (!move.to || move.toTurns)
        return;
    if (has(Mutant::BlameLostSite) && move.to->state == RolloutState::Running)
        move.to->waves.sites.clear();
    else if (has(Mutant::LoseCanary) && move.to->failure && move.to->failure->cause == HostCause::Expired)
        move.to->failure->cause = HostCause::SiteLost;
    else
        return;
    move.writes.front().document = move.to->print();
}

} // namespace nesoi::simulation
