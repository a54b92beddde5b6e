// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rollout/hostreport.h"
#include "rollout/rollout.h"
#include "store/store.h"

#include <optional>
#include <vector>

namespace nesoi
{

/// Watches the hosts that try a candidate, and finds out whether the current step succeeds or fails.
///
/// Times are microseconds of a steady clock. Not thread-safe.
class StepWatch
{
public:
    /// A host may have expired only because the last leader has failed. So an expiry counts after this time, or after
    /// the host's ttl if that is longer.
    static constexpr qint64 expiryGrace = 5'000'000;
    static constexpr int maxRestarts = 3; ///< Of one host in one step, after it had the candidate.

    struct Verdict {
        bool hasSucceeded = false;
        std::optional<RolloutHost> failure{};
    };

    /// watchedSince: since when this node has watched the rollout without a break.
    StepWatch(const Rollout &rollout, qint64 watchedSince, qint64 now);

    /// Reads the hosts again. Call it several times a second.
    [[nodiscard]] Verdict update(const Store &store, const IsHostAlive &isAlive, qint64 now);

private:
    struct Host {
        ResourcePath path;
        std::optional<qint64> missingSince; ///< Nothing while it is alive with the candidate.
        RecordPointer record{}; ///< Null while it is not registered.
        std::optional<HostReport> report{};
        std::optional<qint64> ttl{};
        int restarts = 0;
        QByteArray trialId{}; ///< The last one since the last restart that was counted.
        qint64 bakedAt = 0; ///< The end of the bake, by the times of its records.
        qint64 heardAt = 0; ///< When its record has arrived.
    };

    void read(Host &host, const RecordPointer &record, qint64 now);
    [[nodiscard]] std::optional<RolloutHost> failureOf(const Host &host, bool isAlive, qint64 now) const;
    [[nodiscard]] static bool hasOutlivedBake(const Host &host, qint64 bakeEnd);

    ResourcePath m_application;
    QByteArray m_version;
    qint64 m_bake;
    qint64 m_timeout;
    qint64 m_watchedSince;
    std::vector<Host> m_hosts;
    std::optional<qint64> m_bakingSince; ///< Since when all hosts have been alive with the candidate.
};

} // namespace nesoi
