// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/keepalive.h"

#include "resource/canonicaljson.h"
#include "resource/token.h"
#include "store/recordfields.h"

#include <algorithm>
#include <array>
#include <utility>

namespace nesoi
{

namespace
{

/// Clients must repeat their PUT after one to two such periods. So the times on disk are never much too old.
constexpr quint64 refreshPeriodUs = 20ULL * 60 * 1'000'000;
constexpr std::array<char, 2> expiredField{static_cast<char>(RecordTag::Expired), 0}; ///< A field without a value.

bool beginsOrFollowsKeepAlives(const Record &record)
{
    return record.isRefresh() && record.replaces >= record.time && record.replaces <= HybridTime::max
        && !record.isTombstone() && record.pathKind() == ResourceKind::Host;
}

/// Returns an offset in Record::fields(). Only a reason has a lower tag.
qsizetype placeOfExpiredField(const Record &record)
{
    const QByteArrayView reason = recordFieldIn(record.fields(), RecordTag::Reason);
    return reason.isEmpty() ? 0 : reason.end() - record.fields().begin();
}

/// Returns the microseconds from the refresh of a record to a time, but at least 0.
quint64 sinceRefresh(const Record &record, qint64 timeUs)
{
    return static_cast<quint64>(std::max<qint64>(timeUs - record.time.toMicroseconds(), 0));
}

quint64 elapsedIn(const Record &record)
{
    return sinceRefresh(record, record.replaces.toMicroseconds());
}

RecordVersion refreshOf(const Record &record)
{
    return {record.time, {record.author.value - elapsedIn(record)}};
}

/// Returns another record of the same refresh, or null if there can be none for this time.
Record *repeatRefresh(const Record &record, quint64 elapsedUs, QByteArrayView fields = {})
{
    const quint64 author = refreshOf(record).author.value + elapsedUs;
    if (author < elapsedUs || author == 0 || elapsedUs > sinceRefresh(record, HybridTime::max.toMicroseconds()))
        return nullptr;
    const HybridTime updatedAt = std::max(
        record.time, HybridTime::fromMicroseconds(record.time.toMicroseconds() + static_cast<qint64>(elapsedUs)));
    const QByteArray stamp = updatedAt.toUpdatedAt();
    const QByteArrayView quoted = topLevelMember(record.body(), "updated_at");
    if (quoted.size() != stamp.size() + 2)
        return nullptr;
    QByteArray body = record.body().toByteArray();
    std::ranges::copy(stamp, body.begin() + (quoted.data() + 1 - record.body().data()));
    return Record::create(record.path(), record.time, {author}, record.kind, body, record.changedAt, record.client(),
                          updatedAt, fields);
}

Problem needsPut(const ResourcePath &host, const char *why)
{
    return {409, "needs-put", host.text() + ' ' + why + ": send the host with PUT and \"Prefer: keep-alive\"."};
}

} // namespace

KeepAlive KeepAlive::of(const Record &record)
{
    return {.host = record.path(), .refresh = refreshOf(record), .elapsedUs = elapsedIn(record)};
}

RecordPointer KeepAlive::toRecord(const Store &store) const
{
    const RecordPointer current = store.find(host);
    const bool isNew = current && beginsOrFollowsKeepAlives(*current) && refreshOf(*current) == refresh
        && elapsedIn(*current) < elapsedUs;
    return RecordPointer(isNew ? repeatRefresh(*current, elapsedUs) : nullptr);
}

bool isKeptAlive(const Record &record)
{
    return beginsOrFollowsKeepAlives(record) && record.fields().isEmpty();
}

bool isKeepAlive(const Record &record)
{
    return isKeptAlive(record) && record.updatedAt() > record.time;
}

bool isMarkedExpired(const Record &record)
{
    return record.pathKind() == ResourceKind::Host && !record.isTombstone()
        && record.fields().sliced(placeOfExpiredField(record)).startsWith(expiredField);
}

bool repeatSameRefresh(const Record &one, const Record &other)
{
    return isKeptAlive(one) && isKeptAlive(other) && refreshOf(one) == refreshOf(other);
}

RecordPointer markExpired(const Record &host, qint64 countedFromUs)
{
    const quint64 elapsedUs = std::max(elapsedIn(host), sinceRefresh(host, countedFromUs));
    if (Record *later = isKeptAlive(host) ? repeatRefresh(host, elapsedUs, expiredField) : nullptr)
        return RecordPointer(later);
    QByteArray fields = host.fields().toByteArray();
    if (!isMarkedExpired(host) && fields.size() + std::ssize(expiredField) <= Record::maxFieldsSize)
        fields.insert(placeOfExpiredField(host), QByteArrayView(expiredField));
    return RecordPointer(Record::create(host.path(), host.time, host.author, host.kind, host.body(), host.changedAt,
                                        host.client(), host.replaces, fields));
}

KeepAliveBuffer::KeepAliveBuffer(Store &store)
    : m_store(store)
{
}

Result<RecordPointer, Problem> KeepAliveBuffer::accept(const ResourcePath &host, const RecordVersion &known,
                                                       qint64 nowUs, QByteArrayView token)
{
    const RecordPointer current = m_store.find(host);
    if (!current)
        return Problem{404, "not-found", host.text() + " does not exist: register it with PUT."};
    // The client's last keep-alive may not have arrived here, or its response may have been lost.
    const RecordVersion refresh = beginsOrFollowsKeepAlives(*current) ? refreshOf(*current) : current->version();
    if (known.time != refresh.time || known.author.value - refresh.author.value > 2 * refreshPeriodUs)
        return Problem{412, "precondition-failed",
                       host.text() + " is not the version that If-Match names: send the host with PUT."};
    if (isMarkedExpired(*current))
        return needsPut(host, "has expired");
    if (!isKeptAlive(*current))
        return needsPut(host, "accepts keep-alives only after a heartbeat with a ttl, and not as a master");
    // A keep-alive does not change Record::client, by which rollouts trust the host.
    if (!token.isEmpty() && token != tokenNameOf(current->client()))
        return needsPut(host, "was written with another token");
    const quint64 elapsedUs = std::max(
        {sinceRefresh(*current, nowUs), elapsedIn(*current) + 1, known.author.value - refresh.author.value + 1});
    // Hosts that have started together must not all send their PUT together.
    const bool isDue = elapsedUs > refreshPeriodUs + mixBits(refresh.time.ticks) % refreshPeriodUs;
    Record *record = isDue ? nullptr : repeatRefresh(*current, elapsedUs);
    if (!record)
        return needsPut(host, "was last written too long ago");
    return m_commit.derived.emplace_back(apply(record, *current));
}

bool KeepAliveBuffer::merge(const RecordPointer &record)
{
    const RecordPointer current = isKeptAlive(*record) ? m_store.find(record->path()) : RecordPointer();
    if (!current || !repeatSameRefresh(*record, *current))
        return false;
    if (supersedes(*record, *current))
        apply(record->copy(), *current); // The record may be shared already.
    return true;
}

Commit KeepAliveBuffer::take()
{
    return std::exchange(m_commit, {});
}

RecordPointer KeepAliveBuffer::apply(Record *record, const Record &current)
{
    record->sequence = current.sequence; // That row stands for it, until a write replaces both.
    return m_commit.changes.emplace_back(m_store.apply(RecordPointer(record))).after;
}

} // namespace nesoi
