// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "live/eventbuffer.h"

#include "live/serviceindex.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

namespace nesoi
{

namespace
{

/// Returns the kind of event for a change, or nothing if it is not visible.
std::optional<LiveEvent::Kind> kindOf(const Change &change)
{
    switch (change.kind) {
    case Change::Kind::Created:
        return LiveEvent::Kind::Created;
    case Change::Kind::Replaced:
        return LiveEvent::Kind::Replaced;
    case Change::Kind::Deleted:
        if (change.before && !change.before->isTombstone())
            return LiveEvent::Kind::Deleted;
        break;
    case Change::Kind::Stale:
    case Change::Kind::Completed:
        break;
    }
    return std::nullopt;
}

} // namespace

QByteArrayView toText(LiveEvent::Kind kind)
{
    constexpr std::array names{"created", "replaced", "deleted", "expired", "revived"}; // In the order of the kinds.
    return names.at(size_t(kind));
}

EventBuffer::EventBuffer(QByteArray run, size_t maxEvents, qint64 maxBytes)
    : m_run(std::move(run))
    , m_maxEvents(maxEvents)
    , m_maxBytes(maxBytes)
{
}

void EventBuffer::addReader(const std::atomic<bool> &wants, std::function<void()> wake, Refreshes refreshes)
{
    m_readers.push_back({&wants, std::move(wake), refreshes});
}

quint64 EventBuffer::last() const
{
    const std::lock_guard lock(m_mutex);
    return m_last;
}

quint64 EventBuffer::lastChange() const
{
    const std::lock_guard lock(m_mutex);
    return m_lastChange;
}

EventBuffer::Events EventBuffer::since(quint64 number, size_t max, Refreshes refreshes) const
{
    const std::lock_guard lock(m_mutex);
    const bool hasRefreshes = refreshes == Refreshes::Included;
    const bool missedChanges = number > m_last || number < m_changes.lastDropped;
    Events found{.events = {},
                 .missed = missedChanges || (hasRefreshes && number < m_refreshes.lastDropped),
                 .missedChanges = missedChanges,
                 .position = m_last};
    const auto firstIn = [number](const Queue &queue) {
        return std::ranges::upper_bound(queue.events, number, {}, &LiveEvent::number);
    };
    auto change = firstIn(m_changes);
    auto refresh = hasRefreshes ? firstIn(m_refreshes) : m_refreshes.events.end();
    while (change != m_changes.events.end() || refresh != m_refreshes.events.end()) {
        const bool isChangeNext = refresh == m_refreshes.events.end()
            || (change != m_changes.events.end() && change->number < refresh->number);
        const LiveEvent &next = isChangeNext ? *change++ : *refresh++;
        if (found.events.size() == max) {
            found.position = next.number - 1;
            break;
        }
        found.events.push_back(next);
    }
    return found;
}

void EventBuffer::committed(const Commit &commit)
{
    bool hasNews = false;
    bool hasChanges = false;
    {
        const std::lock_guard lock(m_mutex);
        const quint64 before = m_last;
        auto revived = commit.revived.begin(); // In the order of the changes.
        for (const Change &change : commit.changes) {
            const auto kind = kindOf(change);
            if (!kind)
                continue;
            if (revived != commit.revived.end() && *revived == change.after) {
                add(LiveEvent::Kind::Revived, false, change.after, change.before);
                ++revived;
            } else {
                add(*kind, *kind == LiveEvent::Kind::Replaced && isRefresh(change), change.after, change.before);
            }
        }
        for (const RecordPointer &host : commit.switched) // For clients that follow only hosts.
            add(LiveEvent::Kind::Replaced, false, host);
        for (const auto *hosts : {&commit.expired, &commit.relisted}) {
            for (const RecordPointer &host : *hosts)
                add(LiveEvent::Kind::Expired, false, host);
        }
        hasNews = m_last != before;
        hasChanges = m_lastChange > before;
    }
    if (!hasNews)
        return;
    for (const Reader &reader : m_readers) {
        if (*reader.wants && (hasChanges || reader.refreshes == Refreshes::Included))
            reader.wake();
    }
}

void EventBuffer::add(LiveEvent::Kind kind, bool isRefresh, const RecordPointer &record, const RecordPointer &before)
{
    const bool concernsRoles = !isRefresh && record->pathKind() == ResourceKind::Host
        && (mayHaveRole(*record) || (before && mayHaveRole(*before)));
    Queue &queue = isRefresh ? m_refreshes : m_changes;
    queue.events.push_back(
        {.number = ++m_last, .kind = kind, .isRefresh = isRefresh, .record = record, .concernsRoles = concernsRoles});
    queue.bytes += storedSizeOf(*record);
    if (!isRefresh)
        m_lastChange = m_last;
    while (queue.events.size() > m_maxEvents || (queue.bytes > m_maxBytes && queue.events.size() > 1)) {
        queue.bytes -= storedSizeOf(*queue.events.front().record);
        queue.lastDropped = queue.events.front().number;
        queue.events.pop_front();
    }
}

} // namespace nesoi
