// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// What becomes of a version once it is written, and what the instance reports and remembers of that.

#include "common/api/rollouts/rolloutstate.h"
#include "rules/ledger.h"

#include <cassert>
#include <ranges>

namespace nesoi::client
{

namespace
{

constexpr std::chrono::seconds maxReloadTime{30}; ///< How long a running program may keep a candidate that was replaced
/// A version that was never healthy and keeps exiting is worse than one that only fails its check.
constexpr std::chrono::minutes restAfterExit{5};

bool hasFailedReload(const Ledger::Entry &entry, VersionState state)
{
    return entry.state == state && entry.failure.cause == HostCause::Reload;
}

/// Returns whether the failure is one of the program, which no verification would find again.
bool isOfProgram(const RefusedVersion &failure)
{
    return failure.cause == HostCause::Exit || failure.cause == HostCause::Check || failure.cause == HostCause::Reload;
}

/// Returns whether the earlier version has failed in the same way. An exit always counts.
bool isAcquittedOf(const Ledger::Entry &entry, const HostCause &cause)
{
    return entry.state == VersionState::Acquitted && cause != HostCause::Exit
        && (cause == HostCause::Reload) == (entry.failure.cause == HostCause::Reload);
}

/// Returns whether the health of the program with an earlier version decides on this one.
bool awaitsCheck(const Ledger::Entry &entry)
{
    return entry.kind != Ledger::Kind::Candidate && entry.failure.cause != HostCause::Reload
        && (entry.state == VersionState::Suspect || entry.state == VersionState::Shelved);
}

} // namespace

void Ledger::write(const SharedOffer &offer, Time now)
{
    assert(offer == wanted());
    if (m_written && m_written->kind != Kind::Stored && m_writtenOffer != offer) {
        m_replacedCandidate = hasChanged() ? m_written : nullptr;
        m_replacedAt = now;
    }
    m_written = wantedEntry();
    m_writtenOffer = offer;
    m_unwritable.reset();
    for (const Entry *earlier : storedBefore(*m_written)) {
        if (isUsable(earlier->state) && !isEstablished(earlier->state) && earlier != m_loaded)
            apply(*earlier, Superseded); // The program has never had it, so it cannot return to it.
    }
    settle();
}

void Ledger::writeFailed()
{
    if (const Entry *entry = wantedEntry(); entry->kind == Kind::Stored)
        m_unwritable = entry->offer;
    else
        fail(*entry, FailsFinally, {HostCause::Write, "The file cannot be written."});
    settle();
}

/// Lets the first version return to the files from before it.
void Ledger::proveOriginal()
{
    if (m_original && !has(Proven) && m_written && !m_writtenOffer->version().empty())
        m_entries.push_front({m_original, Kind::Stored, Proven});
}

/// The program has got what is written. Does nothing if it had that before, unless it has just started.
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
    if (hasFailedReload(*m_written, Acquitted))
        apply(*m_written, Retried);
    if (isStart || m_written != m_loaded || m_written->state == Accepted) {
        apply(*m_written, Loaded);
        m_loadedAt = now;
    }
    const bool isRenamed = m_loaded && !differ(*m_loadedOffer, *m_writtenOffer);
    if (isRenamed)
        positionOf(*m_written)->healthyFor = std::max(m_written->healthyFor, m_loaded->healthyFor);
    if (isStart || !isRenamed) {
        m_contentSince = now;
        m_hasStartedWithIt = isStart;
    }
    m_loaded = m_written;
    m_loadedOffer = m_writtenOffer;
    for (const Entry &other : m_entries) {
        if (&other != m_written && hasFailedReload(other, Suspect))
            apply(other, EarlierWorks);
    }
    // A failure returns to the last version that was healthy, and from there to the proven one. A local copy may be an
    // edit, so it does not count.
    int healthy = 0;
    for (const Entry *earlier : storedBefore(*m_written)) {
        const bool wasHealthy = earlier->state == Healthy && !earlier->offer->version().empty();
        healthy += wasHealthy ? 1 : 0;
        if (earlier->state != Proven && (!wasHealthy || healthy > 1))
            supersede(*earlier, *m_written);
    }
    advanceTo(now);
}

void Ledger::check(bool isHealthy, Time now)
{
    advanceTo(now);
    if (!m_loaded)
        return;
    apply(*m_loaded, isHealthy ? CheckPasses : CheckFails);
    for (const Entry &entry : m_entries) {
        if (isHealthy && awaitsCheck(entry) && isUsable(m_loaded->state))
            concludeComparison(entry);
    }
    if (m_turn.processCheck(m_loaded->kind == Kind::Late && m_loaded->state == Healthy, now)) {
        positionOf(*m_loaded)->kind = Kind::Stored;
        positionOf(*m_loaded)->offer = m_stored;
        apply(*m_loaded, EndsBake);
        accept(*m_loaded);
    }
    advanceTo(now);
}

