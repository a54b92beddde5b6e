// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "simulatedprometheus.h"

#include "instancechecker.h"

#include <algorithm>

namespace nesoi::simulation
{

namespace
{

constexpr double goodMetricValue = 0.01; // The limit itself.
constexpr double badMetricValue = 0.49;

} // namespace

SimulatedPrometheus::SimulatedPrometheus(Cluster &cluster, RolloutChecker &rollouts)
    : m_cluster(cluster)
    , m_rollouts(rollouts)
    , m_random(cluster.random().split())
{
}

void SimulatedPrometheus::scrape(const ResourcePath &host, std::optional<int> candidate)
{
    Series &series = m_series[host.name().toByteArray()];
    series.scrapedAt = now();
    if (!candidate)
        return;
    series.firstRunAt.emplace(*candidate, now());
    if (m_rollouts.config(*candidate).hasBadMetric)
        series.badAt = now();
}

MetricReading SimulatedPrometheus::evaluate(const QByteArrayList &hosts, VirtualTime since)
{
    const auto hasSamples = [&](const QByteArray &host) { return m_series[host].scrapedAt >= since; };
    const auto isBad = [&](const QByteArray &host) { return m_series[host].badAt >= since; };
    if (fails(0.1) || std::ranges::none_of(hosts, hasSamples))
        return {.problem = "The result is empty.", .isHopeless = fails(0.1)};
    return {.value = fails(0.1) || std::ranges::any_of(hosts, isBad) ? badMetricValue : goodMetricValue};
}

void SimulatedPrometheus::ask(const SimulatedNode &node, const QByteArray &query,
                              const std::function<void(MetricReading)> &done)
{
    const Mutant mutant = m_cluster.world().mutant;
    if (mutant == Mutant::CachedReading && m_cache[node.number()].value == goodMetricValue && m_random.chance(0.8)) {
        done(m_cache[node.number()]);
        return;
    }
    if (fails(0.01))
        return;
    const QByteArrayList words = query.split(' ');
    const Query asked{.askedAt = now(), .hosts = words.at(mutant == Mutant::MeasureOthers ? 1 : 0).split('|')};
    const MetricReading reading = evaluate(asked.hosts, now() - words.at(2).chopped(2).toLongLong() * millisecond);
    const auto respond = [=, this, number = node.number()] {
        m_cluster.trace().add(number, [&] {
            return "gets a response to " + query + ": "
                + (reading.value ? QByteArray::number(*reading.value) : reading.problem);
        });
        if (reading.value == goodMetricValue)
            m_steps[number].good.push_back(asked);
        m_cache[number] = reading;
        done(mutant == Mutant::MissingAsZero ? MetricReading{.value = reading.value.value_or(0)} : reading);
    };
    const VirtualTime maxDelay = fails(0.1) ? 10 * second : 200 * millisecond;
    m_cluster.timeline().after(m_random.between(millisecond, maxDelay), node.whileAlive(respond));
}

void SimulatedPrometheus::committed(const SimulatedNode &node, const Commit &commit)
{
    for (const Change &change : commit.changes) {
        if (change.isVisible() && change.after->pathKind() == ResourceKind::Rollout)
            m_steps[node.number()] = {.begunAt = now()};
    }
}

void SimulatedPrometheus::moved(const SimulatedNode &leader, const RolloutMove &move)
{
    const Rollout &from = m_rollouts.rolloutIn(*move.from);
    if (!move.to || move.toTurns || from.state != RolloutState::Running || move.to->hasEnded())
        return;
    const int candidate = RolloutChecker::numberIn(from.candidate.text);
    const QByteArray passes
        = "the candidate " + QByteArray::number(candidate) + " passes step " + QByteArray::number(from.step);
    if (m_rollouts.config(candidate).hasBadMetric)
        m_cluster.writeChecker().violated(passes + " with a bad metric");
    const Step &step = m_steps[leader.number()];
    const auto counts = [&](const Query &query) {
        return query.askedAt >= step.begunAt + InstanceChecker::bake && provesStep(query, *move.to, from.step);
    };
    if (std::ranges::none_of(step.good, counts))
        m_cluster.writeChecker().violated(passes + " without a good reading after its bake");
}

/// Returns whether a query has named all hosts that have passed the steps up to this one, after each had baked.
bool SimulatedPrometheus::provesStep(const Query &query, const Rollout &next, int step)
{
    const int candidate = RolloutChecker::numberIn(next.candidate.text);
    return std::ranges::all_of(WatchedHost::allOf(next), [&](const WatchedHost &host) {
        if (host.step > step || host.isSkipped
            || std::ranges::count(next.tolerated, asStd(host.path.text()), &RolloutHost::path) > 0)
            return true;
        const QByteArray name = host.path.name().toByteArray();
        const std::map<int, VirtualTime> &runs = m_series[name].firstRunAt;
        return query.hosts.contains(name) && runs.contains(candidate)
            && query.askedAt >= runs.at(candidate) + InstanceChecker::bake;
    });
}

} // namespace nesoi::simulation
