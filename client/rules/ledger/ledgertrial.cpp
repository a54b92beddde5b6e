// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// What becomes of a version once it is written, and what the instance reports and remembers of that.

#include "common/api/rollouts/rolloutstate.h"
#include "rules/ledger/ledger.h"

#include <cassert>
#include <ranges>

namespace nesoi::client
{

namespace
{

constexpr std::chrono::seconds maxReloadTime{30}; ///< How long a running program may keep a candidate that was replaced

bool hasFailedReload(const Ledger::Entry &entry, VersionState state)
{
    return entry.state() == state && entry.failure.cause == HostCause::Reload;
}

/// Returns whether the failure is one of the program, which no verification would find again.
bool hasFailedInProgram(const Ledger::Entry &entry)
{
    return entry.hasFailedInUse() || entry.failure.cause == HostCause::Reload;
}

/// Returns whether the earlier version has failed in the same way. An exit always counts.
bool isRestoredAfter(const Ledger::Entry &entry, const HostCause &cause)
{
    return entry.state() == VersionState::Restored && cause != HostCause::Exit
        && (cause == HostCause::Reload) == (entry.failure.cause == HostCause::Reload);
}

/// Returns whether the health of the program with an earlier version decides on this one.
bool awaitsCheck(const Ledger::Entry &entry)
{
    return !entry.isCandidate() && entry.failure.cause != HostCause::Reload
        && (entry.state() == VersionState::Comparing || entry.state() == VersionState::ComparingAgain);
}

} // namespace

void Ledger::write(const SharedOffer &offer, Time now)
{
    assert(offer == wanted());
    if (m_written && !m_written->isRegular() && m_writtenOffer != offer) {
        m_replacedCandidate = hasChanged() ? m_written : nullptr;
        m_replacedAt = now;
    }
    m_written = wantedEntry();
    m_writtenOffer = offer;
    if (m_unwritable && offer->version() >= m_unwritable->version())
        m_unwritable.reset();
    for (const Entry *earlier : storedBefore(*m_written)) {
        if (isUsable(earlier->state()) && !isEstablished(earlier->state()) && earlier != m_loaded)
            apply(*earlier, IsReplaced); // The program has never had it, so it cannot return to it.
    }
    settle();
}

void Ledger::writeFailed()
{
    if (const Entry *entry = wantedEntry(); entry->isCandidate())
        fail(*entry, FailsFinally, {HostCause::Write, "The file cannot be written."});
    else if (entry->isLate())
        loseTurnUnwritten();
    else if (entry->offer == m_stored)
        m_unwritable = m_stored;
    settle();
}

void Ledger::proveOriginal()
{
    if (m_original && !has(Proven) && m_written && !m_writtenOffer->version().empty())
        m_entries.emplace_front(m_original, Proven);
}

void Ledger::load(Time now)
{
    const bool isStart = !m_loadedAt;
    if (!m_written)
        return;
    if (m_options.waitsForStart && !isStart) {
        if (!differ(*m_loadedOffer, *m_writtenOffer))
            m_loadedOffer = m_writtenOffer;
        return;
    }
    if (isStart || (m_lastConfirmed && !differ(*m_lastConfirmed, *m_writtenOffer)))
        m_lastConfirmed.reset();
    if (isStart)
        m_replacedCandidate = nullptr;
    if (hasFailedReload(*m_written, Restored))
        apply(*m_written, IsRetried);
    if (isStart || m_written != m_loaded || m_written->state() == Ready) {
        if (m_written->state() == Ready || m_written->state() == Healthy)
            apply(*m_written, IsLoaded);
        m_loadedAt = now;
    }
    const bool isRenamed = m_loaded && !differ(*m_loadedOffer, *m_writtenOffer);
    if (isRenamed)
        evidenceOf(*m_written).inherit(m_loaded->evidence);
    else if (m_isFailing)
        evidenceOf(*m_written).arrivedInOutage();
    if (isStart || !isRenamed) {
        m_contentSince = now;
        m_hasStartedWithIt = isStart;
    }
    m_loaded = m_written;
    m_loadedOffer = m_writtenOffer;
    for (const Entry &other : m_entries) {
        if (&other != m_written && hasFailedReload(other, Comparing))
            apply(other, EarlierWorks);
    }
    // A failure returns to the last version that was healthy, and from there to the proven one. A local copy may be an
    // edit, so it does not count.
    int healthy = 0;
    for (const Entry *earlier : storedBefore(*m_written)) {
        const bool wasHealthy = earlier->state() == Healthy && !earlier->offer->version().empty();
        healthy += wasHealthy ? 1 : 0;
        if (earlier->state() != Proven && (!wasHealthy || healthy > 1))
            supersede(*earlier, *m_written);
    }
    advanceTo(now);
}

void Ledger::leaveUnconfirmed()
{
    if (m_written && !m_options.waitsForStart && !m_lastConfirmed) // load() undoes this for equal content.
        m_lastConfirmed = m_loadedOffer;
}

void Ledger::check(bool isHealthy, Time now)
{
    advanceTo(now);
    if (!m_loaded)
        return;
    m_isFailing = !isHealthy && !m_startingSince;
    if (isHealthy && m_stoppedVersion <= usedVersion()) // A later version may still wait for its next turn.
        m_stoppedVersion.clear();
    if (isHealthy && (m_loaded->state() == Loaded || m_loaded->state() == Restored))
        apply(*m_loaded, PassesCheck);
    else if (!isHealthy && m_loaded->state() == Healthy)
        apply(*m_loaded, FailsCheck);
    for (const Entry &entry : m_entries) {
        if (isHealthy && awaitsCheck(entry) && isUsable(m_loaded->state()))
            concludeComparison(entry, now);
    }
    if (isHealthy)
        m_startingSince.reset();
    if (m_turn.processCheck(m_loaded->isLate() && m_loaded->state() == Healthy, now))
        passTurn();
    advanceTo(now);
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
    if (entry.isLate() && m_turn.reason() == TurnReason::Budget) {
        m_turn = TurnRule(TurnReason::Budget);
        enqueue(entry);
    } else if (m_options.hasPeers && m_options.probation > Duration() && &entry == storedEntry()) {
        evidenceOf(entry).discardFailures();
        apply(entry, EarlierWorks);
    } else {
        apply(entry, IsRetried);
    }
}

void Ledger::succeed(Time now)
{
    if (!m_loaded || m_lastConfirmed) // The program may not have read the last one.
        return;
    check(true, now);
    if (m_loaded->isLate() && m_loaded->state() == Healthy)
        passTurn();
    if (m_loaded->state() == Ready)
        apply(*m_loaded, IsLoaded);
    const bool isOnProbation = m_loaded->state() == Loaded || m_loaded->state() == Healthy;
    if (m_loaded->isRegular() && isOnProbation && !m_loaded->offer->version().empty())
        prove();
    settle();
}

bool Ledger::noteStop()
{
    const Entry *entry = likelyCause(HostCause::Check);
    if (!entry) // In doubt, the stored version is better than an earlier one.
        return hasEarlierVersion();
    if (entry->evidence.mayBeGood())
        return false;
    const bool isSecond = !m_stoppedVersion.empty() && m_stoppedVersion == usedVersion();
    m_stoppedVersion = isSecond ? std::string() : usedVersion();
    return isSecond;
}

void Ledger::noteHealth(bool isChecked, Time now)
{
    constexpr std::chrono::seconds readingTime{2}; // The program may not have read its files yet.
    if (m_loadedAt && ((isChecked && m_hasStartedWithIt) || now >= m_contentSince + readingTime))
        evidenceOf(*m_loaded).passedCheck(now - m_contentSince);
}

std::optional<Ledger::Time> Ledger::probationEnd() const
{
    if (!m_loaded || !m_loaded->isRegular() || (m_loaded->state() != Loaded && m_loaded->state() != Healthy))
        return std::nullopt;
    if (!has(Proven)) // The first version has nothing to return to.
        return m_loadedAt;
    if (!m_loadedAt || m_loaded->offer->version().empty()) // A local copy may be an edit, so it replaces no proven one.
        return std::nullopt;
    const bool hasPassed = m_loaded->state() == Healthy || m_options.probation == Duration();
    return hasPassed ? std::optional(*m_loadedAt + m_options.probation) : std::nullopt;
}

void Ledger::advanceTo(Time now)
{
    if (const std::optional<Time> end = probationEnd(); end && now >= *end)
        prove();
    if (now >= m_replacedAt + maxReloadTime)
        m_replacedCandidate = nullptr;
    settle();
}

/// Ends the probation of the loaded version.
void Ledger::prove()
{
    for (const Entry *earlier : storedBefore(*m_loaded))
        supersede(*earlier, *m_loaded);
    apply(*m_loaded, PassesProbation);
}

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
    if (!stored || stored->state() != Refused || m_options.probation == Duration() || !m_stored->failure.empty())
        return false;
    const bool isCanary
        = stored->isLate() && stored->evidence.secondTrials() == 0; // Its refusal may hold a write back.
    return stored->hasFailedInUse() && !isCanary && !needsSecondTrial(*stored) && m_loaded
        && isUsable(m_loaded->state());
}

