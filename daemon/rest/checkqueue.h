// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/problem.h"

#include <QByteArray>
#include <QDeadlineTimer>
#include <QThreadPool>

#include <chrono>
#include <deque>
#include <functional>
#include <map>
#include <mutex>
#include <optional>

namespace nesoi
{

/// Runs slow checks on threads that exist only while they are needed. The checks of one lane run one after the
/// other, and lanes take turns. So one application cannot keep the others waiting.
///
/// Threads: any.
class CheckQueue
{
public:
    /// refusal: why the task must give up without its work.
    using Task = std::function<void(std::optional<Problem> refusal)>;

    struct Settings {
        const char *name; ///< Of the threads.
        int threads;
        qint64 maxLaneBytes;
        std::chrono::seconds maxDelay; ///< A task that has waited longer is refused.
        const char *tasks; ///< What a refusal calls them.
    };

    explicit CheckQueue(const Settings &settings);
    ~CheckQueue() { stop(); }
    Q_DISABLE_COPY_MOVE(CheckQueue)

    /// Adds a task, or returns why there is no room for it. bytes: the memory that it keeps.
    [[nodiscard]] std::optional<Problem> add(const QByteArray &lane, qint64 bytes, Task &&task);
    [[nodiscard]] bool hasTasks(const QByteArray &lane) const;
    /// Calls a function when the present tasks of a lane have ended, which may be at once.
    void after(const QByteArray &lane, const std::function<void()> &done);
    /// Waits for the running tasks, and refuses all others.
    void stop();

private:
    struct Entry {
        Task task;
        qint64 bytes;
        QDeadlineTimer deadline; ///< For its begin.
    };
    struct Lane {
        std::deque<Entry> entries;
        qint64 bytes = 0; ///< Of the entries and of the running task.
    };

    void runNext(const QByteArray &name);
    [[nodiscard]] Problem refusal() const;

    const Settings m_settings;
    mutable std::mutex m_mutex; ///< Guards what follows.
    std::map<QByteArray, Lane> m_lanes; ///< Each has one call of runNext() in the pool.
    qint64 m_bytes = 0;
    bool m_isStopped = false;
    QThreadPool m_pool;
};

} // namespace nesoi