/// The program is healthy with an earlier version than this one.
void Ledger::concludeComparison(const Entry &entry)
{
    positionOf(entry)->hasLostComparison = true;
    // The trials of a shelved version prove nothing. But the instance serves now, so the next one needs a turn.
    if (entry.state == Shelved && entry.kind == Kind::Late && m_turn.reason() == TurnReason::Budget) {
        m_turn = TurnRule(TurnReason::Budget);
        return apply(entry, Reopened);
    }
    if (entry.state != Shelved || !m_options.hasPeers || m_options.probation == Duration() || &entry != storedEntry())
        return apply(entry, EarlierWorks);
    positionOf(entry)->healthyFor = entry.healthyFor.value_or(Duration());
    positionOf(entry)->retrials = 0;
    apply(entry, FailsFinally);
}

/// A check has passed. isChecked: it says more than that the program is running.
void Ledger::noteHealth(bool isChecked, Time now)
{
    constexpr std::chrono::seconds readingTime{2}; // The program may not have read its files yet.
    if (m_loadedAt && ((isChecked && m_hasStartedWithIt) || now >= m_contentSince + readingTime))
        positionOf(*m_loaded)->healthyFor = std::max(m_loaded->healthyFor, std::optional(now - m_contentSince));
}

/// Returns nothing unless only time has to pass.
std::optional<Ledger::Time> Ledger::probationEnd() const
{
    if (!m_loaded || m_loaded->kind != Kind::Stored || stateAfter(m_loaded->state, EndsProbation) == m_loaded->state)
        return std::nullopt;
    if (!has(Proven)) // The first version has nothing to return to.
        return m_loadedAt;
    if (!m_loadedAt || m_loaded->offer->version().empty()) // A local copy may be an edit, so it replaces no proven one.
        return std::nullopt;
    const bool hasPassed = m_loaded->state == Healthy || m_options.probation == Duration();
    return hasPassed ? std::optional(*m_loadedAt + m_options.probation) : std::nullopt;
}

void Ledger::advanceTo(Time now)
{
    if (const std::optional<Time> end = probationEnd(); end && now >= *end) {
        for (const Entry *earlier : storedBefore(*m_loaded))
            supersede(*earlier, *m_loaded);
        apply(*m_loaded, EndsProbation);
    }
    if (now >= m_replacedAt + maxReloadTime)
        m_replacedCandidate = nullptr;
    settle();
}

/// Returns the version with which a failing health check matters, or null.
SharedOffer Ledger::watched() const
{
    if (const Entry *entry = culprit(HostCause::Check))
        return entry->offer;
    return isReturning() ? m_loaded->offer : nullptr;
}

/// Returns whether the program has an earlier version, whose health decides on a later one.
bool Ledger::isReturning() const
{
    return findLast([this](const Entry &entry) { return dependsOnEarlier(entry); }) && m_loaded
        && isUsable(m_loaded->state);
}

/// A version that waits for its second trial comes back at once if the earlier one fails, as with a removed password.
bool Ledger::dependsOnEarlier(const Entry &entry) const
{
    return awaitsCheck(entry) || (isSuspected(entry) && m_turn.state() != LateState::HeldBack);
}

/// Returns the version that may have caused a failure and can be replaced, or null. It may have failed before.
const Ledger::Entry *Ledger::culprit(const HostCause &cause) const
{
    const Entry *written = m_options.waitsForStart ? m_loaded : m_written;
    if (!written)
        return nullptr;
    const bool isUntried = !isEstablished(written->state);
    const bool hasLoadedContent = m_loaded && !differ(*written->offer, *m_loaded->offer);
    const Entry *entry = m_loaded;
    if (cause == HostCause::Reload)
        entry = isUntried && !hasLoadedContent ? written : nullptr;
    else if (cause == HostCause::Exit && written->kind == Kind::Stored && m_replacedCandidate)
        entry = m_replacedCandidate;
    else if (written->kind != Kind::Stored || (isUntried && (cause == HostCause::Exit || hasLoadedContent)))
        entry = written;
    if (cause == HostCause::Check && !isUntried && entry && !isUsable(entry->state))
        entry = written; // A service that is down loads nothing, but would start with these files.
    if (!entry || isAcquittedOf(*entry, cause) || (cause == HostCause::Check && !isUsable(entry->state)))
        return nullptr;
    const Entry *proven = findLast([](const Entry &one) { return one.state == Proven; });
    if (entry->kind == Kind::Late && proven && !differ(*proven->offer, *entry->offer))
        return nullptr; // An undo
    const bool isOnProbation = proven && entry != proven && m_options.probation > Duration();
    return entry->kind != Kind::Stored || cause == HostCause::Reload || isOnProbation ? entry : nullptr;
}

