// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/message.h"

#include <QByteArray>

#include <vector>

namespace nesoi
{

/// Packs items into as few datagrams as possible, none larger than the MTU. An item that does not fit is left out
/// completely.
class DatagramPacker
{
public:
    /// first: what the first datagram contains besides the items. mtu: at least 450.
    DatagramPacker(Message first, quint64 cluster, qsizetype mtu, size_t maxDatagrams);

    bool add(const DigestEntry &entry); ///< In ascending order of ids.
    bool add(const MemberDetails &details);
    /// If the record fits into no datagram, adds its part instead. Ignores it if the format does not carry it.
    /// A keep-alive goes without its body.
    bool add(const RecordPointer &record);

    [[nodiscard]] WireFormat format() const { return m_message.header.format; }
    [[nodiscard]] bool isEmpty() const { return m_full.empty() && m_size == m_baseSize; }
    [[nodiscard]] size_t records() const { return m_records; } ///< Added so far.

    /// Returns the datagrams. At least one, even if it has no items.
    [[nodiscard]] std::vector<QByteArray> take();

private:
    bool add(KeepAlive &&keepAlive);
    [[nodiscard]] bool makeRoom(qsizetype size);
    void close();

    Message m_message;
    std::vector<QByteArray> m_full;
    quint64 m_cluster;
    qsizetype m_mtu;
    size_t m_maxDatagrams;
    qsizetype m_baseSize; ///< Size of an empty datagram.
    qsizetype m_size; ///< Maximum size of the datagram that is being filled.
    size_t m_records = 0;
};

} // namespace nesoi
