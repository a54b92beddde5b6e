// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/instances.h"
#include "rollout/leader/batchgate.h"

#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace nesoi
{

/// Finds the failing instances that get the candidate without a turn, because it may be their repair
/// (docs/internals/rollouts.md#repairs). It looks only at services with a restart budget, and lasts for one step.
///
/// Times are the cluster's, in microseconds since 1970. Not thread-safe.
class RepairWatch
{
public:
    explicit RepairWatch(const Rollout &rollout);

    /// Returns the hosts to add to RolloutTurns::repairs. turns: StepWatch::turns().
    [[nodiscard]] std::vector<std::string> update(const Store &store, const IsHostAlive &isAlive,
                                                  const RolloutTurns &turns, qint64 now);
    /// Returns a service of the batch that cannot spare an instance until its repairs have a result.
    [[nodiscard]] std::optional<ResourcePath> serviceToSpare(const BatchGate::Hosts &batch) const;

private:
    struct FailingHost {
        ResourcePath path;
        qint64 since = 0;
        bool isMaster = false;
    };
    struct Service {
        size_t serving = 0;
        size_t down = 0;
        size_t repairs = 0;
        bool isRepairing = false; ///< A repair has no result yet.
        std::optional<qint64> repairedAt{}; ///< Since when the first repair serves with the candidate
        std::vector<FailingHost> failing{}; ///< Those that could try the candidate
    };

    void follow(const RolloutTurns &turns, qint64 now);
    [[nodiscard]] Service read(const Store &store, const IsHostAlive &isAlive, const ResourcePath &path,
                               const RolloutTurns &turns, qint64 now) const;
    void countRepair(const Instance &instance, qint64 listedAt, qint64 now, Service &service) const;
    [[nodiscard]] bool canTry(const Store &store, const Instance &instance) const;
    void choose(const Service &service);

    ResourcePath m_application;
    qint64 m_version;
    qint64 m_timeout;
    WaveLabels m_siteLabels;
    std::set<std::string> m_reachedSites; ///< Has the empty label if the step includes the hosts without a site.
    std::set<ResourcePath> m_services;
    std::vector<std::pair<ResourcePath, size_t>> m_seats; ///< The index of each host in the steps, ordered by path
    std::set<ResourcePath> m_dead; ///< Those that the rollout has skipped for this cause

    std::map<std::string, qint64, std::less<>> m_listedAt; ///< When each repair was first seen in the turns
    qint64 m_readAt = 0;
    std::vector<std::string> m_chosen;
    std::set<ResourcePath> m_spared;
};

} // namespace nesoi