/// A version that waits for its second trial comes back at once if the earlier one fails, as with a removed password.
bool Ledger::dependsOnEarlier(const Entry &entry) const
{
    return awaitsCheck(entry) || (needsSecondTrial(entry) && m_turn.state() != LateState::HeldBack);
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
    if (!entry || isRestoredAfter(*entry, cause) || (cause == HostCause::Check && !isUsable(entry->state())))
        return nullptr;
    const Entry *proven = findLast([](const Entry &one) { return one.state() == Proven; });
    if (entry->isLate() && proven && !differ(*proven->offer, *entry->offer))
        return nullptr; // An undo
    const bool isOnProbation = proven && entry != proven && m_options.probation > Duration();
    return !entry->isRegular() || cause == HostCause::Reload || isOnProbation ? entry : nullptr;
}

void Ledger::noteFailure(const HostCause &cause, Time now)
{
    advanceTo(now);
    for (const Entry &entry : m_entries) {
        if (cause == HostCause::Reload && entry.isCandidate() && hasFailedReload(entry, Comparing))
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

bool Ledger::restore(const RefusedVersion &failure, Time now)
{
    const Entry *lastResort = withholdsStored() && !isReturning() ? storedEntry() : nullptr;
    bool isAnyRestored = false;
    for (const Entry &entry : m_entries) {
        // Without --fallback, only a late version is refused for an exit or a health check.
        const bool wasLate = m_options.probation == Duration() && entry.failure.cause != HostCause::Reload;
        const Duration patience = wasLate ? std::chrono::seconds(defaultRolloutTimeout) : m_options.probation;
        const bool isEarly = m_startingSince || (m_loadedAt && now < *m_loadedAt + patience);
        const bool isCleared = failure.cause == HostCause::Reload ? hasFailedReload(entry, Comparing)
                                                                  : (dependsOnEarlier(entry) && isReturning())
                || (failure.cause == HostCause::Exit ? isEarly : &entry == lastResort);
        if (!isCleared || entry.isCandidate() || !hasFailedInProgram(entry)
            || (failure.cause == HostCause::Check && entry.evidence.isResting(now)) || !hasFailed(entry.state())
            || isUsable(entry.state()))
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
    return findLast([](const Entry &entry) { return !entry.isCandidate() && hasFailedReload(entry, Comparing); })
        && m_written == goodEntry() && !m_writtenOffer->isOriginal();
}

void Ledger::retryReload()
{
    for (Entry &entry : m_entries) {
        if (!entry.isCandidate() && hasFailedReload(entry, Comparing) && !entry.evidence.hasRetriedReload()) {
            entry.evidence.retriedReload();
            apply(entry, IsRetried);
        }
    }
}

bool Ledger::hasLeftRotation(const HostCause &cause) const
{
    return isReturning() && findLast([&](const Entry &entry) {
               return awaitsCheck(entry) && entry.evidence.mayBeGood()
                   && entry.offer->configuration.pins != m_loadedOffer->configuration.pins
                   && (cause != HostCause::Exit || !entry.evidence.hasExitedRepeatedly());
           });
}

bool Ledger::hasRestored(bool (Evidence::*matches)() const) const
{
    return findLast([matches](const Entry &entry) {
        return isRestoredAfter(entry, HostCause::Check) && (entry.evidence.*matches)();
    });
}

void Ledger::compareAgain(HostCause::Kind cause)
{
    for (const Entry &entry : m_entries) {
        const bool asksPeers = entry.isRegular() && needsSecondFailure(entry);
        if (isRestoredAfter(entry, cause))
            apply(entry, cause == HostCause::Reload || asksPeers ? IsRetried : KeepsFailing);
    }
}

bool Ledger::canStart() const
{
    if (!m_written)
        return m_options.content == Content::OnlyTemplates;
    return isUsable(m_written->state()) || !hasFailedInProgram(*m_written);
}

std::optional<RefusedVersion> Ledger::refusal() const
{
    std::optional<RefusedVersion> last;
    if (isUnwritable())
        last = {HostCause::Write, "The file cannot be written.", m_stored->version()};
    for (const Entry &entry : m_entries) {
        if (isReported(entry) && (!last || last->version <= entry.failure.version))
            last = entry.failure;
    }
    const bool isOvertaken = last && isTrying() && last->version < m_writtenOffer->version();
    return isOvertaken ? std::nullopt : last;
}

/// Returns whether the last attempt to write the stored version has failed.
bool Ledger::isUnwritable() const
{
    return m_unwritable && m_unwritable == m_stored && (m_unwritable == good() || lateState());
}

bool Ledger::isReported(const Entry &entry) const
{
    if (entry.isCandidate())
        return entry.state() == Comparing || entry.state() == Refused
            || (entry.state() == OldRefusal && &entry == m_offered);
    // A reload fails for many reasons, so a mere suspicion must not cause an automatic revert.
    const bool isRefused = entry.state() == Invalid || entry.state() == Refused
        || (entry.state() == Comparing && !hasFailedReload(entry, Comparing));
    const std::string &version = entry.offer->version();
    return isRefused && !version.empty() && (!m_stored || version <= m_stored->version())
        && (&entry == storedEntry() || !good() || version > good()->version());
}

std::optional<DoubtState> Ledger::doubtState() const
{
    if (m_options.hasPeers && findLast(awaitsCheck))
        return DoubtState::Comparing;
    const auto isExcused
        = [this](const Entry &entry) { return isRestoredAfter(entry, HostCause::Check) && needsSecondFailure(entry); };
    return findLast(isExcused) ? std::optional(DoubtState::Excused) : std::nullopt;
}

/// Returns the stored versions to which the program may still return.
std::vector<SharedOffer> Ledger::fallbacks() const
{
    std::vector<SharedOffer> versions;
    for (const Entry &entry : m_entries) {
        if (entry.isRegular() && isEstablished(entry.state()) && entry.offer->version() != usedVersion())
            versions.push_back(entry.offer);
    }
    return versions;
}

Ledger::Memory Ledger::memory() const
{
    Memory memory = m_memory.value_or(Memory());
    memory.stoppedVersion = m_stoppedVersion;
    memory.habits = m_habits;
    if (storedVersion() < m_healthyBefore) // No node has sent that version in this run.
        memory.healthyVersion = m_healthyBefore;
    for (const Entry &entry : m_entries) {
        // Without a probation, the next run takes the last of these versions for proven.
        const bool isGood = m_options.probation > Duration() ? isEstablished(entry.state()) : entry.state() == Proven;
        // The next run takes only those for healthy that a later one follows.
        const bool followsHealthy = entry.failure.cause == HostCause::Exit && memory.versions.size() > 1;
        const bool isKept = isGood || (entry.state() == Restored && (&entry == m_loaded || followsHealthy));
        if (entry.isRegular() && isKept && (entry.state() == Proven || !entry.offer->version().empty()))
            memory.versions.push_back(entry.offer);
        if (entry.state() != Proven && entry.state() != Replaced
            && (needsSecondFailure(entry) || (entry.evidence.secondTrials() > 0 && !isReported(entry))))
            memory.healthyVersion = std::max(memory.healthyVersion, entry.offer->version());
        const bool isRefused = isReported(entry) || entry.state() == Refused || entry.state() == OldRefusal;
        if (!isRefused || !hasFailedInProgram(entry))
            continue;
        if (entry.isCandidate()) {
            memory.candidateRefusal = entry.failure;
        } else if (!memory.refusal || memory.refusal->version < entry.failure.version) {
            memory.refusal = entry.failure;
            memory.refused = entry.isLate() ? m_stored : entry.offer;
            const auto waited = std::chrono::ceil<std::chrono::seconds>(entry.evidence.missedStartTime());
            memory.comparison = entry.state() == Comparing ? std::optional(waited) : std::nullopt;
        }
    }
    return memory;
}

} // namespace nesoi::client
