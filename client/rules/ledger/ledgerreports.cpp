// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// What the instance reports to the nodes, and what it remembers for its next run.

#include "rules/ledger/ledger.h"

#include <algorithm>
#include <functional>

namespace nesoi::client
{

std::optional<RefusedVersion> Ledger::refusal() const
{
    std::optional<RefusedVersion> last;
    if (isUnwritable())
        last = {HostCause::Write, m_writeFailure, m_stored->version()};
    for (const Entry &entry : m_entries) {
        if (isReported(entry) && (!last || last->version <= entry.failure.version))
            last = entry.failure;
    }
    const bool isOvertaken = last && isTrying() && last->version < m_writtenOffer->version();
    return isOvertaken ? std::nullopt : last;
}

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
        || (entry.state() == Comparing && !entry.hasFailedReload(Comparing));
    const std::string &version = entry.offer->version();
    return isRefused && !version.empty() && (!m_stored || version <= m_stored->version())
        && (&entry == storedEntry() || !good() || version > good()->version());
}

std::optional<DoubtState> Ledger::doubtState() const
{
    if (m_options.hasPeers && findLast(std::mem_fn(&Entry::awaitsCheck)))
        return DoubtState::Comparing;
    const auto isExcused
        = [this](const Entry &entry) { return entry.isRestoredAfter(HostCause::Check) && needsSecondFailure(entry); };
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
    memory.retriedVersion = m_retriedVersion;
    memory.restoredVersion = m_writtenOffer && m_writtenOffer->version() >= m_restoredBefore ? "" : m_restoredBefore;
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
        if (entry.state() == Restored && &entry != m_written)
            memory.restoredVersion = entry.offer->version();
        if (entry.state() != Proven && entry.state() != Replaced
            && (needsSecondFailure(entry) || (entry.evidence.secondTrials() > 0 && !isReported(entry))))
            memory.healthyVersion = std::max(memory.healthyVersion, entry.offer->version());
        const bool isRefused = isReported(entry) || entry.state() == Refused || entry.state() == OldRefusal;
        if (!isRefused || !entry.hasFailedInProgram())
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
