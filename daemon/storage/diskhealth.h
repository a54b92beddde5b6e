// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/diskspeed.h"
#include "storage/sqlitelog.h"

#include <atomic>
#include <chrono>
#include <functional>
#include <mutex>
#include <optional>

namespace nesoi
{

/// Performs disk operations, and knows whether the disk hangs, is slow or refuses writes. Logs each change.
///
/// Threads: run(), probeWhenDue() and probeSpeed() one at a time; isFailing(), nextProbe() and nextSpeedProbe() only in
/// between. watch() on one other thread. Any thread may call the other functions, also while an operation runs.
class DiskHealth
{
public:
    using Time = std::chrono::steady_clock::time_point;
    /// An operation with a transaction of its own.
    using Operation = std::function<std::optional<StorageError>()>;

    /// log: must outlive this object.
    explicit DiskHealth(SqliteLog &log);

    /// Performs a disk operation and records its result.
    std::optional<StorageError> run(const Operation &operation);
    /// While isFailing(), tests once a second whether the disk accepts writes again. This is also needed
    /// under load: a write that fails because the disk is full frees no space, but a probe may.
    void probeWhenDue();
    /// Returns whether an operation has failed, and none has succeeded since that was as large as the refused ones.
    [[nodiscard]] bool isFailing() const { return m_failingSince.has_value(); }
    [[nodiscard]] Time nextProbe() const { return m_nextProbe; }

    /// Measures a commit of the smallest size (DiskSpeed). Call it at nextSpeedProbe().
    void probeSpeed(const Operation &commit);
    [[nodiscard]] Time nextSpeedProbe() const;
    [[nodiscard]] bool isSlow() const { return m_isSlow; }

    /// Returns an error if watch() has found that the current operation hangs.
    [[nodiscard]] std::optional<StorageError> errorIfHanging() const;
    /// Returns why the disk does not accept writes, or nothing if it does.
    [[nodiscard]] std::optional<StorageError> error() const;
    /// Finds and logs an operation that has not finished for 5 s. Call it at least once a second. Returns false while
    /// there is an error(), and for a second after each failure.
    [[nodiscard]] bool watch();

private:
    void record(const std::optional<StorageError> &error);

    SqliteLog &m_log;
    std::optional<Time> m_failingSince;
    Time m_nextProbe;
    DiskSpeed m_speed;

    // Only for watch():
    Time m_watchedAt;
    Time::duration m_watchedOperation{}; ///< m_operationBegan at that time.
    Time::duration m_watchedTime{}; ///< How long that operation has taken while this process was running.
    Time m_unhealthyUntil;

    std::atomic<Time::duration> m_operationBegan{}; ///< 0: none is in progress.
    std::atomic<Time::duration> m_hangingOperation{}; ///< m_operationBegan of the last one that has hung.
    std::atomic<bool> m_isSlow = false; ///< The verdict of m_speed, for other threads.
    std::atomic<bool> m_hasFailed = false; ///< Since the last watch().
    mutable std::mutex m_mutex; ///< Guards m_error.
    std::optional<StorageError> m_error; ///< Of the last failed operation, while isFailing().
};

} // namespace nesoi