/// Returns true if a version of a kind up to lastKind explains the failure. Then another one is wanted.
bool Ledger::blame(const RefusedVersion &failure, Kind lastKind, Time now)
{
    advanceTo(now);
    const bool isReload = failure.cause == HostCause::Reload;
    for (const Entry &entry : m_entries) {
        if (isReload && entry.kind == Kind::Candidate && hasFailedReload(entry, Suspect))
            apply(entry, Dismissed); // The old files fail, too. But its rollout rolls back in any case.
    }
    const Entry *entry = culprit(failure.cause);
    if (!entry || entry->kind > lastKind)
        return false;
    if (entry->kind == Kind::Stored)
        proveOriginal();
    if (entry->kind == Kind::Stored && !has(Proven))
        return false;
    positionOf(*entry)->exits += failure.cause == HostCause::Exit ? 1 : 0;
    if (entry->exits >= 2 && !entry->healthyFor)
        positionOf(*entry)->restsUntil = now + restAfterExit;
    fail(*entry, entry->kind == Kind::Candidate && !isReload ? FailsFinally : Fails, failure);
    settle();
    return true;
}

/// The first cause of a refusal stays. Only the last refusal of a candidate, and of a stored version, is of interest.
void Ledger::fail(const Entry &entry, VersionEvent event, RefusedVersion failure)
{
    if (hasFailedTrial(entry.state) && entry.state != Acquitted)
        return;
    failure.version = entry.offer->version();
    positionOf(entry)->failure = std::move(failure);
    apply(entry, event);
    for (const Entry &other : std::ranges::subrange(m_entries.begin(), positionOf(entry))) {
        if (other.kind == entry.kind && (other.state == entry.state || other.state == Barred) && other.state != Suspect)
            supersede(other, entry);
    }
}

/// No version explains the failure. Returns true if this shows that the earlier version is no better than a later one.
bool Ledger::acquit(const RefusedVersion &failure, Time now)
{
    bool hasAcquitted = false;
    for (const Entry &entry : m_entries) {
        // Without --fallback, only a late version is refused for an exit or a health check.
        const bool wasLate = m_options.probation == Duration() && entry.failure.cause != HostCause::Reload;
        const Duration patience = wasLate ? std::chrono::seconds(defaultRolloutTimeout) : m_options.probation;
        const bool isEarlyExit = failure.cause == HostCause::Exit && m_loadedAt && now < *m_loadedAt + patience;
        const bool isCleared = failure.cause == HostCause::Reload
            ? hasFailedReload(entry, Suspect)
            : (dependsOnEarlier(entry) && isReturning()) || isEarlyExit;
        if (!isCleared || entry.kind == Kind::Candidate || !isOfProgram(entry.failure)
            || (failure.cause == HostCause::Check && now < entry.restsUntil)
            || stateAfter(entry.state, EarlierFails) == entry.state)
            continue;
        const bool isAvailable
            = entry.offer->failure.empty() && (!m_stored || entry.offer->version() <= m_stored->version());
        positionOf(entry)->failure.cause = failure.cause;
        apply(entry, isAvailable ? EarlierFails : Superseded);
        hasAcquitted = true;
    }
    // A version in between stays a fallback. It may be the last good one whose password is valid.
    for (const Entry *earlier : hasAcquitted &&good() ? storedBefore(*goodEntry()) : std::vector<const Entry *>()) {
        if (earlier->state == Acquitted && earlier->healthyFor)
            apply(*earlier, CheckPasses);
    }
    settle();
    return hasAcquitted;
}

/// Returns whether a stored version has failed to load, and the files have the version before it.
bool Ledger::hasReturnedFromReload() const
{
    return findLast([](const Entry &entry) { return entry.kind != Kind::Candidate && hasFailedReload(entry, Suspect); })
        && m_written == goodEntry() && !m_writtenOffer->isOriginal();
}

/// The service was down, and has come up with the earlier version. So the suspect gets one more trial.
void Ledger::retrySuspect()
{
    for (Entry &entry : m_entries) {
        if (entry.kind != Kind::Candidate && hasFailedReload(entry, Suspect) && entry.retries == 0) {
            ++entry.retries;
            apply(entry, Retried);
        }
    }
}

/// Returns whether the program has fallen back to other secrets than those with which it has last been healthy.
bool Ledger::hasLeftRotation(const HostCause &cause) const
{
    return isReturning() && findLast([&](const Entry &entry) {
               return awaitsCheck(entry) && entry.healthyFor
                   && entry.offer->configuration.pins != m_loadedOffer->configuration.pins
                   && (cause != HostCause::Exit || entry.exits <= 1);
           });
}

