// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "discovery/dnsmessage.h"

#include <QByteArray>
#include <QHash>

#include <random>
#include <unordered_map>
#include <utility>
#include <vector>

namespace nesoi
{

/// The records that the hosts of one service contribute, in sets by key and type. A set has each record once, however
/// many hosts contribute it. No function takes longer if there are more hosts.
///
/// Threads: one.
class DnsRecordSets
{
public:
    using Contribution = std::vector<std::pair<QByteArray, DnsRecord>>; ///< Records with their keys.

    /// Replaces what a host contributes.
    void put(const QByteArray &host, const Contribution &records, std::minstd_rand &random);

    [[nodiscard]] size_t count(const QByteArray &key, dns::Type type) const;
    /// Appends the records of a set in random order, or a random choice if there are more than max.
    void pick(const QByteArray &key, dns::Type type, size_t max, std::minstd_rand &random,
              std::vector<DnsRecord> &records) const;

private:
    using SetKey = std::pair<QByteArray, quint16>;
    struct Set {
        struct Place {
            quint32 index = 0; ///< In `data`.
            quint32 uses = 0;
        };

        std::vector<QByteArray> data; ///< DnsRecord::data, in random order.
        std::unordered_map<QByteArray, Place> places; ///< A QHash needs almost 2 KiB even for one record.
    };

    void add(const SetKey &key, const QByteArray &data, std::minstd_rand &random);
    void remove(const SetKey &key, const QByteArray &data);

    QHash<SetKey, Set> m_sets; ///< None is empty.
    QHash<QByteArray, std::vector<std::pair<SetKey, QByteArray>>> m_byHost;
};

} // namespace nesoi
