// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "storage/descriptor.h"

#include <QByteArray>
#include <QString>

#include <atomic>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <stop_token>
#include <thread>

namespace nesoi
{

/// The file of --audit-log. It has its own thread, so that a slow disk or pipe delays no request. Lines that it cannot
/// write, or that find too many others waiting, are dropped and counted.
///
/// Threads: any.
class AuditLog
{
public:
    /// file: "-" for the standard error.
    explicit AuditLog(QString file);

    /// Returns why start() would fail, without creating the file.
    [[nodiscard]] static std::optional<QString> check(const QString &file);
    /// Opens the file and starts the thread. Returns why that has failed.
    [[nodiscard]] std::optional<QString> start();
    /// Makes the next lines go to the file that now has the name.
    void reopen() { m_mustReopen = true; }

    /// line: with its line feed.
    void add(const QByteArray &line);
    void drop() { ++m_dropped; } ///< Counts a line that the caller has left out.
    [[nodiscard]] quint64 dropped() const { return m_dropped; }

private:
    [[nodiscard]] bool open();
    void run(const std::stop_token &stop);
    void write(const QByteArray &lines);

    const QString m_file;
    std::atomic<bool> m_mustReopen{false};
    std::atomic<quint64> m_dropped{0};

    // For the thread:
    Descriptor m_descriptor;
    quint64 m_reported = 0; ///< How many dropped lines the file tells of.
    bool m_isFailing = false;
    bool m_isInLine = false; ///< The file ends with a part of a line.

    std::mutex m_mutex; ///< Guards what follows.
    std::condition_variable_any m_changed;
    QByteArray m_pending;
    std::jthread m_thread; ///< Destroyed first. It writes the pending lines before it stops.
};

/// Returns the beginning of a line: {"time": "…"
[[nodiscard]] QByteArray beginAuditLine();

} // namespace nesoi
