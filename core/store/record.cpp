// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/record.h"

#include <algorithm>
#include <limits>
#include <new>

namespace nesoi
{

Record *Record::create(const ResourcePath &path, HybridTime writtenAt, NodeId writtenBy, Kind kind, QByteArrayView body,
                       HybridTime changed, QByteArrayView client, HybridTime replaced, QByteArrayView fields)
{
    Q_ASSERT(client.size() <= std::numeric_limits<quint8>::max() && fields.size() <= maxFieldsSize);
    const auto texts = static_cast<size_t>(path.text().size() + client.size() + body.size() + fields.size());
    return ::new (::operator new(sizeof(Record) + texts))
        Record(path, writtenAt, writtenBy, kind, body, changed, client, replaced, fields);
}

Record::Record(const ResourcePath &path, HybridTime writtenAt, NodeId writtenBy, Kind recordKind, QByteArrayView body,
               HybridTime changed, QByteArrayView client, HybridTime replaced, QByteArrayView fields)
    : m_bodySize(static_cast<quint32>(body.size()))
    , time(writtenAt)
    , author(writtenBy)
    , changedAt(changed.ticks == 0 ? writtenAt : changed)
    , replaces(replaced)
    , kind(recordKind)
    , m_pathKind(path.kind())
    , m_clientSize(static_cast<quint8>(client.size()))
    , m_nameSize(static_cast<quint8>(path.name().size()))
    , m_pathSize(static_cast<quint16>(path.text().size()))
    , m_fieldsSize(static_cast<quint16>(fields.size()))
{
    char *end = static_cast<char *>(static_cast<void *>(this + 1));
    for (const QByteArrayView text : {QByteArrayView(path.text()), client, body, fields})
        end = std::ranges::copy(text, end).out;
}

Record *Record::copy(QByteArrayView otherBody) const
{
    return create(path(), time, author, kind, otherBody, changedAt, client(), replaces, fields());
}

} // namespace nesoi
