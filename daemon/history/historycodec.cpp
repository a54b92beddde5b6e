// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "history/historycodec.h"

#include "gossip/wirecodec.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// Compat(0.1.0): Find and Read are the requests in format 2.
enum class RequestType : quint8 {
    Find = 1,
    Read = 2,
    Scan = 3,
    ReadRows = 4,
    FindInFormat3 = 5,
    ReadInFormat3 = 6,
    FindKinds = 7
};

constexpr size_t maxPaths = 64;
constexpr quint64 maxVersionCount = 10'000;
constexpr qsizetype maxRulesSize = 64 * 1024;
constexpr qsizetype maxBodySize = qsizetype(1) << 31;

// Minimum sizes of one item.
constexpr qsizetype minNameSize = 1 + 8 + 8;
constexpr qsizetype minVersionSize = 1 + 8 + 8 + 8 + 1 + 1 + 1 + 8;
constexpr qsizetype minRowSize = 1 + 1 + 8 + 8 + 8 + 1;

void put(Encoder &out, const RecordVersion &version)
{
    out.fixed64(version.time.ticks);
    out.fixed64(version.author.value);
}

RecordVersion getRecordVersion(Decoder &in)
{
    const HybridTime time{in.fixed64()};
    if (time > HybridTime::max)
        in.fail();
    return {time, {in.fixed64()}};
}

void put(Encoder &out, const HistoryQuery &query)
{
    out.varint(query.paths.size());
    for (const QByteArray &path : query.paths)
        out.sized(path);
    out.sized(query.access.print());
    out.varint(query.limit);
    put(out, query.before.value_or(RecordVersion()));
    out.fixed64(query.at.value_or(HybridTime()).ticks);
}

HistoryQuery getQuery(Decoder &in)
{
    HistoryQuery query{.paths = in.list(1, [](Decoder &from) { return from.sized(maxPathSize).toByteArray(); })};
    const auto access = AccessRules::parse({"allow", JsonMember::Type::Object, in.sized(maxRulesSize).toByteArray()});
    query.limit = in.varint();
    const RecordVersion before = getRecordVersion(in);
    const HybridTime at{in.fixed64()};
    if (before != RecordVersion())
        query.before = before;
    if (at != HybridTime())
        query.at = at;
    if (access)
        query.access = *access;
    else
        in.fail();
    if (!std::ranges::is_sorted(query.paths) || query.paths.size() > maxPaths || query.limit > maxVersionCount)
        in.fail();
    return query;
}

void put(Encoder &out, const VersionName &name)
{
    out.sized(name.path.text());
    put(out, name.version);
}

VersionName getName(Decoder &in)
{
    ResourcePath path = decodePath(in, WireFormat::V3);
    return {std::move(path), getRecordVersion(in)};
}

void put(Encoder &out, const Version &version, WireFormat format)
{
    const Record &record = *version.record;
    out.byte(quint8(record.kind));
    put(out, record.version());
    out.fixed64(record.replaces.ticks);
    out.sized(record.client());
    out.sized(record.pathText());
    out.varint(version.size);
    out.fixed64(version.textHash);
    if (format == WireFormat::V3) // Compat(0.1.0): Format 2 leaves out the fields.
        out.sized(record.fields());
}

Version getVersion(Decoder &in, WireFormat format)
{
    const quint8 kind = in.byte();
    const auto [time, author] = getRecordVersion(in);
    const HybridTime replaces{in.fixed64()};
    const QByteArrayView client = decodeClient(in);
    const ResourcePath path = decodePath(in, format);
    if (kind < quint8(Record::Kind::Value) || kind > quint8(Record::Kind::ShortLivedTombstone) || replaces >= time)
        in.fail();
    const quint64 size = in.varint();
    const quint64 textHash = in.fixed64();
    // Compat(0.1.0): Format 2 leaves out the fields.
    const QByteArrayView fields = format == WireFormat::V3 ? in.sized(Record::maxFieldsSize) : QByteArrayView();
    const RecordPointer record(
        Record::create(path, time, author, Record::Kind(kind), {}, {}, client, replaces, fields));
    return {.record = record, .size = size, .textHash = textHash};
}

