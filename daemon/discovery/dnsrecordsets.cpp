// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/dnsrecordsets.h"

#include <algorithm>
#include <numeric>

namespace nesoi
{

void DnsRecordSets::put(const QByteArray &host, const Contribution &records, std::minstd_rand &random)
{
    for (const auto &[key, data] : m_byHost.take(host))
        remove(key, data);
    if (records.empty())
        return;
    auto &own = m_byHost[host];
    own.reserve(records.size());
    for (const auto &[key, record] : records) {
        own.emplace_back(SetKey(key, quint16(record.type)), record.data);
        add(own.back().first, record.data, random);
    }
}

size_t DnsRecordSets::count(const QByteArray &key, dns::Type type) const
{
    const auto set = m_sets.find({key, quint16(type)});
    return set == m_sets.end() ? 0 : set->data.size();
}

void DnsRecordSets::pick(const QByteArray &key, dns::Type type, size_t max, std::minstd_rand &random,
                         std::vector<DnsRecord> &records) const
{
    const auto set = m_sets.find({key, quint16(type)});
    if (set == m_sets.end())
        return;
    const size_t size = set->data.size();
    std::uniform_int_distribution<size_t> anyIndex(0, size - 1);
    size_t step = anyIndex(random);
    while (std::gcd(step, size) != 1) // Then the steps reach each record once.
        step = anyIndex(random);
    for (size_t at = anyIndex(random), left = std::min(max, size); left > 0; --left, at = (at + step) % size)
        records.push_back(DnsRecord::of(type, set->data[at]));
}

void DnsRecordSets::add(const SetKey &key, const QByteArray &data, std::minstd_rand &random)
{
    Set &set = m_sets[key];
    if (set.places[data].uses++ > 0)
        return;
    const auto last = quint32(set.data.size());
    const quint32 index = std::uniform_int_distribution<quint32>(0, last)(random);
    set.data.push_back(data);
    set.data[last].swap(set.data[index]);
    set.places[set.data[last]].index = last;
    set.places[data].index = index;
}

void DnsRecordSets::remove(const SetKey &key, const QByteArray &data)
{
    Set &set = m_sets[key];
    if (--set.places[data].uses > 0)
        return;
    const quint32 index = set.places[data].index;
    set.places[set.data.back()].index = index;
    set.data[index].swap(set.data.back());
    set.data.pop_back();
    set.places.erase(data);
    if (set.data.empty())
        m_sets.remove(key);
}

} // namespace nesoi
