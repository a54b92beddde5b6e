// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace nesoi
{

/// Decides for --fallback to which version of an application a failing program returns. It has no I/O and no clock.
///
/// A new version is on probation for the given time, and beyond that until the program is healthy. The time begins
/// again when the program is restarted. With a time of 0, the rule only remembers what the program has got.
class FallbackRule
{
public:
    using Time = std::chrono::steady_clock::time_point;
    using Duration = std::chrono::steady_clock::duration;

    /// What the next start of `nesoi run` needs.
    struct State {
        SharedOffer current{}; ///< The last version that the program has got, apart from candidates. May be null.
        /// Empty unless `current` is on probation. The first one has passed its probation. A second one was healthy
        /// when it was replaced during its own.
        std::vector<SharedOffer> earlier{};
        std::optional<RefusedVersion> refusal{}; ///< The version from which the program has returned to `current`

        bool operator==(const State &) const = default;
    };

    /// hasChecks: false if no health check ever succeeds or fails. Then the program is healthy while it runs.
    FallbackRule(Duration probation, bool hasChecks, State state);

    /// The program has got a version that is no candidate. isDifferent: it differs from state().current for the
    /// program.
    void deliver(const SharedOffer &offer, bool isDifferent, Time now);
    /// Call it after deliver().
    void programStarted(Time now) { beginProbation(now); }
    /// A program that is stopped counts as unhealthy.
    void processCheck(bool isHealthy, Time now);
    /// The program has failed. Returns true if it must get state().current. failure: without a version.
    [[nodiscard]] bool fallBack(RefusedVersion failure, Time now);
    /// The program has failed, and no application can fall back. Returns true if this withdraws the refusal, because
    /// the earlier version is no better.
    [[nodiscard]] bool acquit(const RefusedVersion &failure, Time now);
    /// The program has not loaded a version. kept: state().current, unless that is null.
    void refuseUndelivered(SharedOffer kept, RefusedVersion refusal);
    void withdrawRefusal() { m_state.refusal.reset(); }
    /// Call it at dueTime().
    void advanceTo(Time now);

    [[nodiscard]] const State &state() const { return m_state; }
    /// Returns the version with which a failing health check matters, or null.
    [[nodiscard]] SharedOffer watched() const;
    [[nodiscard]] std::optional<Time> dueTime() const;

private:
    void beginProbation(Time now);
    [[nodiscard]] bool isAcquitted() const;

    Duration m_probation;
    bool m_hasChecks;
    State m_state;
    std::optional<Time> m_end; ///< Of the probation. Nothing before the first start.
    bool m_isHealthy = false;
    bool m_isReturning = false; ///< No check has succeeded since the fallback.
    std::string m_acquitted; ///< A version whose failing checks prove nothing until one has succeeded
};

} // namespace nesoi
