// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rolloutchecker.h"

#include <map>
#include <optional>
#include <set>

namespace nesoi::simulation
{

[[nodiscard]] inline char siteOf(const ResourcePath &host)
{
    return host.name().front();
}

[[nodiscard]] inline bool areNeighbours(const ResourcePath &one, const ResourcePath &other)
{
    return one != other && one.collection() == other.collection() && siteOf(one) == siteOf(other);
}

/// Compares waves, lost sites and latecomers with what really happens in the sites (docs/internals/sites.md).
///
/// In each service and site, one instance may be unavailable. Configurations are the numbers of RolloutChecker::add().
class SiteChecker
{
public:
    static constexpr VirtualTime catchUpTime = 10 * second; ///< After a cut, the nodes agree again by then.

    /// isHealthy: the run has no faults besides the cuts of sites.
    SiteChecker(Cluster &cluster, RolloutChecker &rollouts, bool isHealthy);

    void cut(char site, VirtualTime until);
    /// A client does something that changes all instances together.
    void liftLimit();

    /// Call it at each heartbeat. refused: the stored configuration, if the instance has refused it.
    void beats(const ResourcePath &host, int config, std::optional<int> refused);
    /// isPlanned: the program was healthy. candidate: the one that it takes, or returns from.
    void restarts(const ResourcePath &host, VirtualTime readyAt, bool isPlanned, int candidate,
                  const QByteArray &purpose);
    void stopped(const ResourcePath &host);
    void waits(const ResourcePath &host, const Record &application);
    void triesLate(const ResourcePath &host, int config);

    void moved(const RolloutMove &move);

private:
    struct Instance {
        int config = 0; ///< Of its last heartbeat.
        int configAtCut = 0;
        VirtualTime beatAt = 0;
        VirtualTime beatsSince = 0;
        VirtualTime startedAt = 0;
        VirtualTime downUntil = 0;
        int downFor = 0; ///< A candidate.
        bool isOnItsOwn = false; ///< It is cut off, or returns without a seat, so no later rollout can hold it.
        VirtualTime stoppedAt = -minute;
        std::optional<int> refused{};
    };

    void checkBlame(const Rollout &rollout, const RolloutHost &failure, int candidate);
    void checkLoss(const RolloutHost &entry, VirtualTime since);
    void violated(const QByteArray &what) { m_cluster.writeChecker().violated(what); }
    [[nodiscard]] VirtualTime now() const { return m_cluster.timeline().now(); }

    Cluster &m_cluster;
    RolloutChecker &m_rollouts;
    const bool m_isHealthy;
    VirtualTime m_liftedUntil = 0;
    VirtualTime m_begunAt = 0; ///< The first turn of a rollout does not wait for restarts that have begun.
    VirtualTime m_returningAt = -minute; ///< The last turn of a rollback.
    VirtualTime m_movedAt = 0; ///< The end of the last step.
    RolloutSteps m_steps; ///< Of the last move.
    std::map<ResourcePath, Instance> m_instances;
    std::map<char, VirtualTime> m_cutUntil; ///< By the site.
    /// The rollouts in which a leader has passed over absent hosts. The next leader may find these back.
    std::set<QByteArray> m_passedOver;
};

} // namespace nesoi::simulation