bool getFlag(Decoder &in)
{
    const quint8 value = in.byte();
    if (value > 1)
        in.fail();
    return value == 1;
}

void put(Encoder &out, const ScanRequest &request)
{
    out.varint(request.after);
    out.fixed64(request.filter.after.ticks);
    out.sized(request.filter.firstPath);
    out.sized(request.filter.lastPath);
    out.sized(request.filter.bits);
}

ScanRequest getScanRequest(Decoder &in)
{
    const quint64 after = in.number();
    return {.filter = {.after = {in.fixed64()},
                       .firstPath = in.sized(maxPathSize).toByteArray(),
                       .lastPath = in.sized(maxPathSize).toByteArray(),
                       .bits = in.sized(maxFilterBytes).toByteArray()},
            .after = after};
}

void put(Encoder &out, const VersionRow &row)
{
    out.sized(row.path);
    put(out, row.version);
    out.fixed64(row.replaces.ticks);
    out.byte(row.isTombstone ? 1 : 0);
    out.varint(row.sequence);
}

VersionRow getVersionRow(Decoder &in)
{
    VersionRow row{.path = in.sized(maxPathSize).toByteArray(),
                   .version = getRecordVersion(in),
                   .replaces = {in.fixed64()},
                   .isTombstone = getFlag(in),
                   .sequence = in.number()};
    if (row.sequence == 0 || row.replaces >= row.version.time)
        in.fail();
    return row;
}

template <typename Items>
std::optional<Items> complete(const Decoder &in, Items items)
{
    return in.failed() || !in.atEnd() ? std::nullopt : std::optional(std::move(items));
}

} // namespace

WireFormat historyFormatOf(QByteArrayView request)
{
    Decoder in(request);
    in.fixed64();
    const auto type = RequestType(in.byte());
    return type == RequestType::Find || type == RequestType::Read ? WireFormat::V2 : WireFormat::V3;
}

QByteArray encode(const HistoryRequest &request, quint64 cluster, WireFormat format)
{
    Encoder out;
    out.fixed64(cluster);
    if (const auto *query = std::get_if<HistoryQuery>(&request)) {
        const bool hasKinds = query->kinds != HistoryKinds();
        // Compat(0.1.0): Format 2 has its own type of request.
        const RequestType plain = format == WireFormat::V2 ? RequestType::Find : RequestType::FindInFormat3;
        out.byte(quint8(hasKinds ? RequestType::FindKinds : plain));
        put(out, *query);
        if (hasKinds) {
            out.byte(query->kinds.hasHosts ? 1 : 0);
            out.byte(quint8(query->kinds.rollouts));
        }
    } else if (const auto *scan = std::get_if<ScanRequest>(&request)) {
        out.byte(quint8(RequestType::Scan));
        put(out, *scan);
    } else if (const auto *sequences = std::get_if<std::vector<quint64>>(&request)) {
        out.byte(quint8(RequestType::ReadRows));
        out.varint(sequences->size());
        for (const quint64 sequence : *sequences)
            out.varint(sequence);
    } else {
        const auto &names = std::get<std::vector<VersionName>>(request);
        // Compat(0.1.0): Format 2 has its own type of request.
        out.byte(quint8(format == WireFormat::V2 ? RequestType::Read : RequestType::ReadInFormat3));
        out.varint(names.size());
        for (const VersionName &name : names)
            put(out, name);
    }
    return out.take();
}

