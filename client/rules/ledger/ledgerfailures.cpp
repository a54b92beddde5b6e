// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Which version a failure of the program is blamed on, and how the earlier version confirms or refutes that.

#include "common/api/rollouts/rolloutstate.h"
#include "rules/ledger/ledger.h"

#include <cassert>
#include <ranges>

namespace nesoi::client
{

SharedOffer Ledger::watched() const
{
    if (const Entry *entry = likelyCause(HostCause::Check))
        return entry->offer;
    return isReturning() ? m_loaded->offer : nullptr;
}

bool Ledger::isFallingBack() const
{
    return m_loaded && hasFailed(m_loaded->state()) && !isUsable(m_loaded->state());
}

bool Ledger::isReturning() const
{
    return findLast([this](const Entry &entry) { return dependsOnEarlier(entry); }) && m_loaded
        && isUsable(m_loaded->state());
}

bool Ledger::withholdsStored() const
{
    const Entry *stored = storedEntry();
    if (!stored || stored->state() != Refused || !m_stored->failure.empty())
        return false;
    return stored->hasFailedInUse() && !needsSecondTrial(*stored) && m_loaded && isUsable(m_loaded->state());
}

/// A version that waits for its second trial comes back at once if the earlier one fails, as with a removed password.
bool Ledger::dependsOnEarlier(const Entry &entry) const
{
    return entry.awaitsCheck() || (needsSecondTrial(entry) && m_turn.state() != LateState::HeldBack);
}

const Ledger::Entry *Ledger::likelyCause(const HostCause &cause) const
{
    const Entry *written = m_options.waitsForStart ? m_loaded : m_written;
    if (!written)
        return nullptr;
    const bool isUntried = !isEstablished(written->state());
    const bool hasLoadedContent = m_loaded && !differ(*written->offer, *m_loaded->offer);
    const Entry *entry = m_loaded;
    if (cause == HostCause::Reload)
        entry = isUntried && !hasLoadedContent ? written : nullptr;
    else if (cause == HostCause::Exit && written->isRegular() && m_replacedCandidate)
        entry = m_replacedCandidate;
    else if (!written->isRegular() || (isUntried && (cause == HostCause::Exit || hasLoadedContent)))
        entry = written;
    if (cause == HostCause::Check && !isUntried && entry && !isUsable(entry->state()))
        entry = written; // A service that is down loads nothing, but would start with these files.
    if (!entry || entry->isRestoredAfter(cause) || (cause == HostCause::Check && !isUsable(entry->state())))
        return nullptr;
    const Entry *proven = findLast([](const Entry &one) { return one.state() == Proven; });
    // An undo may fail its first trial, as with a password that was removed. Later failures are not blamed on it.
    const bool isUntriedUndo = m_turn.reason() == TurnReason::Budget && !entry->evidence.mayBeGood();
    if (entry->isLate() && proven && !differ(*proven->offer, *entry->offer) && !isUntriedUndo)
        return nullptr;
    const bool isOnProbation = proven && entry != proven && m_options.probation > Duration();
    return !entry->isRegular() || cause == HostCause::Reload || isOnProbation ? entry : nullptr;
}

bool Ledger::noteStop()
{
    const Entry *entry = likelyCause(HostCause::Check);
    if ((entry ? entry->evidence.mayBeGood() : !hasEarlierVersion()) && !isWaiting())
        return false;
    const bool isSecond = wasStoppedFailing();
    m_stoppedVersion = isSecond ? std::string() : usedVersion();
    return isSecond;
}

void Ledger::noteFailure(const HostCause &cause, Time now)
{
    advanceTo(now);
    for (const Entry &entry : m_entries) {
        if (cause == HostCause::Reload && entry.isCandidate() && entry.hasFailedReload(Comparing))
            apply(entry, IsSetAside); // The old files fail, too. But its rollout rolls back in any case.
    }
}

bool Ledger::fallBack(const RefusedVersion &failure, Time now)
{
    const Entry *entry = likelyCause(failure.cause);
    assert(entry);
    if (entry->isRegular())
        proveOriginal();
    if (entry->isRegular() && !has(Proven))
        return false;
    std::erase_if(m_served, [&](const SharedOffer &served) { return !differ(*served, *entry->offer); });
    if (failure.cause == HostCause::Exit)
        evidenceOf(*entry).exited(now);
    else if (failure.cause == HostCause::Check && m_startingSince)
        evidenceOf(*entry).missedStart(now - *m_startingSince);
    if (entry->turn() == Turn::Waiting) // The program still has it from its last turn.
        apply(*entry, TurnEvent::Begins);
    fail(*entry, entry->isCandidate() && failure.cause != HostCause::Reload ? FailsFinally : Fails, failure);
    settle();
    return true;
}

/// The first cause of a refusal stays. Only the last refusal of a candidate, and of a stored version, is of interest.
void Ledger::fail(const Entry &entry, VersionEvent event, RefusedVersion failure)
{
    if (hasFailed(entry.state()) && entry.state() != Restored)
        return;
    failure.version = entry.offer->version();
    positionOf(entry)->failure = std::move(failure);
    if (entry.state() == Replaced) // Only canStart() still needs to know.
        return;
    apply(entry, event);
    for (const Entry &other : std::ranges::subrange(m_entries.begin(), positionOf(entry))) {
        if (other.isCandidate() == entry.isCandidate() && other.isLate() == entry.isLate()
            && (other.state() == entry.state() || other.state() == OldRefusal) && other.state() != Comparing)
            supersede(other, entry);
    }
}

/// The program is healthy with an earlier version than this one.
void Ledger::concludeComparison(const Entry &entry, Time now)
{
    const Duration startTime = now - m_startingSince.value_or(now);
    const Duration unexpectedTime = startTime > m_options.startTimeout ? startTime : Duration();
    const bool provesNothing = !entry.evidence.hasLostComparison()
        && (entry.state() == ComparingAgain || entry.evidence.hadUnfairTrial(unexpectedTime));
    evidenceOf(entry).lostComparison();
    if (!provesNothing)
        return apply(entry, EarlierWorks);
    // The version gets another trial. But the instance serves now, so that needs a turn if it has peers.
    // Only the stored version gets one.
    if (entry.isLate() && m_turn.reason() == TurnReason::Budget) {
        m_turn = TurnRule(TurnReason::Budget);
        enqueue(entry);
    } else if (m_options.hasPeers && m_options.probation > Duration()) {
        evidenceOf(entry).discardFailures();
        apply(entry, EarlierWorks);
    } else {
        apply(entry, IsRetried);
    }
}

bool Ledger::restore(const RefusedVersion &failure, bool isLastResort, Time now)
{
    const Entry *lastResort = isLastResort && withholdsStored() ? storedEntry() : nullptr;
    const bool needsTurn = m_turn.reason() == TurnReason::Budget || m_options.probation == Duration();
    if (lastResort && lastResort->isRegular() && needsTurn)
        makeLate(*lastResort);
    bool isAnyRestored = false;
    for (const Entry &entry : m_entries) {
        // Without --fallback, only a late version is refused for an exit or a health check.
        const bool wasLate = m_options.probation == Duration() && entry.failure.cause != HostCause::Reload;
        const Duration patience = wasLate ? std::chrono::seconds(defaultRolloutTimeout) : m_options.probation;
        const bool isEarlyExit
            = failure.cause == HostCause::Exit && (m_startingSince || (m_loadedAt && now < *m_loadedAt + patience));
        const bool isNoWorse = (dependsOnEarlier(entry) && isReturning()) || isEarlyExit || &entry == lastResort;
        const bool isCleared = failure.cause == HostCause::Reload ? entry.hasFailedReload(Comparing) : isNoWorse;
        const bool isWithheld = hasFailed(entry.state()) && !isUsable(entry.state()) && entry.hasFailedInProgram();
        const bool isResting = failure.cause == HostCause::Check && entry.evidence.isResting(now);
        if (!isCleared || !isWithheld || isResting || entry.isCandidate())
            continue;
        const bool isAvailable
            = entry.offer->failure.empty() && (!m_stored || entry.offer->version() <= m_stored->version());
        positionOf(entry)->failure.cause = failure.cause;
        apply(entry, isAvailable ? EarlierFails : IsReplaced);
        isAnyRestored = true;
    }
    // A version in between stays a fallback. It may be the last good one whose password is valid.
    for (const Entry *earlier : isAnyRestored &&good() ? storedBefore(*goodEntry()) : std::vector<const Entry *>()) {
        if (earlier->state() == Restored && earlier->evidence.mayBeGood())
            apply(*earlier, PassesCheck);
    }
    settle();
    return isAnyRestored;
}

bool Ledger::hasReturnedFromReload() const
{
    return findLast([](const Entry &entry) { return !entry.isCandidate() && entry.hasFailedReload(Comparing); })
        && m_written == goodEntry() && !m_writtenOffer->isOriginal();
}

void Ledger::retryReload()
{
    for (Entry &entry : m_entries) {
        if (!entry.isCandidate() && entry.hasFailedReload(Comparing) && !entry.evidence.hasRetriedReload()) {
            entry.evidence.retriedReload();
            apply(entry, IsRetried);
        }
    }
}

bool Ledger::hasLeftRotation(const HostCause &cause) const
{
    return isReturning() && findLast([&](const Entry &entry) {
               return entry.awaitsCheck() && entry.evidence.mayBeGood()
                   && entry.offer->configuration.pins != m_loadedOffer->configuration.pins
                   && (cause != HostCause::Exit || !entry.evidence.hasExitedRepeatedly());
           });
}

const Ledger::Entry *Ledger::restored() const
{
    return findLast([](const Entry &entry) { return entry.isRestoredAfter(HostCause::Check); });
}

void Ledger::compareAgain(HostCause::Kind cause)
{
    for (const Entry &entry : m_entries) {
        const bool asksPeers = entry.isRegular() && needsSecondFailure(entry);
        if (entry.isRestoredAfter(cause))
            apply(entry, cause == HostCause::Reload || asksPeers ? IsRetried : KeepsFailing);
    }
}

bool Ledger::canStart() const
{
    if (!m_written)
        return m_options.content == Content::OnlyTemplates;
    return isUsable(m_written->state()) || !m_written->hasFailedInProgram();
}

} // namespace nesoi::client
