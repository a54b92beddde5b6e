// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutpart.h"
#include "common/api/rollouts/rolloutturns.h"
#include "common/values/value.h"

#include <chrono>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <tuple>

namespace nesoi
{

/// Decides from the records of an application's rollout when a host takes the candidate, and when it gives it up. It
/// has no I/O and no clock.
///
/// It never returns to an earlier state, such as that of a node that is behind.
class CandidateRule
{
public:
    using Time = std::chrono::steady_clock::time_point;
    using Duration = std::chrono::steady_clock::duration;

    /// A node that is behind has the known state after this time. A node that was restored from a backup has not.
    static constexpr std::chrono::seconds lossDelay{10};
    /// Added to the rollout's timeout for each batch of a rollback, so that a working leader comes first.
    static constexpr std::chrono::seconds leaderMargin{5};
    /// The time for reading the part before the host returns by its own timer.
    static constexpr std::chrono::seconds refreshMargin{2};

    /// host: "/srv/SERVICE/HOST". lastFailure: lastFailure() of an earlier run, or an empty string.
    CandidateRule(std::string host, std::string lastFailure);

    /// A node has sent the host's RolloutPart. Returns false if it is older than the known state.
    /// Compat(0.2.0): These nodes send the whole record of the rollout instead.
    bool observe(const ConfigValue &rollout, Time now);
    /// A node has said that the application has no rollout.
    void observeAbsence(Time now);
    void observeTurns(const RolloutTurns &turns, Time now);
    /// Call it at dueTime().
    void advanceTo(Time now);
    /// The program is not healthy with the candidate. If that is withdrawn, the host need not wait for its turn.
    void skipQueue();

    /// Returns the version of the rollout whose candidate the host is to run, or an empty string. If it changes to
    /// another version, the last record that observe() has accepted has that candidate.
    [[nodiscard]] const std::string &candidate() const { return m_candidate; }
    /// Returns whether the host keeps candidate() only until its turn to return.
    [[nodiscard]] bool isWithdrawn() const { return m_returnTime.has_value(); }
    /// Returns the version of the application that the last rollout changes, or an empty string.
    [[nodiscard]] std::string base() const { return m_isLost && m_candidate.empty() ? std::string() : m_part.base; }
    /// Returns the version of the last failed rollout whose candidate the host has had. Keep it for the next start.
    [[nodiscard]] const std::string &lastFailure() const { return m_lastFailure; }
    /// Returns whether the host needs observeTurns() at the moment, because it has no part that tells it its turn.
    [[nodiscard]] bool awaitsTurn() const;
    /// Returns the version of the rollout whose leader needs to know if this host stops or fails, or an empty string.
    [[nodiscard]] std::string versionToReport() const;
    /// Returns how long the leader waits for the host after its turn. Returns nothing if it takes no turns.
    [[nodiscard]] std::optional<Duration> timeout() const;
    [[nodiscard]] std::optional<Time> dueTime() const;
    /// Returns when to read the part although its meaning has not changed. The host is not told of the batches of
    /// others, but must not return by its own timer while the leader makes progress.
    [[nodiscard]] std::optional<Time> refreshTime() const;

private:
    /// The version of a rollout, whether it has failed, and its step. A later state is greater.
    using Progress = std::tuple<std::string, bool, std::size_t>;

    void follow(RolloutPart part);
    [[nodiscard]] const std::string &version() const { return std::get<0>(m_progress); }
    [[nodiscard]] bool isRunning() const;
    [[nodiscard]] bool mayReturn() const;
    [[nodiscard]] bool awaitsNextCandidate() const;
    void withdraw(Time now);
    void startReturnTimer(Time now);
    void dropCandidate();
    void decide();

    std::string m_host;
    std::string m_lastFailure;
    Progress m_progress;
    RolloutPart m_part; ///< In the last rollout
    bool m_hasApplication = false; ///< The last record has the candidate.
    std::unique_ptr<RolloutSeats> m_seats; ///< Compat(0.2.0): Set if the last record was the whole one.
    bool m_isLost = false;
    RolloutTurns m_turns;
    std::optional<Time> m_lossTime;

    std::string m_candidate;
    RolloutPart::Seat m_candidateSeat; ///< In the rollout of m_candidate
    Duration m_candidateTimeout{};
    std::optional<Time> m_returnTime; ///< When the host returns without a leader
};

} // namespace nesoi
