// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// When the stored version gets its turn: for its first trial, or for a second one after a fallback.

#include "common/api/rollouts/rolloutstate.h"
#include "rules/ledger.h"

#include <algorithm>

namespace nesoi::client
{

void Ledger::observePlace(const TurnPlace &place, bool isHealthy, Time now)
{
    if (m_isDisplaced || place.version.empty() || place.version != awaitedVersion())
        return;
    m_turn.observe(place, isHealthy, now);
    if (m_turn.state() == LateState::Trying)
        beginTurn();
}

void Ledger::shareTurn(bool hasJustBegun)
{
    if (!awaitedVersion().empty() && m_turn.shareTurn(hasJustBegun))
        beginTurn();
}

/// The program fails. Returns true if that gives a version its turn.
bool Ledger::skipQueue(bool cannotStart)
{
    if (!mayBeginTurn() || !m_turn.skipQueue(cannotStart))
        return false;
    beginTurn();
    return true;
}

void Ledger::losePatience(Time now)
{
    if (mayBeginTurn() && m_turn.losePatience(m_options.lot, now))
        beginTurn();
}

bool Ledger::mayBeginTurn() const
{
    return has(Waiting) && !m_isDisplaced && !candidateEntry();
}

void Ledger::beginTurn()
{
    if (Entry &stored = *positionOf(*storedEntry()); stored.state == Refused) {
        stored.kind = Kind::Late;
        ++stored.retrials;
        apply(stored, Reopened);
    }
    for (Entry &entry : m_entries) {
        if (entry.kind == Kind::Candidate) // Its refusal would hide the result.
            apply(entry, Dismissed);
        if (entry.kind == Kind::Late)
            entry.offer = storedAsCandidate();
        apply(entry, GetsTurn);
    }
    settle();
}

/// Puts the stored version back into the queue if a rollout has taken its turn, or if it needs a second trial.
void Ledger::settleTurn()
{
    const Entry *stored = storedEntry();
    if (!stored)
        return;
    // A second trial must outlast the time after which the version has failed.
    const Duration bake = std::min(stored->healthyFor.value_or(Duration()) * 3 / 2, m_options.probation);
    const bool isQueued = m_turn.reason() == TurnReason::Retrial && m_turn.state() != LateState::Trying;
    if (stored->state == Refused && isSuspected(*stored) && !isQueued) {
        m_turn = TurnRule(TurnReason::Retrial, bake);
    } else if (stored->kind == Kind::Late && stateAfter(stored->state, LosesTurn) != stored->state
               && candidateEntry() != stored) {
        apply(*stored, LosesTurn);
        m_turn = TurnRule(m_turn.reason(), stored->retrials > 0 ? bake : Duration());
    }
}

/// As a candidate, the version is rolled back if the program fails, even without --fallback.
SharedOffer Ledger::storedAsCandidate() const
{
    Offer offer = *m_stored;
    offer.source = Offer::Source::Rollout;
    const std::chrono::milliseconds timeout = m_turn.place().timeout;
    if (m_turn.reason() == TurnReason::Waves || timeout != std::chrono::seconds(defaultRolloutTimeout))
        offer.timeout = std::chrono::duration<double>(timeout).count();
    return std::make_shared<const Offer>(std::move(offer));
}

/// Returns whether one failure is not enough to blame a version.
bool Ledger::needsEvidence(const Entry &entry) const
{
    constexpr int maxRetrials = 2; // A version may fail only when most instances have it.
    const bool isInRetrial = entry.kind == Kind::Late && entry.retrials > 0;
    return m_options.hasPeers && m_options.probation > Duration() && entry.kind != Kind::Candidate && entry.healthyFor
        && !isInRetrial && entry.retrials < maxRetrials;
}

/// Returns whether this is the stored version, and has failed without enough evidence.
bool Ledger::isSuspected(const Entry &entry) const
{
    return (entry.state == Suspect || entry.state == Refused) && needsEvidence(entry)
        && (entry.failure.cause == HostCause::Exit || entry.failure.cause == HostCause::Check)
        && &entry == storedEntry() && m_stored->failure.empty();
}

std::string Ledger::awaitedVersion() const
{
    const Entry *stored = storedEntry();
    const bool waits = stored && (stored->state == Waiting || (stored->state == Refused && isSuspected(*stored)));
    return waits ? m_stored->version() : std::string();
}

std::optional<LateState> Ledger::lateState() const
{
    const Entry *stored = storedEntry();
    if (!stored || stored->kind != Kind::Late || isReported(*stored))
        return std::nullopt;
    return stored->state == Waiting ? m_turn.state() : LateState::Trying;
}

std::optional<TurnState> Ledger::turnState() const
{
    const Entry *stored = storedEntry();
    if (stored && isSuspected(*stored))
        return TurnState::Suspected;
    if (!stored || m_turn.reason() < TurnReason::Budget)
        return std::nullopt;
    const bool isRetrial = m_turn.reason() == TurnReason::Retrial;
    if (isReported(*stored))
        return stored->retrials > 0 ? std::optional(TurnState::Blamed) : std::nullopt;
    if (stored->kind == Kind::Stored)
        return m_turn.hasPassed() ? std::optional(isRetrial ? TurnState::Cleared : TurnState::Passed) : std::nullopt;
    if (!isRetrial && m_turn.place().isHeld)
        return TurnState::Held;
    if (stored->state != Waiting)
        return isRetrial ? TurnState::Retrying : TurnState::Trying;
    if (isRetrial)
        return TurnState::Suspected;
    if (m_turn.state() == LateState::HeldBack) // Only in its site
        return std::nullopt;
    return TurnState::Waiting;
}

} // namespace nesoi::client
