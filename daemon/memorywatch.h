// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "storage/descriptor.h"
#include "store/storagelimits.h"

#include <QDeadlineTimer>
#include <QTimer>

#include <atomic>
#include <mutex>

namespace nesoi
{

/// Under `ulimit -d` or `ulimit -v`, lets each thread reserve less memory in advance. Call it before the first starts.
void reserveLessIfLimited();

/// Returns the memory of the machine or of this process's control group.
[[nodiscard]] qint64 usableMemory();

/// Measures how much memory this process uses, and how much its limits allow. It follows changes of the limits.
///
/// Threads: create it on one with an event loop. Any thread may call measure().
class MemoryWatch
{
public:
    explicit MemoryWatch(const Store &store);

    /// Returns a result that is at most some milliseconds old, so each write can afford the call. Logs a warning from
    /// time to time while the use is high.
    [[nodiscard]] MemoryUse measure();

private:
    /// What `ulimit -d` or `ulimit -v` counts although it never holds data, such as most of each stack. Addresses that
    /// were resident once are not among them, because the allocator uses them again.
    struct UnusableAddresses {
        /// Returns the new estimate. mapped: all that the limit counts. peak: the most resident memory so far.
        [[nodiscard]] qint64 update(qint64 mapped, qint64 peak, qint64 threads, const MemoryUse &last);

        static constexpr qint64 maxForLaterThreads = 28 << 20;

        qint64 forEachThread; ///< The most for its stack and its heap segment. More is an arena for later use.
        qint64 bytes = 0;
        qint64 lastPeak = 0;
        qint64 maxThreads = 0;
        qint64 forLaterThreads = maxForLaterThreads; ///< Pools start them only when they need them.
    };

    const Store &m_store;
    const Descriptor m_status; ///< Stays open, because clients may use up all descriptors.
    std::atomic<qint64> m_usable = usableMemory();
    QTimer m_usableTimer;

    std::mutex m_mutex; ///< Guards what follows.
    MemoryUse m_use;
    UnusableAddresses m_unusableData{14 << 20};
    UnusableAddresses m_unusableAll{48 << 20};
    QDeadlineTimer m_nextMeasurement;
    QDeadlineTimer m_nextWarning;
};

} // namespace nesoi