std::optional<HistoryRequest> decodeHistoryRequest(QByteArrayView bytes, quint64 cluster)
{
    Decoder in(bytes);
    if (in.fixed64() != cluster)
        return std::nullopt;
    switch (RequestType(in.byte())) {
    case RequestType::Find: // Compat(0.1.0): The request in format 2.
    case RequestType::FindInFormat3:
        return complete(in, getQuery(in));
    case RequestType::FindKinds: {
        HistoryQuery query = getQuery(in);
        query.kinds = {getFlag(in), HistoryKinds::Rollouts(in.byte())};
        if (query.kinds.rollouts > HistoryKinds::Rollouts::Only)
            in.fail();
        return complete(in, HistoryRequest(std::move(query)));
    }
    case RequestType::Read: // Compat(0.1.0): The request in format 2.
    case RequestType::ReadInFormat3:
        return complete(in, in.list(minNameSize, getName));
    case RequestType::Scan: {
        HistoryRequest scan = getScanRequest(in);
        return in.failed() ? std::nullopt : std::optional(std::move(scan));
    }
    case RequestType::ReadRows: {
        HistoryRequest sequences = in.list(1, [](Decoder &from) { return from.number(); });
        return in.failed() ? std::nullopt : std::optional(std::move(sequences));
    }
    }
    return std::nullopt;
}

QByteArray encode(const std::vector<Version> &versions, WireFormat format)
{
    // Compat(0.1.0): Format 2 leaves out newer kinds of records.
    const auto isCarried = [format](const Version &version) { return carries(format, *version.record); };
    Encoder out;
    out.varint(quint64(std::ranges::count_if(versions, isCarried)));
    for (const Version &version : versions) {
        if (isCarried(version))
            put(out, version, format);
    }
    return out.take();
}

std::optional<std::vector<Version>> decodeVersions(QByteArrayView bytes, WireFormat format)
{
    Decoder in(bytes);
    auto versions = in.list(minVersionSize, [format](Decoder &from) { return getVersion(from, format); });
    std::erase_if(versions, [](const Version &version) { return !version.record->traits().isKnown; });
    return complete(in, std::move(versions));
}

QByteArray encode(const std::vector<RecordPointer> &records, WireFormat format)
{
    Encoder out;
    encodeRecordList(out, records, format);
    return out.take();
}

std::optional<std::vector<RecordPointer>> decodeRecords(QByteArrayView bytes, WireFormat format)
{
    Decoder in(bytes);
    return complete(in, decodeRecordList(in, maxBodySize, format).records);
}

QByteArray encode(const ScanResponse &response)
{
    const auto &[page, bounds] = response;
    Encoder out;
    for (const HybridTime time :
         {bounds.since, bounds.oldest, bounds.forgotten, bounds.forgottenHosts, bounds.lostAfter, bounds.lostUntil})
        out.fixed64(time.ticks);
    out.byte(bounds.isCopied ? 1 : 0);
    out.varint(page.reached);
    out.varint(page.last);
    out.varint(page.rows.size());
    for (const VersionRow &row : page.rows)
        put(out, row);
    return out.take();
}

std::optional<ScanResponse> decodeScanResponse(QByteArrayView bytes)
{
    Decoder in(bytes);
    ScanResponse response;
    auto &[page, bounds] = response;
    for (HybridTime *time : {&bounds.since, &bounds.oldest, &bounds.forgotten, &bounds.forgottenHosts,
                             &bounds.lostAfter, &bounds.lostUntil}) {
        *time = {in.fixed64()};
        if (*time > HybridTime::max)
            in.fail();
    }
    bounds.isCopied = getFlag(in);
    page.reached = in.number();
    page.last = in.number();
    page.rows = in.list(minRowSize, getVersionRow);
    return in.failed() ? std::nullopt : std::optional(std::move(response));
}

QByteArray encodeRows(const std::vector<RecordPointer> &records)
{
    Encoder out;
    out.varint(records.size());
    for (const RecordPointer &record : records)
        encodeRecordList(out, record ? std::vector{record} : std::vector<RecordPointer>(), WireFormat::V3);
    return out.take();
}

std::optional<std::vector<RecordPointer>> decodeRows(QByteArrayView bytes)
{
    Decoder in(bytes);
    auto records = in.list(1, [](Decoder &from) {
        const std::vector<RecordPointer> one = decodeRecordList(from, maxBodySize, WireFormat::V3).records;
        return one.empty() ? RecordPointer() : one.front();
    });
    return in.failed() ? std::nullopt : std::optional(std::move(records));
}

} // namespace nesoi
