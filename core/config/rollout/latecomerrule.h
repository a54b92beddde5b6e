// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/rollout/rolloutstate.h"
#include "config/values/value.h"

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>

namespace nesoi
{

/// The place of a host among the latecomers of its service and site, as any node sees it (docs/internals/sites.md).
struct LatePlace {
    std::string version{}; ///< Of the application
    std::chrono::milliseconds timeout{}; ///< Of its rollout
    std::chrono::milliseconds bake{}; ///< How long a latecomer must be healthy before the next one follows
    std::optional<std::size_t> batchesAhead{}; ///< Nothing unless the host is alive, and says that it is late.
    bool isPaused = false; ///< Another rollout gives turns.
    std::string refusedBy{}; ///< The path of a host of the same service and site; may be empty

    [[nodiscard]] static LatePlace parse(const ConfigValue &object);
    [[nodiscard]] std::string print() const;
    /// Returns how long a batch can take to start, to fail at the end of its bake, and to start again.
    [[nodiscard]] std::chrono::milliseconds patience() const { return 2 * timeout + bake + std::chrono::seconds(5); }
};

/// Decides when a running instance tries a version whose rollout with waves it has missed. It needs no leader, and has
/// no I/O and no clock.
class LatecomerRule
{
public:
    using Time = std::chrono::steady_clock::time_point;

    /// A host waits at least this long, so that the others know of it, and it knows of those that have just begun.
    static constexpr std::chrono::seconds gatheringTime{5};
    static constexpr std::chrono::seconds maxPause{3}; ///< Between two calls of observe()

    /// A node has sent the place for the version.
    void observe(const LatePlace &place, bool isHealthy, Time now);
    /// The instance has its turn for another application. Returns true if this trial begins, too.
    [[nodiscard]] bool shareTurn();
    /// Call it at each health check during the trial. Returns true if the version has passed.
    [[nodiscard]] bool processCheck(bool isHealthyWithVersion, Time now);

    [[nodiscard]] LateState state() const { return m_state; }
    [[nodiscard]] const LatePlace &place() const { return m_place; }
    /// Returns the time until the next observe().
    [[nodiscard]] std::chrono::seconds pause() const;

private:
    LateState m_state = LateState::Waiting;
    LatePlace m_place;
    std::optional<Time> m_queuedAt; ///< The last observe(), if the host was in the queue then
    Time m_queuedSince;
    Time m_placeSince;
    std::optional<Time> m_healthySince;
};

} // namespace nesoi
