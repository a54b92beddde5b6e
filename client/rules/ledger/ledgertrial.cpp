// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// What becomes of a version once it is written, as long as the program does not fail.

#include "rules/ledger/ledger.h"

#include <cassert>

namespace nesoi::client
{

namespace
{

constexpr std::chrono::seconds maxReloadTime{30}; ///< How long a running program may keep a candidate that was replaced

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

void Ledger::writeFailed(std::string detail)
{
    m_writeFailure = std::move(detail);
    if (const Entry *entry = wantedEntry(); entry->isCandidate())
        fail(*entry, FailsFinally, {HostCause::Write, m_writeFailure});
    else if (entry->isLate())
        loseTurnUnwritten();
    else if (entry->offer == m_stored)
        m_unwritable = m_stored;
    else
        m_unwritableEarlier = entry->offer;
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
    if (m_written->hasFailedReload(Restored))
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
        if (&other != m_written && other.hasFailedReload(Comparing))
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
        if (isHealthy && entry.awaitsCheck() && isUsable(m_loaded->state()))
            concludeComparison(entry, now);
    }
    if (isHealthy)
        m_startingSince.reset();
    if (isHealthy && m_loaded->isRegular() && isEstablished(m_loaded->state()))
        noteServing();
    if (m_turn.processCheck(m_loaded->isLate() && m_loaded->state() == Healthy, now))
        passTurn();
    advanceTo(now);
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

} // namespace nesoi::client
