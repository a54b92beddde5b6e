// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/instances/instancestate.h"
#include "common/api/turns/turnplace.h"

#include <chrono>
#include <cstddef>
#include <optional>

namespace nesoi::client
{

enum class TurnReason : std::uint8_t {
    None,
    Waves, ///< The instance has missed a rollout with waves.
    Budget, ///< Its service has a restart budget.
    Retrial, ///< It has fallen back from a version that had been healthy.
};

/// Decides when a running instance tries the stored version. It needs no leader, and has no I/O and no clock.
class TurnRule
{
public:
    using Time = std::chrono::steady_clock::time_point;

    static constexpr std::chrono::seconds maxPause{3}; ///< Between two calls of observe()

    /// ownBake: how long the instance must be healthy as a canary, if the node asks for less.
    explicit TurnRule(TurnReason reason = TurnReason::Waves, Time::duration ownBake = {});

    /// A node has sent the place for the version. isFree: a restart would cost nothing, so it needs no place.
    /// awaitsOthers: versions of other applications wait too, and should share this turn.
    void observe(const TurnPlace &place, bool isFree, Time now, bool awaitsOthers = false);
    /// A newer version replaces the one that waits. The instance keeps its place in the queue.
    void continueWithNext();
    /// The instance has its turn for another application. Returns true if this trial begins, too.
    /// hasJustBegun: that turn has.
    [[nodiscard]] bool shareTurn(bool hasJustBegun);
    /// The program fails, so a restart takes nothing from the budget. Returns true if the trial begins.
    [[nodiscard]] bool skipQueue(bool evenIfHeld = false);
    /// Returns true if the trial begins because no node has given a place for too long. lot: stands in for
    /// TurnPlace::batchesAhead if that is unknown.
    [[nodiscard]] bool losePatience(std::size_t lot, Time now);
    /// Call it at each health check during the trial. Returns true if the version has been healthy for long enough.
    [[nodiscard]] bool processCheck(bool isHealthyWithVersion, Time now);
    void pass() { m_hasPassed = true; }

    [[nodiscard]] TurnReason reason() const { return m_reason; }
    [[nodiscard]] bool hasPassed() const { return m_hasPassed; }
    [[nodiscard]] LateState state() const { return m_state; }
    [[nodiscard]] const TurnPlace &place() const { return m_place; }
    /// Returns the time until the next observe().
    [[nodiscard]] std::chrono::seconds pause() const;

private:
    TurnReason m_reason;
    Time::duration m_ownBake;
    LateState m_state = LateState::Waiting;
    TurnPlace m_place;
    std::optional<Time> m_queuedAt; ///< The last observe(), if the host was in the queue then
    Time m_gatheredAt; ///< From then on, all nodes know that it is admitted.
    Time m_placeSince;
    std::optional<Time> m_placedAt; ///< When a node has last given it a reason to wait
    std::optional<Time> m_healthySince;
    bool m_hasPassed = false;
};

} // namespace nesoi::client
