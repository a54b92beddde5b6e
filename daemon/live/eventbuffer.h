// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "storage/writer.h"

#include <QByteArray>

#include <atomic>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <vector>

namespace nesoi
{

/// A change in the form that clients receive.
struct LiveEvent {
    enum class Kind : quint8 { Created, Replaced, Deleted, Expired, Revived };

    quint64 number = 0; ///< Counts the events of this run of the node, from 1 without gaps.
    Kind kind = Kind::Created;
    bool isRefresh = false; ///< Replaced: only `updated_at` has changed.
    RecordPointer record{}; ///< The current record; for Deleted, the tombstone.
    bool concernsRoles = false; ///< It is no refresh, and the host mayHaveRole() before or after it.
};
[[nodiscard]] QByteArrayView toText(LiveEvent::Kind kind); ///< "created", …

/// The last changes that became visible on this node, for clients that wait for them. Their number and the size of
/// their texts are limited. A client that is further behind has missed some, and must read the resources again.
///
/// Refreshes of hosts are kept apart, with the same limits. There can be very many, and few clients want them. So they
/// neither displace other events, nor cost the other clients anything.
///
/// Invisible changes (a tombstone where nothing existed) are left out. If a write brings a dead host back, this is one
/// event, Revived.
///
/// Threads: any, but only one thread at a time calls committed().
class EventBuffer final : public CommitListener
{
public:
    static constexpr size_t usualMaxEvents = 16'384;
    static constexpr qint64 usualMaxBytes = 32 * 1024 * 1024;

    /// run: a unique name for this run of this node. Event ids begin with it. maxBytes: by storedSizeOf(), because an
    /// event keeps its record in memory after that was replaced.
    explicit EventBuffer(QByteArray run, size_t maxEvents = usualMaxEvents, qint64 maxBytes = usualMaxBytes);

    enum class Refreshes : bool { LeftOut, Included };

    /// Adds a function that is called after events were added, if `wants` is true. It is called on the thread that
    /// wrote and must not block. Call this before the first commit.
    void addReader(const std::atomic<bool> &wants, std::function<void()> wake,
                   Refreshes refreshes = Refreshes::LeftOut);

    [[nodiscard]] const QByteArray &run() const { return m_run; }
    [[nodiscard]] quint64 last() const; ///< The number of the last event; 0: there was none.
    [[nodiscard]] quint64 lastChange() const; ///< The same, without refreshes.

    struct Events {
        std::vector<LiveEvent> events; ///< In order.
        bool missed = false; ///< Some earlier events are no longer in the buffer.
        bool missedChanges = false; ///< Not all of those were refreshes.
        quint64 position = 0; ///< The number to continue after.
    };
    /// Returns the events after this number, at most max. If there was no event with this number yet, all were missed.
    [[nodiscard]] Events since(quint64 number, size_t max = 1024, Refreshes refreshes = Refreshes::Included) const;

    void committed(const Commit &commit) override;

private:
    struct Reader {
        const std::atomic<bool> *wants;
        std::function<void()> wake;
        Refreshes refreshes;
    };
    struct Queue {
        std::deque<LiveEvent> events;
        qint64 bytes = 0;
        quint64 lastDropped = 0; ///< The number of that event.
    };
    void add(LiveEvent::Kind kind, bool isRefresh, const RecordPointer &record, const RecordPointer &before = {});

    const QByteArray m_run;
    const size_t m_maxEvents;
    const qint64 m_maxBytes;
    std::vector<Reader> m_readers;
    mutable std::mutex m_mutex; ///< Guards what follows.
    Queue m_changes;
    Queue m_refreshes;
    quint64 m_last = 0;
    quint64 m_lastChange = 0;
};

} // namespace nesoi
