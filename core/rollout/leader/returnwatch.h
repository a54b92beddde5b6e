// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/watchedhost.h"
#include "rollout/leader/batchgate.h"

#include <optional>
#include <string>
#include <vector>

namespace nesoi
{

/// Gives the hosts their turns to return from a candidate that was rolled back.
///
/// It waits for a host no longer than the rollout's timeout. Times are microseconds of a steady clock. Not thread-safe.
class ReturnWatch
{
public:
    ReturnWatch(const Rollout &rollout, qint64 now, BatchGate &gate);

    /// Returns whether the hosts need no more turns. application: its record or tombstone; may be null.
    [[nodiscard]] bool isOver(const RolloutTurns &turns, const RecordPointer &application) const;
    /// Reads the hosts again, and returns the next record if it is due. turns: the stored record.
    [[nodiscard]] std::optional<RolloutTurns> update(const Store &store, const IsHostAlive &isAlive,
                                                     const RolloutTurns &turns, qint64 now);
    /// Returns the hosts that the result of the last update() releases.
    [[nodiscard]] BatchGate::Hosts batchOf(const RolloutTurns &next) const;

private:
    struct Host : WatchedHost {
        bool isInStep = true; ///< Otherwise it is a repair.
        bool wasReached = false; ///< If it is missing, it may be restarting because of the rollout.
        bool isWaiting = false; ///< It keeps a candidate until its turn.
        bool isReturning = false; ///< It has been seen with a candidate after its turn.
        std::optional<qint64> downSince{};
        qint64 settlesAt = 0;
    };

    void addRepairs(const std::vector<std::string> &repairs);
    [[nodiscard]] std::vector<std::string> withLostSites(const std::vector<std::string> &known) const;
    void examine(Host &host, bool hasTurn, qint64 now) const;
    [[nodiscard]] bool isDown(const Host &host, qint64 now) const;

    ResourcePath m_application;
    QByteArray m_version;
    RecordVersion m_base;
    QByteArray m_baseVersion; ///< As in the attribute `using`. Later versions are candidates.
    qint64 m_timeout;
    InstanceShare m_maxUnavailable;
    BatchGate *m_gate;
    qint64 m_quietUntil; ///< A host may have got its turn just before the rollback, or return before it is read.
    size_t m_count = 0;
    std::vector<Host> m_hosts;
    std::vector<std::string> m_repairs;
    size_t m_readHosts = 0; ///< How many of them an update reads.
};

} // namespace nesoi
