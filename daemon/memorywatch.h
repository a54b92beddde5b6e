// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "storage/descriptor.h"
#include "store/storagelimits.h"

#include <QDeadlineTimer>
#include <QTimer>

#include <atomic>
#include <functional>
#include <mutex>

namespace nesoi
{

/// Returns the memory of the machine or of this process's control group.
[[nodiscard]] qint64 usableMemory();

/// Measures how much memory this process uses, and how much its limits allow. It follows changes of the limits.
///
/// Threads: create it on one with an event loop. Any thread may call measure().
class MemoryWatch
{
public:
    explicit MemoryWatch(const Store &store);

    /// Makes it ask a function for MemoryUse::oldVersions from time to time. Call it on the thread that has created it.
    void countOldVersionsWith(std::function<qint64()> count);

    /// Returns a result that is at most some milliseconds old, so each write can afford the call. Logs a warning from
    /// time to time while the use is high.
    [[nodiscard]] MemoryUse measure();
    /// The same for large allocations. Under a ulimit, they fit only into some of the gaps that freed memory has left.
    [[nodiscard]] MemoryUse measureForRequests();
    /// Makes the allocator return what is freed from now on, and drops the last result, which may show a past peak.
    void discountFreedMemory();

private:
    void readSlowValues();
    void releaseIfDue();
    void warn() const;

    const Store &m_store;
    const Descriptor m_status; ///< Stays open, because clients may use up all descriptors.
    std::function<qint64()> m_countOldVersions = [] { return 0; };
    QTimer m_slowValuesTimer;
    std::atomic<qint64> m_gaps = 0; ///< Addresses that a ulimit counts, although they are neither stacks nor resident

    std::mutex m_mutex; ///< Guards what follows.
    qint64 m_usable = 0; ///< usableMemory()
    MemoryUse m_use;
    QDeadlineTimer m_nextRelease;
    QDeadlineTimer m_nextMeasurement;
    QDeadlineTimer m_nextWarning;
};

} // namespace nesoi
