// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "instancechecker.h"

#include "common/api/rollouts/candidaterule.h"
#include "store/keepalive.h"

#include <algorithm>
#include <chrono>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime newsTime = second; // In a healthy cluster, a leader and an instance have reacted by then.
constexpr VirtualTime provenBake = InstanceChecker::bake - 700 * millisecond; // Clocks may drift, and checks are rare.

} // namespace

InstanceChecker::InstanceChecker(Cluster &cluster, RolloutChecker &rollouts, bool isHealthy)
    : m_cluster(cluster)
    , m_rollouts(rollouts)
    , m_isHealthy(isHealthy)
    , m_isLimitPromised(isHealthy)
{
}

void InstanceChecker::healthy(const ResourcePath &host, std::optional<int> candidate)
{
    Instance &instance = m_instances.at(host);
    instance.healthySince = instance.healthySince.value_or(now());
    instance.healthyAt = now();
    instance.countsFrom.reset();
    if (candidate && now() >= *instance.healthySince + provenBake)
        m_candidates[*candidate].bakedAt = now();
}

void InstanceChecker::takesTurn(const ResourcePath &host, int candidate, const char *purpose)
{
    m_instances.at(host).turn = candidate;
    m_instances.at(host).countsFrom = now();
    if (!m_isLimitPromised || candidate < m_firstLimited)
        return;
    size_t size = 0;
    size_t unavailable = 0;
    for (const auto &[path, instance] : m_instances) {
        if (path.collection() != host.collection())
            continue;
        ++size;
        unavailable += instance.countsFrom && *instance.countsFrom <= now() && instance.turn >= m_firstLimited ? 1 : 0;
    }
    if (unavailable > m_rollouts.config(candidate).maxUnavailable.value_or(InstanceShare()).batchOf(size))
        violated(candidate,
                 "makes " + QByteArray::number(qint64(unavailable)) + " instances unavailable when " + host.text() + ' '
                     + purpose);
}

void InstanceChecker::recovers(const ResourcePath &host, int candidate)
{
    Instance &instance = m_instances.at(host);
    if (instance.turn == candidate && !instance.countsFrom)
        instance.countsFrom = now() + newsTime;
}

void InstanceChecker::failed(const ResourcePath &host, int candidate, const QByteArray &cause, bool isRefusal)
{
    m_candidates[candidate].causes.emplace(host.text(), cause);
    if (isRefusal)
        m_candidates[candidate].refusedAt.emplace(host, now());
    else if (m_instances.at(host).turn == candidate) // It never comes back, and the leader does not wait for ever.
        m_instances.at(host).countsFrom.reset();
}

bool InstanceChecker::hasRefused(const ResourcePath &host, const QByteArray &version) const
{
    const auto versions = m_refusals.find(host);
    return versions != m_refusals.end() && versions->second.contains(version);
}

void InstanceChecker::starts(const ResourcePath &host, const QByteArray &version, int config)
{
    if (hasRefused(host, version))
        violated(config, "starts again on " + host.text() + " after its refusal there");
}

void InstanceChecker::stopped(const ResourcePath &host)
{
    m_instances.at(host) = {.healthyAt = m_instances.at(host).healthyAt, .stoppedAt = now()};
}

void InstanceChecker::lingers(const ResourcePath &host, int candidate, VirtualTime since)
{
    const VirtualTime perBatch = timeout + std::chrono::microseconds(CandidateRule::leaderMargin).count();
    if (now() > since + std::ssize(m_instances) * perBatch)
        violated(candidate, "still runs on " + host.text() + ", long after its rollback");
}

void InstanceChecker::committed(const SimulatedNode &node, const Commit &commit)
{
    for (const Change &change : commit.changes) {
        const Record &record = *change.after;
        if (!m_isHealthy || record.author != node.author() || record.pathKind() != ResourceKind::Host
            || record.isTombstone() || isMarkedExpired(record))
            continue;
        const Instance &instance = m_instances.at(record.path());
        if (now() > instance.healthyAt + newsTime / 2)
            m_cluster.writeChecker().violated(record.path().text() + " is made alive, although it is unhealthy");
    }
}

