// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "clocks.h"
#include "storage/diskhealth.h"

#include <chrono>

namespace nesoi
{

/// Keeps the data file small. Deletes history beyond its budget, the outdated rows of refreshes, and old tombstones.
/// Normally this happens while nothing else is written. Replaced versions of secrets are erased at once. Not
/// thread-safe.
class LogMaintenance
{
public:
    using Time = std::chrono::steady_clock::time_point;

    /// All arguments must outlive this object.
    LogMaintenance(SqliteLog &log, DiskHealth &disk, Store &store, const ClusterClock &clock);

    /// Returns when run() will have something to do if no batch is written before.
    [[nodiscard]] Time due() const;
    /// Performs what is due. Also probes a failing or slow disk.
    void run();

    /// Returns whether the next batch should also delete the outdated rows.
    [[nodiscard]] bool sweepIsDue() const;
    /// Call this after each batch. swept: it should also delete the outdated rows.
    void noteBatch(Time now, bool swept);
    /// Prunes the history if it has become too large to wait until nothing else is written. Call it after each batch.
    void boundHistory();
    /// Deletes the outdated rows and erases replaced secrets, because the node stops.
    void finish();

    [[nodiscard]] quint64 droppedTombstones() const { return m_droppedTombstones; }

private:
    [[nodiscard]] Time eraseAt() const;
    void eraseSecrets();
    [[nodiscard]] Time pruneAt() const;
    void prune();
    void endPeriod();
    void dropTombstones();

    SqliteLog &m_log;
    DiskHealth &m_disk;
    Store &m_store;
    const ClusterClock &m_clock;
    Time m_lastBatch; ///< Time of its commit.
    Time m_lastSweep; ///< When outdated rows were deleted last.
    Time m_nextAttemptToErase; ///< After one that a reader or the disk has prevented.
    Time m_periodEnd; ///< End of the current period of running time (TombstoneGrace).
    bool m_mayHaveOldTombstones = false;
    quint64 m_droppedTombstones = 0;
};

} // namespace nesoi
