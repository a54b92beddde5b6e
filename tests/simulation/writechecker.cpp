// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "writechecker.h"

#include <algorithm>

namespace nesoi::simulation
{

bool WriteChecker::issued(const RecordPointer &record)
{
    std::vector<RecordPointer> &writes = m_issued[record->path().text()];
    const auto isSame = [&record](const RecordPointer &other) { // A refused write may have had the same version.
        return other->version() == record->version() && other->body() == record->body();
    };
    if (!m_known.insert(keyOf(*record)).second && std::ranges::any_of(writes, isSame))
        return false;
    writes.push_back(record);
    mayHaveOutlived(*record);
    return true;
}

void WriteChecker::dropped(const RecordPointer &tombstone)
{
    RecordPointer &latest = m_dropped[tombstone->path().text()];
    if (!latest || supersedes(*tombstone, *latest))
        latest = tombstone;
}

void WriteChecker::mayHaveOutlived(const Record &record)
{
    const auto deletion = m_dropped.find(record.path().text());
    if (deletion != m_dropped.end() && supersedes(*deletion->second, record))
        mayReturn(record);
}

void WriteChecker::violated(const QByteArray &what)
{
    if (!m_violation)
        m_violation = what;
}

std::optional<QByteArray> WriteChecker::objection(const QByteArray &path, const RecordPointer &current) const
{
    if (current && !m_known.contains(keyOf(*current)))
        return "no client ever wrote " + toText(*current);
    const auto deletion = m_dropped.find(path);
    const bool mayBeOld = !current || current->isTombstone() || m_returning.contains(keyOf(*current));
    for (const RecordPointer &write : m_issued.at(path)) {
        const Key key = keyOf(*write);
        if (!m_acknowledged.contains(keyWithFieldsOf(*write)) || m_lost.contains(key)
            || (current && !supersedes(*write, *current)))
            continue;
        const bool isForgotten = deletion != m_dropped.end() && !supersedes(*write, *deletion->second);
        if (!isForgotten || !mayBeOld)
            return "an acknowledged write is lost: " + toText(*write) + ", there is "
                + (current ? toText(*current) : QByteArray("nothing"));
    }
    return {};
}

QByteArray WriteChecker::toText(const Record &record)
{
    return (record.isTombstone() ? "deletion of " : "") + record.path().text() + " (" + record.author.toHex().first(4)
        + ", " + record.time.toUpdatedAt() + '+' + QByteArray::number(record.time.ticks & 0xffff) + ')';
}

} // namespace nesoi::simulation
