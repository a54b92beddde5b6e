// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/comparison.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace nesoi
{

namespace
{

constexpr size_t maxListedRecords = 8192; // In a request: 64 KiB.

/// Returns the parts of all groups whose fingerprint differs.
std::vector<CompareResponse::Part> differingParts(const PartIndex &index, const std::vector<Fingerprint> &groups,
                                                  WireFormat format)
{
    std::vector<CompareResponse::Part> parts;
    for (size_t group = 0; group < std::min(groups.size(), PartIndex::groupCount); ++group) {
        if (index.groupSum(group, format) == groups[group])
            continue;
        for (size_t part = group * PartIndex::groupSize; part < (group + 1) * PartIndex::groupSize; ++part)
            parts.push_back({.number = static_cast<quint16>(part), .sum = index.sum(part, format)});
    }
    return parts;
}

/// Adds the records of a part that are not among the listed ones. Returns false if there was no room for all.
bool addMissing(CompareResponse &response, const std::vector<RecordPointer> &records,
                const std::vector<quint64> &listed, qint64 &room)
{
    for (const RecordPointer &record : records) {
        if (std::ranges::binary_search(listed, fingerprintOf(*record, response.format).low))
            continue;
        const qint64 size = storedSizeOf(*record);
        if (size > room && !response.records.empty())
            return false;
        room -= size;
        response.records.push_back(record);
    }
    return true;
}

std::vector<quint64> listOf(const std::vector<RecordPointer> &records, WireFormat format)
{
    std::vector<quint64> list(records.size());
    std::ranges::transform(records, list.begin(),
                           [format](const RecordPointer &record) { return fingerprintOf(*record, format).low; });
    return list;
}

} // namespace

CompareResponse respondToComparison(const CompareRequest &request, const Store &store, qint64 maxBytes, MonotonicMs now)
{
    // Compat(0.1.0): A comparison in format 2 covers only what that format carries.
    CompareResponse response{.at = now, .format = request.format};
    if (!request.groups.empty())
        response.parts = store.readParts(request.period, [&](const PartIndex &index) {
            return differingParts(index, request.groups, request.format);
        });
    for (const CompareRequest::Part &part : request.parts) {
        const std::vector<RecordPointer> records = store.readParts(request.period, [&](const PartIndex &index) {
            return index.records(part.number % PartIndex::partCount, request.format);
        });
        if (!addMissing(response, records, part.records, maxBytes))
            break;
        ++response.completed;
    }
    return response;
}

Comparison::Comparison(const Store &store, qint64 period, const std::set<quint16> &parts, WireFormat format)
    : m_store(store)
    , m_period(period)
    , m_format(format)
    , m_isComplete(parts.empty())
    , m_knowsParts(!parts.empty())
    , m_parts(parts.begin(), parts.end())
{
}

std::optional<CompareRequest> Comparison::next() const
{
    CompareRequest request{.period = m_period, .format = m_format};
    if (!m_knowsParts) {
        request.groups = m_store.readParts(m_period, [this](const PartIndex &index) {
            std::vector<Fingerprint> groups;
            groups.reserve(PartIndex::groupCount);
            for (size_t group = 0; group < PartIndex::groupCount; ++group)
                groups.push_back(index.groupSum(group, m_format));
            return groups;
        });
        return request;
    }
    if (m_parts.empty() || m_hasFailed)
        return std::nullopt;
    size_t listed = 0;
    for (const quint16 part : m_parts) {
        std::vector<quint64> records
            = listOf(m_store.readParts(m_period, [&](const PartIndex &index) { return index.records(part, m_format); }),
                     m_format);
        if (request.parts.empty())
            records.insert(records.end(), m_received.begin(), m_received.end());
        std::ranges::sort(records);
        listed += records.size();
        if (listed > maxListedRecords && !request.parts.empty())
            break;
        request.parts.push_back({.number = part, .records = std::move(records)});
    }
    return request;
}

std::vector<RecordPointer> Comparison::take(CompareResponse &&response)
{
    m_isComplete = m_isComplete && !response.lacksData;
    if (!m_knowsParts) {
        m_knowsParts = true;
        m_respondedAt = response.at;
        m_store.readParts(m_period, [&](const PartIndex &index) {
            for (const CompareResponse::Part &part : response.parts) {
                if (part.sum != Fingerprint() && part.sum != index.sum(part.number, m_format))
                    m_parts.push_back(part.number);
            }
        });
        return {};
    }
    const size_t completed = std::min<size_t>(response.completed, m_parts.size());
    m_hasSkipped = m_hasSkipped || response.skippedRecords > 0;
    m_hasFailed = completed == 0 && response.records.empty();
    m_parts.erase(m_parts.begin(), m_parts.begin() + static_cast<ptrdiff_t>(completed));
    if (completed > 0)
        m_received.clear();
    for (const RecordPointer &record : response.records) {
        if (!m_parts.empty() && PartIndex::partOf(record->pathText()) == m_parts.front())
            m_received.push_back(fingerprintOf(*record, m_format).low);
    }
    return std::move(response.records);
}

} // namespace nesoi
