// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/expiryhorizon.h"
#include "gossip/membership.h"

#include <optional>

namespace nesoi
{

/// Decides up to when hosts may expire, so that the network is never the reason (docs/internals/failure-detection.md).
/// A *hold* lasts from a cut until the node has caught up with the majority. The caller decides which members make the
/// majority, and calls either noteCutOff() or noteMajority() in each tick.
///
/// Threads: one.
///
/// Always true, unless Settings::holdMs is 0:
///  1. No host expires before the first tick.
///  2. During a hold, the horizon stands at the last time at which the node is known to have been part of a majority.
///  3. A hold ends at most Settings::holdMs after the cut was detected. The next one needs a majority in between.
class CutOffHold
{
public:
    static constexpr int detectionIntervals = 20; ///< A node that is cut off knows it after this time.

    struct Settings {
        int intervalMs = 500;
        qint64 holdMs = 600'000; ///< GossipSettings::holdMs.
    };
    /// What a node knows in a tick without a majority.
    struct Facts {
        MonotonicMs heardAt = -1; ///< Enough members for a majority have sent a datagram since this time; -1: never.
        qint64 clusterTimeUs = 0;
        quint64 heartbeat = 0; ///< The node's own heartbeat.
        bool isReady = false;
    };

    explicit CutOffHold(const Settings &settings);

    /// Continues after a restart. Call it before the first tick. expiredUntilUs: Roster::expiredUntil().
    void restore(qint64 expiredUntilUs, MonotonicMs now);

    /// Records a tick in which the node sees no majority.
    void noteCutOff(const Facts &facts, MonotonicMs now);
    /// Records a tick in which the node sees a majority. isAlone: the node is a majority by itself.
    void noteMajority(const Membership &members, bool isAlone, MonotonicMs now);
    /// Records a finished comparison. heartbeatThen: the node's own heartbeat at its beginning.
    void noteCompared(const KnownMember &peer, quint64 heartbeatThen);

    /// Returns up to when hosts may expire. heardAt: as in Facts. isAlone: as for noteMajority().
    [[nodiscard]] ExpiryHorizon horizon(MonotonicMs heardAt, bool isAlone, MonotonicMs now) const;
    /// Returns Roster::heldSince.
    [[nodiscard]] qint64 heldSince(MonotonicMs now) const;

private:
    struct Hold {
        MonotonicMs since = 0;
        MonotonicMs horizon = 0;
        qint64 horizonClusterUs = 0; ///< Roster::heldSince.
        MonotonicMs lastCutOff = 0; ///< The last tick without a majority.
        quint64 heartbeat = 0; ///< Own heartbeat at that tick.
        bool hasCompared = false; ///< With a member that has come back since then.
        bool hasServed = false; ///< It is more than the usual search for members after a start.
    };

    void noteTick(MonotonicMs now);
    [[nodiscard]] MonotonicMs connectedUntil(MonotonicMs heardAt) const;
    [[nodiscard]] bool isHolding(MonotonicMs now) const;
    [[nodiscard]] bool hasCaughtUp(const Membership &members, MonotonicMs now) const;

    Settings m_settings;
    std::optional<MonotonicMs> m_firstTick;
    std::optional<MonotonicMs> m_noCutUntil; ///< No cut before this time is undetected. At first the start.
    qint64 m_expiredUntilAtStart = 0; ///< Roster::expiredUntil().
    std::optional<Hold> m_hold; ///< It stays after its time is over, until the node sees a majority.
};

} // namespace nesoi
