// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "sitechecker.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime maxBeatPause = 2 * second;

ResourcePath pathOfEntry(const RolloutHost &entry)
{
    return *ResourcePath::parse(toByteArray(entry.path));
}

/// Such a rollout fails for lack of a host, as it does without waves.
bool wereAllAbsent(const Rollout &rollout, const RolloutTurns &turns)
{
    return turns.absent.size() == size_t(std::ranges::distance(std::views::join(rollout.steps)));
}

} // namespace

SiteChecker::SiteChecker(Cluster &cluster, RolloutChecker &rollouts, bool isHealthy)
    : m_cluster(cluster)
    , m_rollouts(rollouts)
    , m_isHealthy(isHealthy)
{
}

void SiteChecker::cut(char site, VirtualTime until)
{
    m_cutUntil[site] = until;
    for (auto &[host, instance] : m_instances) {
        if (siteOf(host) != site)
            continue;
        instance.configAtCut = instance.config;
        if (now() < m_returningAt + catchUpTime) // The hosts have seen different turns, so their timers may meet.
            instance.startedAt = 0;
    }
}

void SiteChecker::liftLimit()
{
    m_liftedUntil = now() + second;
    for (const auto &[site, until] : m_cutUntil)
        m_liftedUntil = std::max(m_liftedUntil, until + catchUpTime);
}

void SiteChecker::beats(const ResourcePath &host, int config, std::optional<int> refused)
{
    Instance &instance = m_instances[host];
    instance.config = config;
    if (std::exchange(instance.beatAt, now()) + maxBeatPause < now())
        instance.beatsSince = now();
    instance.refused = refused;
}

void SiteChecker::restarts(const ResourcePath &host, VirtualTime readyAt, bool isPlanned, int candidate,
                           const QByteArray &purpose)
{
    Instance &instance = m_instances[host];
    const bool counts = std::exchange(instance.startedAt, now()) > m_liftedUntil && isPlanned && m_isHealthy
        && instance.stoppedAt + minute < now(); // After a stop, it takes its candidate again without a turn.
    instance.downUntil = counts ? readyAt : 0;
    instance.downFor = candidate;
    instance.isOnItsOwn = purpose != "tries"
        && (now() < m_cutUntil[siteOf(host)] + second / 2
            || (purpose == "returns" && std::ranges::count(std::views::join(m_steps), host) == 0));
    instance.refused.reset();
    for (const auto &[other, neighbour] : m_instances) {
        if (instance.isOnItsOwn != neighbour.isOnItsOwn || (instance.isOnItsOwn && neighbour.downFor != candidate))
            continue;
        if (counts && areNeighbours(host, other) && neighbour.downUntil > now() && neighbour.startedAt > m_begunAt)
            violated(host.text() + ' ' + purpose + " while " + other.text() + " is down");
    }
}

void SiteChecker::stopped(const ResourcePath &host)
{
    m_instances[host] = {.stoppedAt = now()};
}

void SiteChecker::waits(const ResourcePath &host, const Record &application)
{
    if (application.client() != racerPrefix)
        violated(host.text() + " waits for a direct write");
}

void SiteChecker::triesLate(const ResourcePath &host, int config)
{
    for (const auto &[other, neighbour] : m_instances) {
        if (m_isHealthy && areNeighbours(host, other) && neighbour.refused == config
            && neighbour.beatAt + maxBeatPause > now())
            violated(host.text() + " tries what " + other.text() + " has refused");
    }
}

void SiteChecker::moved(const RolloutMove &move)
{
    if (move.to)
        m_steps = move.to->steps;
    if (move.toTurns && !move.toTurns->absent.empty() && !m_isHealthy)
        m_passedOver.insert(toByteArray(move.toTurns->version));
    if (move.toTurns && move.toTurns->phase == RolloutTurns::Phase::Returning)
        m_returningAt = now();
    else if (move.toTurns && move.toTurns->version != turnsIn(move.turns).version)
        m_begunAt = now();
    if (!move.to || move.toTurns || m_rollouts.rolloutIn(*move.from).state != RolloutState::Running)
        return;
    const Rollout &from = m_rollouts.rolloutIn(*move.from);
    const Rollout &to = *move.to;
    const int candidate = RolloutChecker::numberIn(to.candidate.text);
    const SimulatedConfig &config = m_rollouts.config(candidate);
    std::vector<WatchedHost> hosts = WatchedHost::allOf(to);
    std::erase_if(hosts, [](const WatchedHost &host) { return !host.takesTurns; }); // A substitute may overtake them.
    if (!config.groupsSites && !m_passedOver.contains(to.version())
        && !std::ranges::is_sorted(hosts, {}, [](const WatchedHost &host) { return siteOf(host.path); }))
        violated("the sites get the candidate " + QByteArray::number(candidate) + " out of order");

    const VirtualTime begun = std::exchange(m_movedAt, now());
    std::set<char> leftOut;
    for (size_t i = 0; i < to.skipped.size(); ++i) {
        if (to.skipped[i].cause == HostCause::CutOff && leftOut.insert(siteOf(pathOfEntry(to.skipped[i]))).second
            && i >= from.skipped.size())
            checkLoss(to.skipped[i], begun);
    }
    if (std::ssize(leftOut) > config.toleratedSites)
        violated("the candidate " + QByteArray::number(candidate) + " leaves out more sites than it may");
    if (to.failure && to.failure->cause == HostCause::SiteLost && !leftOut.contains(siteOf(pathOfEntry(*to.failure))))
        checkLoss(*to.failure, begun);
    else if (to.failure && !to.failure->cause.isOfChange() && !wereAllAbsent(from, turnsIn(move.turns)))
        checkBlame(from, *to.failure, candidate);
}

void SiteChecker::checkBlame(const Rollout &rollout, const RolloutHost &failure, int candidate)
{
    const ResourcePath host = pathOfEntry(failure);
    // A stop cannot be reported while the site is cut off.
    if (!m_isHealthy || std::ranges::count(m_rollouts.config(candidate).hits, host) > 0
        || m_instances[host].stoppedAt + minute > now())
        return;
    const SiteIndex sites(rollout.waves);
    const size_t wave = sites.of(failure.path).wave;
    const bool isOwnWave = wave != RolloutSite::lastWave
        && wave >= sites.of(asStd(rollout.steps.at(size_t(rollout.step) - 1).front().text())).wave;
    const auto showsLostLink = [&](const std::string &path) {
        const Instance &instance = m_instances[pathOfEntry({path})];
        // One that the candidate has broken has not fallen silent together with the others.
        return instance.configAtCut != candidate && instance.stoppedAt + minute < now()
            && std::ranges::count(m_rollouts.config(candidate).hits, pathOfEntry({path})) == 0;
    };
    if (!isOwnWave || std::ranges::any_of(sites.of(failure.path).hosts, showsLostLink))
        violated("the candidate " + QByteArray::number(candidate) + " is blamed for a lost link: " + host.text() + ' '
                 + toByteArray(failure.cause.name()));
}

/// since: the start of the step.
void SiteChecker::checkLoss(const RolloutHost &entry, VirtualTime since)
{
    const char site = siteOf(pathOfEntry(entry));
    if (!m_isHealthy || m_cutUntil[site] + catchUpTime > since)
        return;
    for (const auto &[host, instance] : m_instances) {
        if (siteOf(host) == site && instance.stoppedAt + 2 * minute < now() && instance.beatsSince < since
            && instance.beatAt + maxBeatPause > now())
            violated("the site " + QByteArray(1, site) + " counts as lost, although " + host.text() + " is healthy");
    }
}

} // namespace nesoi::simulation