void InstanceChecker::moved(const RolloutMove &move)
{
    if (!move.to || move.toTurns)
        return;
    const Rollout &from = m_rollouts.rolloutIn(*move.from);
    const Rollout &to = *move.to;
    const int candidate = RolloutChecker::numberIn(from.candidate.text);
    if (from.state != RolloutState::Running)
        return;
    if (to.state == RolloutState::Running || to.state == RolloutState::Promoting)
        checkPassedStep(from, to, candidate);
    if (!m_isHealthy)
        return;
    if (to.failure && !to.failure->cause.isOfChange()) // No instance is the cause.
        checkCause(from, turnsIn(move.turns), *to.failure, candidate);
    for (size_t i = from.tolerated.size(); i < to.tolerated.size(); ++i)
        checkCause(from, turnsIn(move.turns), to.tolerated[i], candidate);
}

void InstanceChecker::checkPassedStep(const Rollout &from, const Rollout &to, int candidate)
{
    const SimulatedConfig &config = m_rollouts.config(candidate);
    Candidate &known = m_candidates[candidate];
    const QByteArray passes = "passes step " + QByteArray::number(from.step);
    const VirtualTime begun = std::exchange(known.passedAt, now());
    if (!config.hasMetWrongClock && (!known.bakedAt || (m_isHealthy && *known.bakedAt < begun + provenBake)))
        violated(candidate, passes + " without an instance that has baked");

    size_t failures = 0;
    for (const WatchedHost &host : m_isHealthy ? WatchedHost::allOf(from) : std::vector<WatchedHost>()) {
        const auto refusal = known.refusedAt.find(host.path);
        failures += refusal != known.refusedAt.end() && refusal->second + newsTime < now() && !host.isSkipped ? 1 : 0;
    }
    if (std::max(failures, to.tolerated.size()) > (from.step == 1 ? 0 : config.tolerate.of(m_instances.size())))
        violated(candidate, passes + " with more failures than it tolerates");
}

void InstanceChecker::checkCause(const Rollout &rollout, const RolloutTurns &turns, const RolloutHost &failure,
                                 int candidate)
{
    const QByteArray path = toByteArray(failure.path);
    const QByteArray cause = toByteArray(failure.cause.name());
    if (m_candidates[candidate].causes.contains({path, cause}))
        return;
    const SimulatedConfig &config = m_rollouts.config(candidate);
    bool hasSubstitute = false;
    for (const WatchedHost &host : WatchedHost::allOf(rollout)) {
        const Instance &instance = m_instances.at(host.path);
        // An instance without turns writes no report, so the leader has to guess.
        const bool wasStopped = instance.stoppedAt > 0 && instance.stoppedAt + 2 * timeout > now();
        if (!host.takesTurns && host.path.text() == path
            && (std::ranges::count(config.hits, host.path) > 0 || (!rollout.maxUnavailable && wasStopped)))
            return;
        const bool isAbsent = turns.isTrying(asStd(rollout.version()), size_t(rollout.step))
            && std::ranges::count(turns.absent, asStd(host.path.text())) > 0;
        hasSubstitute |= host.takesTurns && !host.isSkipped && !isAbsent && instance.healthySince
            && *instance.healthySince + newsTime < now() && std::ranges::count(config.hits, host.path) == 0;
    }
    if (cause == "silent" && rollout.maxUnavailable && !hasSubstitute)
        return;
    violated(candidate,
             (config.hits.empty() ? "is good, and fails because of " : "fails with a wrong cause: ") + path + ' '
                 + cause);
}

void InstanceChecker::violated(int candidate, const QByteArray &what)
{
    m_cluster.writeChecker().violated("the candidate " + QByteArray::number(candidate) + ' ' + what);
}

} // namespace nesoi::simulation
