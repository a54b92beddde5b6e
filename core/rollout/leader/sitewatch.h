// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/watchedhost.h"

#include <limits>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace nesoi
{

/// Tells a lost link to a site from a change that has killed its instances, during one step (docs/internals/sites.md).
///
/// Times are microseconds of a steady clock. Not thread-safe.
class SiteWatch
{
public:
    static constexpr qint64 never = std::numeric_limits<qint64>::min();

    enum class State : quint8 {
        Alive, ///< At least one of its hosts is.
        Lost,
        Down, ///< None of its hosts is alive, and the change may be the cause.
        LeftOut, ///< It has been lost for too long, and the rollout continues without it.
    };

    /// What one reading says about the hosts of a site. Its times are those of the cluster.
    struct Tally {
        bool takesPart = false;
        bool isAlive = false;
        bool isRestarting = false; ///< A host is deleted on its way to the candidate.
        bool isOverdue = false; ///< Such a host has not even reported a failure in time.
        qint64 lastSign = 0;
        qint64 lastExpiry = never;
        qint64 lastExpiryWithout = never; ///< Of the hosts that have not reported the candidate.
        qint64 longestTtl = 0;
    };

    struct Site {
        size_t wave = 0;
        State state = State::Alive;
        qint64 heardAt = never; ///< When the last heartbeat of any host has arrived.
        qint64 lastSign = 0; ///< The time of the newest heartbeat, by the cluster's clock.
        qint64 lostAt = never; ///< When it was last found to be lost.
        qint64 awaitedFor = 0; ///< The sum in this step, so that a flapping link cannot hold it forever.
        std::string firstHost{};
        Tally tally{};
    };

    struct Verdict {
        std::vector<std::string> awaited{}; ///< RolloutTurns::lost
        std::optional<RolloutHost> failure{};
    };

    explicit SiteWatch(const Rollout &rollout);
    Q_DISABLE_COPY_MOVE(SiteWatch)

    /// Returns null for the empty label.
    [[nodiscard]] Site *find(const std::string &label);
    /// Call it for each host in the steps before update().
    void count(Site &site, const WatchedHost &host, qint64 now) const;
    /// wave: the current one.
    [[nodiscard]] Verdict update(const Store &store, const IsHostAlive &isAlive, size_t wave, qint64 now);
    /// Returns the failure of a rollout that has no host left, if it has left out a site.
    [[nodiscard]] std::optional<RolloutHost> failureWithoutHosts() const;

private:
    void findNewcomers(const Store &store, const IsHostAlive &isAlive);
    [[nodiscard]] static State judge(const Site &site, size_t wave, qint64 now);
    [[nodiscard]] RolloutHost lossOf(const std::string &label) const;

    ResourcePath m_application;
    QByteArray m_version;
    WaveLabels m_labels;
    qint64 m_timeout;
    size_t m_tolerance;
    size_t m_leftOut = 0;
    std::optional<qint64> m_updatedAt;
    qint64 m_searchAt = never; ///< The earliest time for findNewcomers().
    std::map<std::string, Site> m_sites;
    std::vector<WatchedHost> m_bystanders; ///< The hosts of the sites that are in no step.
};

} // namespace nesoi
