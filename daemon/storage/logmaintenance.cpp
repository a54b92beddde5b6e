// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/logmaintenance.h"

#include "store/partindex.h"

#include <algorithm>

namespace nesoi
{

namespace
{

using namespace std::chrono_literals;
using SteadyClock = std::chrono::steady_clock;

/// Idle time before history is pruned, so that a client that writes in a loop does not have to wait for it.
constexpr auto quietBeforePruning = 20ms;
/// Minimum time between deleting outdated rows of refreshes together with a write, because that writes two more pages.
/// If no write comes for a long time, they are deleted separately.
constexpr auto betweenSweeps = 100ms;
constexpr size_t maxOutdated = 512;
constexpr auto quietBeforeSweeping = 10s;
constexpr auto betweenAttemptsToErase = 1s;
constexpr int pruneRows = 2048; ///< At once: takes some milliseconds.
constexpr size_t maxDropped = 10'000; ///< Tombstones at once: takes some tenths of a second.

} // namespace

LogMaintenance::LogMaintenance(SqliteLog &log, DiskHealth &disk, Store &store, const ClusterClock &clock)
    : m_log(log)
    , m_disk(disk)
    , m_store(store)
    , m_clock(clock)
    , m_periodEnd(SteadyClock::now() + std::chrono::microseconds(store.grace().periodUs))
{
}

LogMaintenance::Time LogMaintenance::due() const
{
    if (m_disk.isFailing())
        return std::min(m_disk.nextProbe(), eraseAt());
    return m_mayHaveOldTombstones ? Time() : std::min({eraseAt(), pruneAt(), m_periodEnd, m_disk.nextSpeedProbe()});
}

void LogMaintenance::run()
{
    m_disk.probeWhenDue();
    if (SteadyClock::now() >= eraseAt()) // Also on a full disk: it needs little space, and frees some.
        eraseSecrets();
    if (m_disk.isFailing())
        return;
    if (SteadyClock::now() >= m_disk.nextSpeedProbe())
        m_disk.probeSpeed([this] { return m_log.noteTime(m_clock.now()); });
    if (SteadyClock::now() >= pruneAt())
        prune();
    if (SteadyClock::now() >= m_periodEnd)
        endPeriod();
    if (m_mayHaveOldTombstones)
        dropTombstones();
}

// ---- Secrets

LogMaintenance::Time LogMaintenance::eraseAt() const
{
    return m_log.hasSecretsToErase() ? m_nextAttemptToErase : Time::max();
}

void LogMaintenance::eraseSecrets()
{
    m_disk.run([this] { return m_log.eraseSecrets(); });
    if (m_log.hasSecretsToErase())
        m_nextAttemptToErase = SteadyClock::now() + betweenAttemptsToErase;
}

// ---- History and outdated rows

LogMaintenance::Time LogMaintenance::pruneAt() const
{
    if (m_log.wantsPruning())
        return m_lastBatch + quietBeforePruning;
    return m_log.outdatedRows() > 0 ? m_lastBatch + quietBeforeSweeping : Time::max();
}

void LogMaintenance::prune()
{
    m_disk.run([this] { return m_log.prune(pruneRows); });
}

bool LogMaintenance::sweepIsDue() const
{
    const size_t outdated = m_log.outdatedRows();
    return outdated > 0 && (outdated >= maxOutdated || SteadyClock::now() >= m_lastSweep + betweenSweeps);
}

void LogMaintenance::noteBatch(Time now, bool swept)
{
    m_lastBatch = now;
    if (swept)
        m_lastSweep = now;
}

void LogMaintenance::boundHistory()
{
    while (!m_disk.isFailing() && m_log.mustPrune())
        prune();
}

void LogMaintenance::finish()
{
    if (!m_disk.isFailing() && m_log.outdatedRows() > 0)
        prune();
    if (m_log.hasSecretsToErase())
        eraseSecrets();
}

// ---- Old tombstones

/// Records the last row once per period of running time.
void LogMaintenance::endPeriod()
{
    const TombstoneGrace &grace = m_store.grace();
    m_periodEnd = SteadyClock::now() + std::chrono::microseconds(grace.periodUs);
    m_mayHaveOldTombstones = !m_disk.run([&] { return m_log.endPeriod(std::max(grace.grace, grace.shortGrace) + 1); });
}

/// Drops old tombstones. Each call scans the log, so it drops many. Clients' writes come in between.
void LogMaintenance::dropTombstones()
{
    std::vector<RecordPointer> tombstones
        = droppableTombstones(m_store.tombstones(), m_store.grace(), m_clock.now(), m_log.lastRows());
    m_mayHaveOldTombstones = tombstones.size() > maxDropped;
    tombstones.resize(std::min(tombstones.size(), maxDropped));
    if (tombstones.empty() || m_disk.run([&] { return m_log.drop(tombstones); }))
        return;
    m_store.drop(tombstones);
    m_droppedTombstones += tombstones.size();
}

} // namespace nesoi
