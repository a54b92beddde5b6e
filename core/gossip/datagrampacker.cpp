// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/datagrampacker.h"

#include "gossip/wirecodec.h"
#include "store/partindex.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

DatagramPacker::DatagramPacker(Message first, quint64 cluster, qsizetype mtu, size_t maxDatagrams)
    : m_message(std::move(first))
    , m_cluster(cluster)
    , m_mtu(mtu)
    , m_maxDatagrams(maxDatagrams)
    , m_baseSize(encodedSize(m_message.header))
    , m_size(m_baseSize)
{
}

bool DatagramPacker::add(const DigestEntry &entry)
{
    const qsizetype size = encodedSize(entry);
    if (!makeRoom(size))
        return false;
    m_message.entries.push_back(entry);
    m_size += size;
    return true;
}

bool DatagramPacker::add(const MemberDetails &details)
{
    const qsizetype size = encodedSize(details, m_message.header.format);
    if (!makeRoom(size))
        return false;
    m_message.details.push_back(details);
    m_size += size;
    return true;
}

bool DatagramPacker::add(const RecordPointer &record)
{
    // Compat(0.1.0): Format 2 leaves out newer kinds of records.
    if (!carries(m_message.header.format, *record))
        return true;
    if (m_message.header.format == WireFormat::V3 && isKeepAlive(*record))
        return add(KeepAlive::of(*record));
    const qsizetype recordSize = encodedSize(*record, m_message.header.format);
    const bool isTooLarge = m_baseSize + recordSize > m_mtu;
    const auto part = static_cast<quint16>(PartIndex::partOf(record->pathText()));
    if (isTooLarge && std::ranges::find(m_message.parts, part) != m_message.parts.end())
        return true;
    const qsizetype size = isTooLarge ? static_cast<qsizetype>(sizeof part) : recordSize;
    if (!makeRoom(size))
        return false;
    m_size += size;
    if (isTooLarge) {
        m_message.parts.push_back(part);
    } else {
        m_message.records.push_back(record);
        ++m_records;
    }
    return true;
}

bool DatagramPacker::add(KeepAlive &&keepAlive)
{
    constexpr qsizetype countSize = 2;
    const qsizetype size = encodedSize(keepAlive);
    if (!makeRoom(size + countSize))
        return false;
    m_size += size + (m_message.keepAlives.empty() ? countSize : 0);
    m_message.keepAlives.push_back(std::move(keepAlive));
    ++m_records;
    return true;
}

std::vector<QByteArray> DatagramPacker::take()
{
    if (m_full.empty() || m_size > m_baseSize)
        close();
    return std::move(m_full);
}

/// Begins another datagram if this one is too full. Returns false if that is not allowed, or would not help.
bool DatagramPacker::makeRoom(qsizetype size)
{
    if (m_size + size <= m_mtu)
        return true;
    if (m_baseSize + size > m_mtu || m_full.size() + 1 >= m_maxDatagrams)
        return false;
    close();
    return true;
}

void DatagramPacker::close()
{
    m_full.push_back(encode(m_message, m_cluster));
    m_message = {.header = m_message.header, .isSentToAll = m_message.isSentToAll};
    m_size = m_baseSize;
}

} // namespace nesoi
