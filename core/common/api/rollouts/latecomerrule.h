// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/instances/instancestate.h"
#include "common/api/rollouts/rolloutstate.h"
#include "common/values/value.h"

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>

namespace nesoi
{

/// What the other instances of its service and site mean for one with a DoubtState.
enum class DoubtAdvice : std::uint8_t {
    Unheard, ///< The node does not know of its doubt yet.
    Wait, ///< Another one compares.
    Compare,
    Alone, ///< There is no other one.
    Follow, ///< Another one serves with the earlier version.
    Keep, ///< Another one has failed with that, too.
};
inline constexpr std::array<std::string_view, 6> doubtAdviceNames{"unheard", "wait",   "compare",
                                                                  "alone",   "follow", "keep"};

/// The place of a host in a queue for the stored version, as any node sees it (docs/internals/turns.md).
struct LatePlace {
    std::string version{}; ///< Of the application
    std::chrono::milliseconds timeout{}; ///< Of its rollout
    std::chrono::milliseconds bake{}; ///< How long a latecomer must be healthy before the next one follows
    std::optional<std::size_t> batchesAhead{}; ///< Nothing unless the host is alive, and says that it is late.
    bool isPaused = false; ///< Another rollout gives turns.
    std::string refusedBy{}; ///< The path of a host of the same service and site; may be empty

    // Only in the queue of a service:
    bool isUntried = false; ///< The version needs a canary.
    bool awaitsCanary = false; ///< That is another host.
    bool isHeld = false;
    bool isServiceDown = false;
    std::string startVersion{}; ///< What an instance should start with, unless that is the stored version
    std::optional<DoubtAdvice> advice{}; ///< Compat(0.4.0): Its nodes give none.

    [[nodiscard]] static LatePlace parse(const ConfigValue &object);
    [[nodiscard]] std::string print() const;
    /// Returns how long a batch can take to start, to fail at the end of its bake, and to start again.
    [[nodiscard]] std::chrono::milliseconds patience() const { return 2 * timeout + bake + std::chrono::seconds(5); }
};

enum class TurnReason : std::uint8_t {
    None,
    Waves, ///< The instance has missed a rollout with waves.
    Budget, ///< Its service has a restart budget.
    Retrial, ///< It has fallen back from a version that had been healthy.
};

/// Decides when a running instance tries the stored version. It needs no leader, and has no I/O and no clock.
class LatecomerRule
{
public:
    using Time = std::chrono::steady_clock::time_point;

    /// A host waits at least this long, so that the others know of it, and it knows of those that have just begun.
    static constexpr std::chrono::seconds gatheringTime{5};
    static constexpr std::chrono::seconds maxPause{3}; ///< Between two calls of observe()

    static constexpr std::chrono::seconds canaryBake{10};

    /// ownBake: how long the instance must be healthy as a canary, if the node asks for less.
    explicit LatecomerRule(TurnReason reason = TurnReason::Waves, Time::duration ownBake = {});

    /// A node has sent the place for the version.
    void observe(const LatePlace &place, bool isHealthy, Time now);
    /// The instance has its turn for another application. Returns true if this trial begins, too.
    /// hasJustBegun: that turn has.
    [[nodiscard]] bool shareTurn(bool hasJustBegun);
    /// The program fails, so a restart takes nothing from the budget. Returns true if the trial begins.
    /// cannotStart: then even a version that is held back is worth a trial.
    [[nodiscard]] bool skipQueue(bool cannotStart = false);
    /// Returns true if the trial begins because no node has given a place for too long. lot: stands in for
    /// LatePlace::batchesAhead if that is unknown.
    [[nodiscard]] bool losePatience(std::size_t lot, Time now);
    /// Call it at each health check during the trial. Returns true if the version has passed.
    [[nodiscard]] bool processCheck(bool isHealthyWithVersion, Time now);

    [[nodiscard]] TurnReason reason() const { return m_reason; }
    [[nodiscard]] bool hasPassed() const { return m_hasPassed; }
    [[nodiscard]] LateState state() const { return m_state; }
    [[nodiscard]] const LatePlace &place() const { return m_place; }
    /// Returns the time until the next observe().
    [[nodiscard]] std::chrono::seconds pause() const;

private:
    TurnReason m_reason;
    Time::duration m_ownBake;
    LateState m_state = LateState::Waiting;
    LatePlace m_place;
    std::optional<Time> m_queuedAt; ///< The last observe(), if the host was in the queue then
    Time m_queuedSince;
    Time m_placeSince;
    std::optional<Time> m_placedAt; ///< When a node has last given it a reason to wait
    std::optional<Time> m_healthySince;
    bool m_hasPassed = false;
};

} // namespace nesoi
