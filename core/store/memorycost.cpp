// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/memorycost.h"

#include "common/files/formats/parsingcost.h"
#include "resource/canonicaljson.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr qint64 costOfRecord = 300;
constexpr qint64 costOfHost = 500;
constexpr qint64 costOfService = 1500;
constexpr qint64 costOfLabel = 100;
constexpr qint64 costOfEndpoint = 100;
constexpr qint64 costOfUsedApplication = 100;

/// Returns the number of lines in a top-level array or object of a canonical text.
qint64 countLinesOfMember(QByteArrayView text, QByteArrayView key)
{
    const QByteArrayView opening = topLevelMember(text, key);
    if (opening != "{" && opening != "[")
        return 0;
    const std::string_view rest = asStd(text.sliced(opening.data() - text.data()));
    return std::ranges::count(rest.substr(0, rest.find(opening == "{" ? "\n  }" : "\n  ]")), '\n');
}

qint64 costOfIndexes(ResourceKind kind, QByteArrayView body)
{
    switch (kind) {
    case ResourceKind::Host:
        return costOfHost + costOfLabel * countLinesOfMember(body, "labels")
            + costOfEndpoint * countLinesOfMember(body, "endpoints")
            + costOfUsedApplication * countLinesOfMember(body, "using");
    default:
        return 0;
    }
}

} // namespace

qint64 MemoryCost::parsingOf(QByteArrayView body)
{
    constexpr qsizetype maxCheapBytes = 8 * 1024;
    // A canonical text has a line for each value.
    return body.size() <= maxCheapBytes ? 0 : parsingCostOfJson(body.size(), std::ranges::count(body, '\n'));
}

MemoryCost MemoryCost::of(ResourceKind kind, QByteArrayView path, QByteArrayView body)
{
    const qint64 block = (path.size() + body.size()) * 9 / 8; // The allocator rounds it up.
    return {.lasting = block + costOfRecord + (body.isEmpty() ? 0 : costOfIndexes(kind, body)),
            .parsing = parsingOf(body)};
}

MemoryCost MemoryCost::of(const Record &record)
{
    return of(record.pathKind(), record.pathText(), record.body());
}

void MemoryCosts::replace(const Record *before, const Record *after)
{
    const bool isHeartbeat = before && after && after->isRefresh() && after->changedAt == before->changedAt
        && after->body().size() == before->body().size();
    if (before && !isHeartbeat)
        count(*before, -1);
    if (after && !isHeartbeat)
        count(*after, 1);
}

MemoryCost MemoryCosts::total(qsizetype services) const
{
    return {.lasting = m_lasting + services * costOfService,
            .parsing = m_parsing.empty() ? 0 : m_parsing.rbegin()->first};
}

void MemoryCosts::count(const Record &record, qint64 sign)
{
    const MemoryCost cost = MemoryCost::of(record);
    m_lasting += sign * cost.lasting;
    if (cost.parsing > 0 && (m_parsing[cost.parsing] += sign) == 0)
        m_parsing.erase(cost.parsing);
}

} // namespace nesoi
