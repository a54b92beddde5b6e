// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Where versions come from, and which one the program gets. The other files have what happens after that.

#include "rules/ledger/ledger.h"

#include <array>
#include <cassert>
#include <iterator>
#include <memory>

namespace nesoi::client
{

namespace
{

/// Returns an offer that no program may get, for a version of which only the refusal is known.
SharedOffer offerWithoutContent(const RefusedVersion &refusal)
{
    return std::make_shared<const Offer>(
        Offer{.configuration = {.version = refusal.version}, .failure = "Its content is unknown."});
}

/// Returns whether the program must not get the version, unless the earlier one fails.
bool isRefusal(const LedgerEntry &entry)
{
    return entry.state() == VersionState::Refused
        || (entry.state() == VersionState::Comparing && entry.failure.cause != HostCause::Reload);
}

} // namespace

void Ledger::Memory::retryRefused()
{
    if (!refusal || refusal->version == retriedVersion)
        return;
    retriedVersion = refusal->version;
    refusal.reset();
    refused.reset();
    comparison.reset();
}

Ledger::Ledger(Options options, Memory memory)
    : m_options(options)
    , m_healthyBefore(memory.healthyVersion)
    , m_stoppedVersion(memory.stoppedVersion)
    , m_retriedVersion(memory.retriedVersion)
    , m_restoredBefore(memory.restoredVersion)
    , m_habits(memory.habits)
{
    if (const std::optional<RefusedVersion> &refusal = memory.candidateRefusal)
        m_entries.emplace_back(offerWithoutContent(*refusal), OldRefusal, VersionOrigin::Rollout, *refusal);
    if (memory.versions.empty())
        return;
    const std::size_t maxVersions = m_options.probation == Duration() ? 1 : 3;
    while (memory.versions.size() > maxVersions)
        memory.versions.erase(memory.versions.end() - 2);
    m_loadedOffer = memory.versions.back();
    m_memory = std::move(memory);
}

/// Enters the versions of the last run. From now on, the program can start with them.
void Ledger::recall()
{
    if (!m_memory)
        return;
    const std::vector<SharedOffer> &versions = m_memory->versions;
    const auto next = m_entries.begin();
    for (const SharedOffer &offer : versions) {
        const VersionState unproven = offer == versions.back() ? Loaded : Healthy;
        m_loaded = &*m_entries.emplace(next, offer, offer == versions.front() ? Proven : unproven);
        if (m_loaded->state() == Healthy)
            evidenceOf(*m_loaded).passedCheck();
    }
    if (const std::optional<RefusedVersion> &refusal = m_memory->refusal) {
        const SharedOffer offer = m_memory->refused ? m_memory->refused : offerWithoutContent(*refusal);
        // It is regular now. Without a probation, such a version could not fall back again after it was restored.
        const VersionState state = m_memory->comparison && m_options.probation > Duration() ? Comparing : Refused;
        Entry &entry = *m_entries.emplace(next, offer, state, VersionOrigin::Store, *refusal);
        entry.evidence.missedStart(m_memory->comparison.value_or(std::chrono::seconds()));
    }
    m_memory.reset();
}

void Ledger::store(const SharedOffer &offer, TurnReason reason, bool hasOtherPatches)
{
    const bool waits = reason == TurnReason::Budget && isInFirstTrial() && offer->version() > m_stored->version()
        && differ(*offer, *good()) && !hasServedWith(*offer);
    const Arrival arrival{offer, reason, m_next ? m_next->hasOtherPatches && hasOtherPatches : hasOtherPatches};
    m_next = waits ? std::optional(arrival) : std::nullopt;
    if (!waits)
        take(arrival);
}

void Ledger::takeNext(bool isFailing)
{
    if (m_next && (isFailing || !isInFirstTrial()))
        take(*std::exchange(m_next, std::nullopt));
}

void Ledger::take(const Arrival &arrival)
{
    const SharedOffer &offer = arrival.offer;
    TurnReason reason = arrival.reason;
    if (m_memory && m_memory->refusal && m_memory->refusal->version >= offer->version())
        recall();
    const SharedOffer wantedBefore = wanted();
    const bool wasInTurn = wantedBefore && wantedEntry()->isLate();
    const bool wasWaiting = isWaiting() && m_turn.reason() == TurnReason::Budget;
    const Entry *own = entryNamed(offer->version());
    if (own && own->isLate())
        return;
    if (own && own->state() == Invalid && !own->offer->failure.empty() && offer->failure.empty()) {
        apply(*own, IsReplaced); // Its secret has arrived.
        own = entryNamed(offer->version());
    }
    // A version that changes only the patches of other instances ends neither a refusal nor the wait for a turn.
    const bool isForOthers = !own && arrival.hasOtherPatches && m_stored && !differ(*m_stored, *offer);
    const Entry *known = isForOthers ? storedEntry() : own;
    const bool isRecalled = own && m_turn.reason() == TurnReason::None && reason == TurnReason::Budget;
    m_stored = offer;
    m_restoredVersion.reset();
    const bool wasLate = known && known->isLate();
    const bool hasResult = known && hasFailed(known->state());
    for (const Entry &entry : m_entries) {
        if (entry.isCandidate() || (hasResult && &entry == known))
            continue;
        if (entry.state() == Unverified)
            apply(entry, IsReplaced);
        if (entry.isLate())
            apply(entry, TurnEvent::IsOvertaken);
    }
    if (reason == TurnReason::Budget && m_isDisplaced) // It has no clients, and would never get a turn.
        reason = TurnReason::None;
    if (!own && !hasResult && wasWaiting && reason == TurnReason::Budget) {
        m_turn.continueWithNext();
    } else if ((!own && !hasResult) || isRecalled) {
        m_turn = TurnRule(wasLate && reason == TurnReason::None ? m_turn.reason() : reason);
        m_waitsSince = offer->version();
    }
    // A write that is only repeated must not end the trial of its content.
    const bool isUntried = m_written && (differ(*offer, *wantedBefore) || (wasInTurn && reason == TurnReason::Budget));

    if (hasResult) {
        keepResult(*known);
    } else if (!offer->failure.empty()) {
        fail(m_entries.emplace_back(offer), FailsVerification, {offer->failureCause, offer->failure});
    } else if (const Entry *later = own ? nullptr : laterRefusalOf(*offer)) {
        fail(m_entries.emplace_back(offer), FailsFinally, later->failure);
    } else if (m_turn.reason() != TurnReason::None && !own && isUntried) {
        enqueue(m_entries.emplace_back(offer));
    } else {
        m_entries.emplace_back(offer);
    }
    settle();
}

/// Finds the result of a version from a node that is behind.
const Ledger::Entry *Ledger::laterRefusalOf(const Offer &offer) const
{
    return findLast([&](const Entry &entry) {
        return entry.isRegular() && isRefusal(entry) && entry.offer->version() > offer.version()
            && !differ(*entry.offer, offer);
    });
}

/// Lets an entry stand for the stored version, which is the same for this instance.
void Ledger::keepResult(const Entry &entry)
{
    m_entries.splice(m_entries.end(), m_entries, positionOf(entry));
    if (m_stored->failure.empty())
        m_entries.back().offer = entry.isLate() ? storedAsCandidate() : m_stored;
    m_entries.back().failure.version = entry.offer->version();
    for (const Entry &other : m_entries) {
        if (other.offer->version().empty() && other.state() != Proven && has(Proven))
            apply(other, IsReplaced); // A local copy has only served until a node responded.
    }
}

void Ledger::setRollout(std::string base, SharedOffer candidate)
{
    m_base = std::move(base);
    m_offered = findLast([&candidate](const Entry &entry) {
        return candidate && entry.isCandidate() && entry.offer->version() == candidate->version()
            && (entry.offer == candidate || hasFailed(entry.state()));
    });
    // Only the last refusal is kept. After a restart, a node that is behind may still offer an earlier candidate.
    const auto isLaterRefusal = [&candidate](const Entry &entry) {
        return entry.state() == OldRefusal && entry.offer->version() > candidate->version();
    };
    if (candidate && !m_offered && !findLast(isLaterRefusal)) {
        m_offered = &m_entries.emplace_back(std::move(candidate), Unverified, VersionOrigin::Rollout);
        if (const Offer &offer = *m_offered->offer; !offer.failure.empty())
            fail(*m_offered, FailsFinally, {offer.failureCause, offer.failure});
    }
    settle();
}

void Ledger::setDisplaced(bool isDisplaced)
{
    m_isDisplaced = isDisplaced;
    settle();
}

void Ledger::useLocalCopy(const SharedOffer &copy)
{
    if (good())
        return;
    addCopy(copy);
    settle();
}

void Ledger::keepFiles(const SharedOffer &copy)
{
    assert(!m_written);
    m_written = addCopy(copy);
    m_writtenOffer = offerOf(m_written);
    settle();
}

/// Returns the entry with the content of a local copy, which may be refused. Returns null if there is no copy.
const Ledger::Entry *Ledger::addCopy(const SharedOffer &copy)
{
    recall();
    const Entry *known = findLast([&](const Entry &entry) {
        return copy && entry.isRegular() && (isEstablished(entry.state()) || isRefusal(entry))
            && !differ(*entry.offer, *copy);
    });
    if (known || !copy)
        return known;
    const Entry *last = findLast([](const Entry &entry) { return isEstablished(entry.state()); });
    const VersionState state = last && last == storedEntry() ? Replaced : Ready;
    return &*m_entries.emplace(last ? std::next(positionOf(*last)) : m_entries.begin(), copy, state);
}

void Ledger::keepAfterRecovery(const SharedOffer &kept, std::string restoredVersion)
{
    useLocalCopy(kept);
    if (good()->version().empty() && !differ(*good(), *kept))
        positionOf(*goodEntry())->offer = kept;
    m_restoredVersion = std::move(restoredVersion);
    if (!m_stored)
        m_stored = good();
    settle();
}

void Ledger::verified(const std::optional<RefusedVersion> &failure)
{
    const Entry *entry = entryToVerify();
    assert(entry);
    if (failure && failure->cause == HostCause::Write && entry->isLate())
        loseTurnUnwritten();
    else if (failure)
        fail(*entry, entry->isRegular() ? FailsVerification : FailsFinally, *failure);
    else
        accept(*entry, PassesVerification);
    settle();
}

/// Makes a version Ready with this event, and lets it replace others.
void Ledger::accept(const Entry &entry, VersionEvent event)
{
    recall();
    apply(entry, event);
    Entry *twin = nullptr;
    for (Entry &other : m_entries) {
        if (other.isCandidate() && hasFailed(other.state()))
            supersede(other, entry);
        if (!other.isRegular() || !entry.isRegular() || &other == &entry)
            continue;
        const bool isInUse = isEstablished(other.state()) || (&other == m_written && isUsable(other.state()));
        if (twin || !isInUse)
            supersede(other, entry);
        else if (!differ(*other.offer, *entry.offer))
            twin = &other;
    }
    if (twin) { // An undo continues where its content was, and the versions in between are gone.
        twin->offer = entry.offer;
        for (const Entry **use : {&m_written, &m_loaded, &m_replacedCandidate})
            *use = *use == &entry ? twin : *use;
        m_entries.erase(positionOf(entry));
    }
}

/// A node that is behind sends an older version. That ends no refusal of a newer one.
void Ledger::supersede(const Entry &entry, const Entry &successor)
{
    if ((!entry.isCandidate() && !isRefusal(entry)) || entry.offer->version() <= successor.offer->version())
        apply(entry, IsReplaced);
}

void Ledger::apply(const Entry &entry, VersionEvent event)
{
    const VersionState from = entry.state();
    positionOf(entry)->apply(event);
    if (entry.state() != from)
        m_transitions.push_back({from, entry});
}

void Ledger::apply(const Entry &entry, TurnEvent event)
{
    positionOf(entry)->apply(event);
    m_transitions.push_back({entry.state(), entry});
}

/// Takes the steps that need no event, and drops the entries that no longer matter.
void Ledger::settle()
{
    // The host is free while the canary restarts. That must not make this instance a second canary.
    if (m_isDisplaced && m_offered)
        m_foreignCandidate = m_offered->offer->version();
    for (Entry &entry : m_entries) {
        if (!m_healthyBefore.empty() && entry.offer->version() == m_healthyBefore)
            entry.evidence.passedCheck();
    }
    settleTurn();
    for (const Entry *entry = entryToVerify(); entry && entry->state() == Unverified; entry = entryToVerify()) {
        if (m_options.verifies && (!good() || (differ(*entry->offer, *good()) && differ(*entry->offer, *wanted()))))
            break;
        accept(*entry, PassesVerification);
    }
    const std::array inUse{m_written, m_loaded, m_replacedCandidate, m_offered};
    m_entries.remove_if([&inUse](const Entry &entry) {
        const bool isOver = entry.state() == Replaced || (entry.isCandidate() && !hasFailed(entry.state()));
        return isOver && std::ranges::count(inUse, &entry) == 0;
    });
    checkInvariants();
}

void Ledger::checkInvariants() const
{
    assert(std::ranges::count(m_entries, Proven, &Entry::state) <= 1);
    assert(!m_written || good()); // The program always has a version to return to.
    for ([[maybe_unused]] const Entry &entry : m_entries) {
        assert(!isUsable(entry.state()) || entry.offer->failure.empty());
        assert(!isUsable(entry.state()) || entry.offer->isCandidate() != entry.isRegular());
        assert(!entry.isLate() || &entry == storedEntry());
        assert(entry.turn() != Turn::Waiting || entry.state() == Unverified);
        assert(entry.isRegular() || (entry.state() != Proven && entry.state() != Invalid));
        assert(!entry.isRegular() || !isEstablished(entry.state()) || has(Proven));
    }
}

const Ledger::Entry *Ledger::wantedEntry() const
{
    if (const Entry *candidate = candidateEntry(); candidate && isUsable(candidate->state()))
        return candidate;
    if (!isTrying())
        return goodEntry();
    // The next stored version may be the promoted candidate. The good one must not come in between.
    const Entry *stored = storedEntry();
    // A revert is older than the candidates of the version that it replaces.
    const bool replacesBase = m_turn.reason() == TurnReason::Budget && !m_base.empty() && m_base < m_stored->version();
    const bool isPending = stored && stored->state() == Unverified
        && (stored->isRegular() || replacesBase || m_writtenOffer->version() < m_stored->version());
    // A base may have been lost with a disk. Its own candidate must not wait for it after the end of the rollout.
    const bool awaitsBase = m_base > m_stored->version() && (m_offered || m_writtenOffer->version() < m_base);
    return isPending || awaitsBase ? m_written : goodEntry();
}

bool Ledger::wantsEarlierContent() const
{
    const Entry *entry = wantedEntry();
    const std::vector<SharedOffer> kept = memory().versions;
    const bool wasRestored = !m_restoredBefore.empty() && entry->offer->version() == m_restoredBefore;
    return entry->state() == Restored || wasRestored || (!kept.empty() && entry->offer == kept.front())
        || (m_written && entry->offer->version() < m_writtenOffer->version());
}

const Ledger::Entry *Ledger::goodEntry() const
{
    return findLast([](const Entry &entry) { return entry.isRegular() && isUsable(entry.state()); });
}

/// Returns what the instance is to try: the candidate of the rollout, or else the late version in its turn.
const Ledger::Entry *Ledger::candidateEntry() const
{
    const auto isOpen = [](const Entry *one) { return one && (one->state() == Unverified || isUsable(one->state())); };
    const Entry *stored = storedEntry();
    if (!m_stored || !good() || (stored && stored->isRegular() && stored->state() == Unverified))
        return nullptr;
    if (isOpen(m_offered) && m_offered->offer->version() != m_foreignCandidate) {
        // A rollout from before a recovery may have had the restored version as its base, too.
        const bool followsRecovery = m_base == m_restoredVersion && m_offered->offer->version() > m_stored->version();
        if (followsRecovery || m_base == m_stored->version())
            return m_offered;
    }
    return isOpen(stored) && stored->turn() == Turn::Running && !m_isDisplaced ? stored : nullptr;
}

const Ledger::Entry *Ledger::entryToVerify() const
{
    const Entry *candidate = candidateEntry();
    const Entry *entry = candidate ? candidate : storedEntry();
    const bool isOpen = entry && (entry->state() == Unverified || entry->state() == Invalid);
    return isOpen && entry->turn() != Turn::Waiting && entry->offer->failure.empty() ? entry : nullptr;
}

bool Ledger::differ(const Offer &a, const Offer &b) const
{
    if (&a == &b)
        return false;
    if (a.isOriginal() != b.isOriginal() || !a.failure.empty() || !b.failure.empty())
        return true;
    const bool usesFile = m_options.content == Content::File || m_options.content == Content::FileAndValues;
    if (usesFile && a.configuration.bytes != b.configuration.bytes)
        return true;
    return m_options.content != Content::File
        && (a.configuration.storedFormat != b.configuration.storedFormat
            || !areSameForPrograms(a.configuration.values, b.configuration.values));
}

const Ledger::Entry *Ledger::entryNamed(const std::string &version) const
{
    return findLast([&version](const Entry &entry) {
        return !entry.isCandidate() && entry.state() != Replaced && entry.offer->version() == version;
    });
}

/// Returns the stored versions that a usable stored one can replace, the newest first.
std::vector<const Ledger::Entry *> Ledger::storedBefore(const Entry &entry) const
{
    std::vector<const Entry *> entries;
    for (auto earlier = m_entries.begin(); &*earlier != &entry; ++earlier) {
        if (earlier->isRegular() && entry.isRegular() && isUsable(entry.state()))
            entries.insert(entries.begin(), &*earlier);
    }
    return entries;
}

std::list<Ledger::Entry>::iterator Ledger::positionOf(const Entry &entry)
{
    return std::ranges::find_if(m_entries, [&entry](const Entry &other) { return &other == &entry; });
}

bool Ledger::has(VersionState state) const
{
    return std::ranges::count(m_entries, state, &Entry::state) > 0;
}

} // namespace nesoi::client
