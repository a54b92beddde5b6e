// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "storage/descriptor.h"

#include <QByteArray>
#include <QString>

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <stop_token>
#include <thread>

namespace nesoi
{

/// The file of --audit-log. It has its own thread, so that a slow disk or pipe blocks no request. Lines that it cannot
/// write, or that find too many others waiting, are dropped and counted.
///
/// Threads: any.
class AuditLog
{
public:
    /// file: "-" for the standard error. marker: a file that exists until the log has ended without an untold loss.
    AuditLog(QString file, QString marker);

    /// Returns why start() would fail, without creating the file.
    [[nodiscard]] static std::optional<QString> check(const QString &file);
    /// Opens the file and starts the thread. Returns why that has failed. memory: the limit of the node.
    [[nodiscard]] std::optional<QString> start(qint64 memory);
    /// Makes the next lines go to the file that now has the name.
    void reopen() { m_mustReopen = true; }

    /// lines: each with its line feed.
    void add(QByteArrayView lines);
    /// Waits until the lines so far are written, so that they outlast a kill. It gives up on a slow file.
    void flush();
    void drop(qsizetype lines = 1) { m_dropped += quint64(lines); } ///< Counts lines that were left out.
    [[nodiscard]] quint64 dropped() const { return m_dropped; }

private:
    [[nodiscard]] bool open();
    void run(const std::stop_token &stop);
    void write(QByteArrayView lines);
    qsizetype writeAtOnce(QByteArrayView lines);

    const QString m_file;
    const QString m_marker;
    qint64 m_maxPendingBytes = 0; ///< Set by start().
    std::atomic<bool> m_mustReopen{false};
    std::atomic<quint64> m_dropped{0};

    // For the thread:
    Descriptor m_descriptor;
    quint64 m_reported = 0; ///< How many dropped lines the file tells of.
    bool m_wasInterrupted = false; ///< The last run has left the marker, and the file does not say so yet.
    bool m_isFailing = false;
    bool m_isInLine = false; ///< The file ends with a part of a line.

    std::mutex m_mutex; ///< Guards what follows.
    std::condition_variable_any m_changed;
    QByteArray m_pending;
    std::condition_variable m_progress;
    quint64 m_added = 0; ///< Calls of add().
    quint64 m_handled = 0; ///< Those of them whose lines were written or dropped.
    bool m_isStuck = false; ///< flush() has given up, and the thread has made no progress since.
    std::chrono::steady_clock::time_point m_stallsPaidAt; ///< Each slow write moves it forward.
    std::jthread m_thread; ///< Destroyed first. It writes the pending lines before it stops.
};

/// Returns the beginning of a line: {"time": "…"
[[nodiscard]] QByteArray beginAuditLine();

} // namespace nesoi
