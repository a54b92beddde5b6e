// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"
#include "leaderwork.h"
#include "rollout/leader/rolloutdriver.h"

#include <map>
#include <optional>
#include <vector>

namespace nesoi::simulation
{

/// A configuration of the application whose changes are rolled out. Its text contains only its number.
struct SimulatedConfig {
    /// What it does to an instance that it hits.
    enum class Flaw : quint8 {
        None,
        Verify, ///< The instance refuses it at once.
        Exit, ///< The program ends. The instance restarts it with the last good one, and refuses this one.
        Check, ///< The check fails. Later the instance does the same.
        Stall, ///< The check never succeeds. After the rollout's timeout, the instance does the same.
        Hang, ///< The check hangs, so the instance does nothing about it.
        Deaf, ///< The instance never gets it.
    };

    Flaw flaw = Flaw::None;
    std::vector<ResourcePath> hits{};
    /// What the client has asked for. Nothing: the rollout has no turns, as if a node of release 0.2.0 were a member.
    std::optional<InstanceShare> maxUnavailable = InstanceShare{25, true};
    InstanceShare tolerate{};
    int toleratedSites = 0;
    bool groupsSites = false; ///< All sites after the first one form one wave.
    bool isForced = false; ///< A client has asked to promote it, or has written it without a rollout.
    bool hasBadMetric = false; ///< Instances are healthy with it, but Prometheus shows that requests fail.
    bool hasMetWrongClock = false; ///< The times of heartbeats with it say nothing about how long it has run.
};

/// Checks the guarantees of rollouts (docs/internals/rollouts.md) against all that nodes store.
class RolloutChecker
{
public:
    /// isHealthy: the run has no faults.
    RolloutChecker(Cluster &cluster, bool isHealthy);

    [[nodiscard]] static ResourcePath application();
    [[nodiscard]] static int numberIn(QByteArrayView applicationText);
    [[nodiscard]] static Document documentOf(int number);
    [[nodiscard]] int add(const SimulatedConfig &config); ///< Returns its number.
    [[nodiscard]] int size() const { return int(m_trials.size()); } ///< The number of the next configuration.
    [[nodiscard]] SimulatedConfig &config(int number) { return m_trials.at(size_t(number)).config; }
    /// Parses each record only once. The record must be a live rollout.
    [[nodiscard]] const Rollout &rolloutIn(const Record &record);

    void committed(const SimulatedNode &node, const Commit &commit);
    void moved(const SimulatedNode &leader, const RolloutMove &move);
    void aborted(const Record &record, DecidedBy decidedBy); ///< A client has got a response.

    /// Returns what is still to be done. Only valid if all nodes have the same records.
    [[nodiscard]] std::optional<QByteArray> trouble();
    [[nodiscard]] qsizetype count(RolloutState state) const; ///< Of the rollouts, by their last state.

private:
    struct Stop {
        bool isAbortConfirmed = false;
        std::map<int, VirtualTime> storedAt{}; ///< When each node has stored a take-back or an abort.
    };
    struct Trial {
        SimulatedConfig config;
        std::optional<RolloutState> state{}; ///< The latest one on any node.
        bool hasReachedPromoting = false;
        std::map<int, VirtualTime> changedAt{}; ///< When each node has stored its last record.
        std::map<qint64, Stop> stops{}; ///< By Rollout::startedAt, because a client may propose a candidate again.
    };

    [[nodiscard]] Trial &trialOf(const Rollout &rollout);
    void stored(const SimulatedNode &node, const Change &change);
    void checkReach(const Rollout &rollout, const SimulatedConfig &config);
    void checkPromotion(const SimulatedNode &leader, const Rollout &rollout);
    void violated(const Rollout &rollout, const QByteArray &what);

    Cluster &m_cluster;
    const bool m_isHealthy;
    std::vector<Trial> m_trials; ///< By the number of the configuration.
    std::map<RecordVersion, Rollout> m_parsed;
    NetworkReach m_reach{m_cluster};
};

} // namespace nesoi::simulation
