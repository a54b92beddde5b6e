// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// When the stored version gets its turn: for its first trial, or for a second one after a fallback.

#include "common/api/rollouts/rolloutstate.h"
#include "rules/ledger/ledger.h"

#include <algorithm>
#include <tuple>

namespace nesoi::client
{

void Ledger::observePlace(const TurnPlace &place, bool isFree, Time now, bool awaitsOthers)
{
    if (m_isDisplaced || place.version.empty() || place.version != awaitedVersion())
        return;
    m_turn.observe(place, isFree, now, awaitsOthers);
    if (m_turn.state() != LateState::Trying)
        return;
    // A program that is starting cannot tell whether it would have failed like the others.
    if (place.isServiceDown && m_loadedAt)
        evidenceOf(*storedEntry()).arrivedWhileOthersFailed();
    beginTurn();
}

void Ledger::shareTurn(bool hasJustBegun)
{
    if (!awaitedVersion().empty() && m_turn.shareTurn(hasJustBegun))
        beginTurn();
}

bool Ledger::skipQueue(bool evenIfHeld)
{
    if (!mayBeginTurn() || !m_turn.skipQueue(evenIfHeld))
        return false;
    m_stoppedVersion = usedVersion(); // A liveness probe may cut this trial short.
    beginTurn();
    m_company = Company::None; // All instances may be doing this, and only one should try versions together.
    return true;
}

void Ledger::losePatience(Time now)
{
    if (mayBeginTurn() && m_turn.losePatience(m_options.lot, now))
        beginTurn();
}

bool Ledger::leavesTrialToScout() const
{
    const std::optional<DoubtAdvice> advice = m_turn.place().scoutAdvice;
    return mayBeginTurn() && m_turn.place().isHeld && (advice == DoubtAdvice::Keep || advice == DoubtAdvice::Unheard);
}

bool Ledger::mayBeginTurn() const
{
    return isWaiting() && !m_isDisplaced && !candidateEntry();
}

bool Ledger::isInFirstTrial() const
{
    const Entry *stored = storedEntry();
    return stored && candidateEntry() == stored && m_turn.reason() == TurnReason::Budget && stored->state() != Restored;
}

bool Ledger::hasFailedAlone() const
{
    const Entry *stored = storedEntry();
    return m_company == Company::Possible && stored && stored->isLate()
        && (stored->state() == Comparing || stored->state() == Refused);
}

bool Ledger::mayJoinTrial() const
{
    const Entry *stored = storedEntry();
    if (!stored || !good() || !canAskPeers() || candidateEntry() || !m_stored->failure.empty())
        return false;
    return stored->state() == Refused || (isWaiting() && m_turn.state() == LateState::HeldBack);
}

void Ledger::tryTogether()
{
    if (!isWaiting())
        enqueue(*storedEntry());
    m_turn = TurnRule(TurnReason::Budget);
    std::ignore = m_turn.skipQueue();
    beginTurn();
    m_company = Company::Joined;
}

std::optional<VersionState> Ledger::jointState() const
{
    const Entry *stored = storedEntry();
    const bool isJoint = m_company == Company::Joined && stored && stored->turn() == Turn::Running;
    return isJoint ? std::optional(stored->state()) : std::nullopt;
}

void Ledger::stopTryingTogether()
{
    const bool isOpen = jointState() == Unverified || jointState() == Ready;
    m_company = Company::None;
    if (!isOpen)
        return;
    if (const Entry &stored = *storedEntry(); stored.failure.version.empty())
        loseTurn();
    else
        fail(stored, FailsFinally, stored.failure);
    settle();
}

void Ledger::enqueue(const Entry &entry)
{
    apply(entry, StartsOver);
    apply(entry, TurnEvent::IsQueued);
}

void Ledger::beginTurn()
{
    const Entry &stored = *storedEntry();
    if (stored.state() == Refused) {
        evidenceOf(stored).beganSecondTrial();
        enqueue(stored);
    }
    for (const Entry &entry : m_entries) {
        if (entry.isCandidate() && (entry.state() == Comparing || entry.state() == Refused))
            apply(entry, IsSetAside); // Its refusal would hide the result.
    }
    const bool isFirst = m_turn.reason() == TurnReason::Budget && !m_turn.place().isSecondCanary;
    m_company = isFirst ? Company::Possible : Company::None;
    positionOf(stored)->offer = storedAsCandidate();
    apply(stored, TurnEvent::Begins);
    settle();
}

void Ledger::loseTurn()
{
    const Entry &stored = *storedEntry();
    enqueue(stored);
    m_turn = TurnRule(m_turn.reason(), stored.evidence.secondTrials() > 0 ? secondTrialTime() : Duration());
}

/// The nodes let the other instances go first while the host reports the failed write.
void Ledger::loseTurnUnwritten()
{
    m_unwritable = m_stored;
    loseTurn();
}

/// A version from the last run is regular. As a late one, it can fail without a probation, and its success ends a hold.
void Ledger::makeLate(const Entry &stored)
{
    apply(stored, TurnEvent::IsQueued);
    apply(stored, TurnEvent::Begins);
    positionOf(stored)->offer = storedAsCandidate();
}

void Ledger::passTurn()
{
    m_turn.pass();
    positionOf(*m_loaded)->offer = m_stored;
    apply(*m_loaded, TurnEvent::Passes);
    accept(*m_loaded, PassesTurn);
}

/// An undo to such a content needs no canary.
void Ledger::noteServing()
{
    constexpr std::size_t maxContents = 3;
    if (!m_served.empty() && m_served.back() == m_loadedOffer)
        return;
    std::erase_if(m_served, [this](const SharedOffer &offer) { return !differ(*offer, *m_loadedOffer); });
    if (m_served.size() == maxContents)
        m_served.erase(m_served.begin());
    m_served.push_back(m_loadedOffer);
}

bool Ledger::hasServedWith(const Offer &offer) const
{
    return std::ranges::any_of(m_served, [&](const SharedOffer &served) { return !differ(*served, offer); });
}

/// Puts the stored version back into the queue if a rollout has taken its turn, or if it needs a second trial.
void Ledger::settleTurn()
{
    const Entry *stored = storedEntry();
    if (!stored)
        return;
    const bool isQueued = m_turn.reason() == TurnReason::Retrial && m_turn.state() != LateState::Trying;
    const bool isOpen = stored->state() == Unverified || isUsable(stored->state());
    // The program has started with its last files, because this version could not be written.
    const bool runsLastFiles = m_turn.reason() == TurnReason::Budget && m_loaded && m_loaded != stored
        && m_loaded->isRegular() && isEstablished(m_loaded->state());
    const bool hasMissedStart
        = runsLastFiles && stored->isRegular() && stored->state() == Ready && m_unwritable == m_stored;
    // An earlier version for that start would restart the program without a turn once it can be written.
    if (const Entry *earlier = goodEntry();
        runsLastFiles && stored->isLate() && earlier->state() == Ready && earlier->offer == m_unwritableEarlier)
        apply(*earlier, IsReplaced);
    if (stored->state() == Refused && needsSecondTrial(*stored) && !isQueued)
        m_turn = TurnRule(TurnReason::Retrial, secondTrialTime());
    else if (hasMissedStart || (stored->turn() == Turn::Running && isOpen && candidateEntry() != stored))
        loseTurn();
}

/// A second trial must outlast the time after which the version has failed.
Ledger::Duration Ledger::secondTrialTime() const
{
    return std::min(storedEntry()->evidence.healthyFor() * 3 / 2, m_options.probation);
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
bool Ledger::needsSecondFailure(const Entry &entry) const
{
    constexpr int maxSecondTrials = 2; // A version may fail only when most instances have it.
    const bool isInSecondTrial = entry.isLate() && entry.evidence.secondTrials() > 0;
    return m_options.hasPeers && m_options.probation > Duration() && !entry.isCandidate() && entry.evidence.mayBeGood()
        && !isInSecondTrial && entry.evidence.secondTrials() < maxSecondTrials;
}

/// Returns whether this is the stored version, and has failed without enough evidence.
bool Ledger::needsSecondTrial(const Entry &entry) const
{
    return (entry.state() == Comparing || entry.state() == Refused) && needsSecondFailure(entry)
        && entry.hasFailedInUse() && &entry == storedEntry() && m_stored->failure.empty();
}

std::string Ledger::awaitedVersion() const
{
    const Entry *stored = storedEntry();
    const bool waits
        = stored && (stored->turn() == Turn::Waiting || (stored->state() == Refused && needsSecondTrial(*stored)));
    return waits ? m_stored->version() : std::string();
}

std::optional<LateState> Ledger::lateState() const
{
    const Entry *stored = storedEntry();
    if (!stored || !stored->isLate() || isReported(*stored))
        return std::nullopt;
    return stored->turn() == Turn::Waiting ? m_turn.state() : LateState::Trying;
}

std::optional<TurnReport> Ledger::turnReport() const
{
    const std::optional<TurnState> state = turnState();
    if (state != TurnState::Waiting && state != TurnState::Held)
        return state ? std::optional(TurnReport{*state, storedVersion()}) : std::nullopt;
    return TurnReport{*state, storedVersion(), m_waitsSince, hasServedWith(*m_stored)};
}

std::optional<TurnState> Ledger::turnState() const
{
    const Entry *stored = storedEntry();
    if (stored && needsSecondTrial(*stored))
        return TurnState::Suspected;
    if (!stored || m_turn.reason() < TurnReason::Budget)
        return std::nullopt;
    const bool isRetrial = m_turn.reason() == TurnReason::Retrial;
    if (isReported(*stored))
        return stored->evidence.secondTrials() > 0 ? std::optional(TurnState::Blamed) : std::nullopt;
    if (stored->isRegular())
        return m_turn.hasPassed() ? std::optional(isRetrial ? TurnState::Cleared : TurnState::Passed) : std::nullopt;
    if (!isRetrial && m_turn.place().isHeld)
        return TurnState::Held;
    if (stored->turn() != Turn::Waiting)
        return isRetrial ? TurnState::Retrying : TurnState::Trying;
    if (isRetrial)
        return TurnState::Suspected;
    if (m_turn.state() == LateState::HeldBack) // Only in its site
        return std::nullopt;
    return TurnState::Waiting;
}

} // namespace nesoi::client
