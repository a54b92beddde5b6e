// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/memorycost.h"

#include "common/files/formats/parsingcost.h"
#include "resource/canonicaljson.h"
#include "resource/folderchecks.h"
#include "resource/jsonshape.h"

#include <algorithm>

namespace nesoi
{

namespace
{

// Bytes beside the text. docs/internals/memory.md says which structures need them.
constexpr qint64 costOfRecord = 220;
constexpr qint64 costOfHost = 550;
constexpr qint64 costOfService = 2000;
constexpr qint64 costOfLabel = 100;
constexpr qint64 costOfEndpoint = 150;
constexpr qint64 costOfMention = 40;
constexpr qint64 costOfHostUnderFloor = 340;
constexpr qint64 costOfReport = 300;
constexpr qint64 costOfParsedRecord = 1500;
constexpr qint64 costOfRule = 250;
constexpr qint64 costOfHook = 3000;

/// Returns the number of lines in a top-level array or object of a canonical text.
qint64 countLinesOfMember(QByteArrayView text, QByteArrayView key)
{
    return std::max<qint64>(nestedValueIn(text, key).count('\n') - 1, 0);
}

qint64 costOfIndexes(ResourceKind kind, QByteArrayView body)
{
    using enum ResourceKind;
    switch (kind) {
    case Host:
        return costOfHost + costOfLabel * countLinesOfMember(body, "labels")
            + costOfEndpoint * countLinesOfMember(body, "endpoints")
            + costOfMention * countLinesOfMember(body, "using");
    case Report:
    case Health:
        return costOfReport + costOfMention * body.count("\"/app/");
    case Token:
    case Policy:
        return costOfParsedRecord + costOfRule * body.count('\n') + 2 * body.size();
    case Hook:
    case PrefixHook:
        return costOfHook;
    case Rollout:
    case Proposal:
        return costOfParsedRecord + 2 * body.size(); // The leader has copies of the candidate.
    default:
        return 0;
    }
}

/// The allocator rounds the block up.
qint64 costOfBlock(QByteArrayView path, QByteArrayView body)
{
    return (path.size() + body.size()) * 9 / 8 + costOfRecord;
}

} // namespace

qint64 MemoryCost::parsingOf(QByteArrayView body)
{
    constexpr qsizetype maxCheapBytes = 8 * 1024;
    if (body.size() <= maxCheapBytes)
        return 0;
    // A canonical text has a line for each value, but not for those in the files of a folder.
    const qint64 inFiles = isFolderText(body) ? JsonShape::of(body).valuesInStrings : 0;
    return parsingCostOfJson(body.size(), std::ranges::count(body, '\n') + inFiles);
}

qint64 MemoryCost::editingOf(QByteArrayView body)
{
    const qint64 parses = body.contains(R"("format": "toml")") ? 9 : body.contains("nesoi_file") ? 7 : 4;
    return parses * parsingOf(body);
}

MemoryCost MemoryCost::of(ResourceKind kind, QByteArrayView path, QByteArrayView body)
{
    return {.lasting = costOfBlock(path, body) + (body.isEmpty() ? 0 : costOfIndexes(kind, body)),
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

MemoryCost MemoryCosts::total(qsizetype services, qsizetype subscriptions) const
{
    return {.lasting
            = m_lasting + services * costOfService + subscriptions * costOfHook + (m_floors > 0 ? m_ofHolds : 0),
            .parsing = m_parsing.empty() ? 0 : m_parsing.rbegin()->first};
}

void MemoryCosts::count(const Record &record, qint64 sign)
{
    const MemoryCost cost = MemoryCost::of(record);
    m_lasting += sign * cost.lasting;
    if (cost.parsing > 0) {
        m_parsing[cost.parsing] += sign;
        if (m_parsing[cost.parsing] == 0)
            m_parsing.erase(cost.parsing);
    }
    if (record.pathKind() == ResourceKind::Policy && !topLevelMember(record.body(), "floor").isNull())
        m_floors += sign;
    if (record.pathKind() == ResourceKind::Host && !topLevelMember(record.body(), "ttl").isNull())
        m_ofHolds += sign * (costOfHostUnderFloor + costOfBlock(record.pathText(), record.body()));
}

} // namespace nesoi
