// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rolloutchecker.h"

#include <map>
#include <optional>
#include <set>
#include <utility>

namespace nesoi::simulation
{

/// Compares the decisions of leaders with what really happens to the instances (docs/internals/rollouts.md).
///
/// Candidates are the numbers of RolloutChecker::add(). Most guarantees hold only if records arrive in time.
class InstanceChecker
{
public:
    static constexpr VirtualTime bake = 2 * second; ///< Of all rollouts.
    static constexpr VirtualTime timeout = 6 * second; ///< The same.

    /// isHealthy: the run has no faults.
    InstanceChecker(Cluster &cluster, RolloutChecker &rollouts, bool isHealthy);

    /// Checks the limit of unavailable instances although the run has faults.
    void promiseLimit() { m_isLimitPromised = true; }
    /// A client does something that changes all instances together.
    void liftLimit() { m_firstLimited = m_rollouts.size(); }

    void add(const ResourcePath &host) { m_instances[host] = {}; }
    /// Call it at each successful health check.
    void healthy(const ResourcePath &host, std::optional<int> candidate);
    void unhealthy(const ResourcePath &host) { m_instances.at(host).healthySince.reset(); }
    /// A healthy instance restarts its program to take this candidate, or to return from it.
    void takesTurn(const ResourcePath &host, int candidate, const char *purpose);
    /// An instance restarts its program because the candidate has failed there.
    void recovers(const ResourcePath &host, int candidate);
    /// The leader may name this cause. isRefusal: the instance knows of the failure.
    void failed(const ResourcePath &host, int candidate, const QByteArray &cause, bool isRefusal);
    /// An instance has seen its program fail with this version. Earlier versions never fail, so it is not restored.
    void refuses(const ResourcePath &host, const QByteArray &version) { m_refusals[host].insert(version); }
    void mayForgetRefusals(const ResourcePath &host) { m_refusals.erase(host); }
    [[nodiscard]] bool hasRefused(const ResourcePath &host, const QByteArray &version) const;
    void starts(const ResourcePath &host, const QByteArray &version, int config);
    void stopped(const ResourcePath &host);
    /// An instance still runs a candidate. since: when it last received news of the rollback.
    void lingers(const ResourcePath &host, int candidate, VirtualTime since);

    void committed(const SimulatedNode &node, const Commit &commit);
    void moved(const RolloutMove &move);

private:
    struct Instance {
        std::optional<VirtualTime> healthySince{};
        VirtualTime healthyAt = 0;
        VirtualTime stoppedAt = 0;
        std::optional<int> turn{}; ///< The candidate for which it has last taken a turn.
        std::optional<VirtualTime> countsFrom{}; ///< From when it counts as unavailable because of that turn.
    };
    struct Candidate {
        std::set<std::pair<QByteArray, QByteArray>> causes{}; ///< With the paths of their hosts.
        std::map<ResourcePath, VirtualTime> refusedAt{};
        std::optional<VirtualTime> bakedAt{}; ///< When an instance had last been healthy with it for a whole bake.
        VirtualTime passedAt = 0; ///< Of the last step.
    };

    void checkPassedStep(const Rollout &from, const Rollout &to, int candidate);
    void checkCause(const Rollout &rollout, const RolloutTurns &turns, const RolloutHost &failure, int candidate);
    void violated(int candidate, const QByteArray &what);
    [[nodiscard]] VirtualTime now() const { return m_cluster.timeline().now(); }

    Cluster &m_cluster;
    RolloutChecker &m_rollouts;
    const bool m_isHealthy;
    bool m_isLimitPromised;
    int m_firstLimited = 0;
    std::map<ResourcePath, Instance> m_instances;
    std::map<int, Candidate> m_candidates;
    std::map<ResourcePath, std::set<QByteArray>> m_refusals; ///< The versions, by their hosts.
};

} // namespace nesoi::simulation