/// Returns whether only the failure of the earlier version speaks for one that is probably bad.
bool Ledger::hasWeakAcquittal() const
{
    return m_options.hasPeers && findLast([](const Entry &entry) {
               return isAcquittedOf(entry, HostCause::Check) && (!entry.healthyFor || entry.hasLostComparison);
           });
}

/// The common cause of these failures may have gone, so the earlier version is worth another look.
void Ledger::endAcquittals(HostCause::Kind cause)
{
    for (const Entry &entry : m_entries) {
        const bool asksPeers = entry.kind == Kind::Stored && needsEvidence(entry);
        if (isAcquittedOf(entry, cause))
            apply(entry, cause == HostCause::Reload || asksPeers ? Retried : KeepsFailing);
    }
}

/// Returns whether the program may start with what is written, even if another version is wanted.
bool Ledger::canStart() const
{
    if (!m_written)
        return m_options.content == Content::OnlyTemplates;
    return isUsable(m_written->state) || !isOfProgram(m_written->failure);
}

std::optional<RefusedVersion> Ledger::refusal() const
{
    std::optional<RefusedVersion> last;
    if (m_unwritable && m_unwritable == m_stored && m_unwritable == good())
        last = {HostCause::Write, "The file cannot be written.", m_stored->version()};
    for (const Entry &entry : m_entries) {
        if (isReported(entry) && (!last || last->version <= entry.failure.version))
            last = entry.failure;
    }
    const bool isOvertaken = last && isTrying() && last->version < m_writtenOffer->version();
    return isOvertaken ? std::nullopt : last;
}

bool Ledger::isReported(const Entry &entry) const
{
    if (entry.kind == Kind::Candidate)
        return entry.state == Suspect || entry.state == Refused || (entry.state == Barred && &entry == m_offered);
    // A reload fails for many reasons, so a mere suspicion must not cause an automatic revert.
    const bool isRefused = entry.state == Rejected || entry.state == Refused
        || (entry.state == Suspect && !hasFailedReload(entry, Suspect));
    const std::string &version = entry.offer->version();
    return isRefused && !version.empty() && (!m_stored || version <= m_stored->version())
        && (&entry == storedEntry() || !good() || version > good()->version());
}

/// Leaves out the wait for advice, which concerns all applications.
std::optional<DoubtState> Ledger::doubtState() const
{
    if (m_options.hasPeers && findLast(awaitsCheck))
        return DoubtState::Comparing;
    const auto isExcused
        = [this](const Entry &entry) { return isAcquittedOf(entry, HostCause::Check) && needsEvidence(entry); };
    return findLast(isExcused) ? std::optional(DoubtState::Excused) : std::nullopt;
}

/// Returns the stored versions to which the program may still return.
std::vector<SharedOffer> Ledger::fallbacks() const
{
    std::vector<SharedOffer> versions;
    for (const Entry &entry : m_entries) {
        if (entry.kind == Kind::Stored && isEstablished(entry.state) && entry.offer->version() != usedVersion())
            versions.push_back(entry.offer);
    }
    return versions;
}

Ledger::Memory Ledger::memory() const
{
    Memory memory = m_memory.value_or(Memory());
    if (storedVersion() < m_healthyBefore) // No node has sent that version in this run.
        memory.healthyVersion = m_healthyBefore;
    for (const Entry &entry : m_entries) {
        // Without a probation, the next run takes the last of these versions for proven.
        const bool isGood = m_options.probation > Duration() ? isEstablished(entry.state) : entry.state == Proven;
        // The next run takes only those for healthy that a later one follows.
        const bool followsHealthy = entry.failure.cause == HostCause::Exit && memory.versions.size() > 1;
        const bool isKept = isGood || (entry.state == Acquitted && (&entry == m_loaded || followsHealthy));
        if (entry.kind == Kind::Stored && isKept && (entry.state == Proven || !entry.offer->version().empty()))
            memory.versions.push_back(entry.offer);
        if (entry.state != Proven && entry.state != Withdrawn
            && (needsEvidence(entry) || (entry.retrials > 0 && !isReported(entry))))
            memory.healthyVersion = std::max(memory.healthyVersion, entry.offer->version());
        const bool isRefused = isReported(entry) || entry.state == Refused || entry.state == Barred;
        if (!isRefused || !isOfProgram(entry.failure))
            continue;
        if (entry.kind == Kind::Candidate) {
            memory.candidateRefusal = entry.failure;
        } else if (!memory.refusal || memory.refusal->version < entry.failure.version) {
            memory.refusal = entry.failure;
            memory.refused = entry.kind == Kind::Late ? m_stored : entry.offer;
        }
    }
    return memory;
}

} // namespace nesoi::client
