// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "rules/ledger/evidence.h"

#include <cstdint>
#include <utility>

namespace nesoi::client
{

enum class VersionOrigin : std::uint8_t { Store, Rollout }; ///< A local copy has once been stored.

/// How far a version has come on this instance. docs/internals/run.md has a diagram.
enum class VersionState : std::uint8_t {
    Unverified,
    Invalid, ///< It has failed before the program got it. Another verification may accept it.
    Ready, ///< The program may get it.
    Loaded, ///< The program has got it, and is not known to be healthy.
    Healthy, ///< Its last health check has passed, but it can still fall back.
    Proven,
    Comparing, ///< The program has failed with it, and now tries the earlier version.
    Refused,
    Restored, ///< The earlier version fails, too. So the program gets this one back, and that failure no longer counts.
    ComparingAgain, ///< It has kept failing since it was restored, so the program tries the earlier version again.
    OldRefusal, ///< It is a refused candidate that the host reports only while its rollout offers it.
    Replaced, ///< By another version, but the program may still have it.
};

enum class VersionEvent : std::uint8_t {
    PassesVerification,
    FailsVerification,
    IsLoaded,
    PassesCheck,
    FailsCheck,
    PassesTurn, ///< Its probation follows.
    PassesProbation,
    Fails, ///< The earlier version will show whether this one is the cause.
    FailsFinally,
    EarlierWorks,
    EarlierFails,
    KeepsFailing,
    IsRetried,
    StartsOver, ///< It waits for another turn.
    IsSetAside,
    IsReplaced,
};

/// Where a stored version is in the queue of the instance's service or site.
enum class Turn : std::uint8_t {
    None, ///< It needs none, or has passed it.
    Waiting,
    Running,
    Overtaken, ///< A newer version was stored before this one had passed.
};

enum class TurnEvent : std::uint8_t { IsQueued, Begins, Passes, IsOvertaken };

/// These have all transitions. An event that cannot happen in a state fails an assertion.
[[nodiscard]] VersionState stateAfter(VersionState state, VersionEvent event);
[[nodiscard]] Turn turnAfter(Turn turn, TurnEvent event);

/// Returns whether the program has had the version, and has not failed with it.
[[nodiscard]] bool isEstablished(VersionState state);
/// Returns whether the program may get the version.
[[nodiscard]] bool isUsable(VersionState state);
/// Returns whether the version has failed in a way that no verification undoes, even if it was restored.
[[nodiscard]] bool hasFailed(VersionState state);

/// One version in a Ledger. Each is either regular, late, or a candidate.
class LedgerEntry
{
public:
    explicit LedgerEntry(SharedOffer content, VersionState state = VersionState::Unverified,
                         VersionOrigin origin = VersionOrigin::Store, RefusedVersion lastFailure = {})
        : offer(std::move(content))
        , failure(std::move(lastFailure))
        , m_origin(origin)
        , m_state(state)
    {
    }

    void apply(VersionEvent event) { m_state = stateAfter(m_state, event); }
    void apply(TurnEvent event) { m_turn = turnAfter(m_turn, event); }

    [[nodiscard]] VersionState state() const { return m_state; }
    [[nodiscard]] Turn turn() const { return m_turn; }
    /// Returns whether it is stored, and needs no turn. The program can fall back only to such a version.
    [[nodiscard]] bool isRegular() const { return m_origin == VersionOrigin::Store && m_turn == Turn::None; }
    /// Returns whether it is the stored version, and has not passed its turn yet.
    [[nodiscard]] bool isLate() const { return m_turn == Turn::Waiting || m_turn == Turn::Running; }
    [[nodiscard]] bool isOfRollout() const { return m_origin == VersionOrigin::Rollout; }
    /// Returns whether it can never become regular, so that the program keeps it only while a rollout offers it.
    [[nodiscard]] bool isCandidate() const { return isOfRollout() || m_turn == Turn::Overtaken; }

    /// Returns whether its last failure was an exit or a health check, which may have had other causes.
    [[nodiscard]] bool hasFailedInUse() const;
    /// Returns whether its last failure was one of the program, which no verification would find again.
    [[nodiscard]] bool hasFailedInProgram() const { return hasFailedInUse() || failure.cause == HostCause::Reload; }
    /// Returns whether a failed reload has brought it into this state.
    [[nodiscard]] bool hasFailedReload(VersionState state) const;
    /// Returns whether the earlier version has failed in the same way. An exit always counts.
    [[nodiscard]] bool isRestoredAfter(const HostCause &cause) const;
    /// Returns whether the health of the program with an earlier version decides on this one.
    [[nodiscard]] bool awaitsCheck() const;

    SharedOffer offer; ///< A later version with the same content can replace it.
    RefusedVersion failure; ///< The last one
    Evidence evidence;

private:
    VersionOrigin m_origin;
    Turn m_turn = Turn::None;
    VersionState m_state;
};

} // namespace nesoi::client
