// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rolloutchecker.h"

#include <QByteArrayList>

#include <map>
#include <vector>

namespace nesoi::simulation
{

/// A Prometheus whose responses may be late, lost, empty or wrongly bad. It also checks that no step passes without a
/// good one.
class SimulatedPrometheus
{
public:
    /// The `metric` of a policy.
    static constexpr char metric[] = R"({"query": "{{candidates}} {{others}} {{elapsed}}", "limit": 0.01})";

    SimulatedPrometheus(Cluster &cluster, RolloutChecker &rollouts);

    /// Call it several times a second for each instance that runs. candidate: nothing if it uses the application.
    void scrape(const ResourcePath &host, std::optional<int> candidate);
    /// The AskMetric of a node.
    void ask(const SimulatedNode &node, const QByteArray &query, const std::function<void(MetricReading)> &done);
    void heal() { m_isHealed = true; } ///< From now on, each response is prompt and true.

    void committed(const SimulatedNode &node, const Commit &commit);
    void moved(const SimulatedNode &leader, const RolloutMove &move);

private:
    struct Series {
        VirtualTime scrapedAt = -minute;
        std::optional<VirtualTime> badAt{};
        std::map<int, VirtualTime> firstRunAt{}; ///< By the candidate.
    };
    struct Query {
        VirtualTime askedAt = 0;
        QByteArrayList hosts{}; ///< Their names.
    };
    /// What a node has had since it has stored its last record of a rollout.
    struct Step {
        VirtualTime begunAt = 0;
        std::vector<Query> good{};
    };

    [[nodiscard]] bool fails(double chance) { return !m_isHealed && m_random.chance(chance); }
    [[nodiscard]] MetricReading evaluate(const QByteArrayList &hosts, VirtualTime since);
    [[nodiscard]] bool provesStep(const Query &query, const Rollout &next, int step);
    [[nodiscard]] VirtualTime now() const { return m_cluster.timeline().now(); }

    Cluster &m_cluster;
    RolloutChecker &m_rollouts;
    Random m_random;
    std::map<QByteArray, Series> m_series; ///< By the name of the host.
    std::map<int, Step> m_steps; ///< By the number of the node.
    std::map<int, MetricReading> m_cache; ///< Mutant::CachedReading: by the same.
    bool m_isHealed = false;
};

} // namespace nesoi::simulation
