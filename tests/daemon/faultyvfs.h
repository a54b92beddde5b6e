// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>

#include <atomic>

#include <sqlite3.h>

namespace nesoi
{

/// A disk that fails on demand: a SQLite VFS that wraps the default one. It is registered while the object exists, and
/// must outlive its files. Threads: failAfter(), heal() and calls() can be called from any thread.
class FaultyVfs
{
public:
    enum Call : unsigned { Write = 1, Sync = 2, Truncate = 4, Open = 8, AnyCall = 15 };

    FaultyVfs();
    ~FaultyVfs();
    Q_DISABLE_COPY_MOVE(FaultyVfs)

    [[nodiscard]] static QByteArray name() { return "faulty"; }

    /// After this many more calls of these kinds, all fail with this result until heal().
    void failAfter(int calls, unsigned kinds, int result);
    static constexpr int killsProcess = -1; ///< A result for failAfter(): the call ends the process with SIGKILL.
    void heal();
    [[nodiscard]] int calls() const { return m_calls; } ///< Number of calls of these kinds since failAfter().

    /// Returns the result of a call: SQLITE_OK or the error.
    [[nodiscard]] int verdict(Call call);
    [[nodiscard]] sqlite3_vfs *real() const { return m_real; }

private:
    sqlite3_vfs *m_real;
    sqlite3_vfs m_vfs;
    std::atomic<int> m_calls = 0;
    std::atomic<int> m_allowed = 0;
    std::atomic<unsigned> m_kinds = 0;
    std::atomic<int> m_result = SQLITE_OK;
};

} // namespace nesoi
