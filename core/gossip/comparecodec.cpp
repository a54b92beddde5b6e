// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/comparecodec.h"

#include "gossip/wirecodec.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace nesoi
{

namespace
{

constexpr QByteArrayView compareMagic("NC");
enum class MessageType : quint8 { Request = 1, Response = 2 };

constexpr qsizetype maxComparedBodySize = qsizetype(1)
    << 31; // A body as large as --max-body allows grows when it is printed.
constexpr qsizetype fingerprintSize = 16;
constexpr quint8 lacksDataBit = 1; // In the flags of a response.

void putHead(Encoder &out, WireFormat format, MessageType kind, quint64 cluster)
{
    out.raw(compareMagic);
    out.byte(static_cast<quint8>(format));
    out.byte(static_cast<quint8>(kind));
    out.fixed64(cluster);
}

/// Returns the format, or nothing if the message is not the expected one.
std::optional<WireFormat> getHead(Decoder &in, MessageType kind, quint64 cluster)
{
    if (in.raw(compareMagic.size()) != compareMagic)
        return std::nullopt;
    const std::optional<WireFormat> format = toWireFormat(in.byte());
    return in.byte() == static_cast<quint8>(kind) && in.fixed64() == cluster ? format : std::nullopt;
}

/// Returns whether all of a message was read. In format 3, later versions may add more.
/// Compat(0.1.0): In format 2, nothing may follow.
bool hasReadAll(const Decoder &in, WireFormat format)
{
    return !in.failed() && (in.atEnd() || format != WireFormat::V2);
}

void put(Encoder &out, const Fingerprint &fingerprint)
{
    out.fixed64(fingerprint.low);
    out.fixed64(fingerprint.high);
}

Fingerprint getFingerprint(Decoder &in)
{
    const quint64 low = in.fixed64();
    return {low, in.fixed64()};
}

CompareRequest::Part getListedPart(Decoder &in)
{
    const quint16 number = decodePartNumber(in);
    CompareRequest::Part part{.number = number, .records = in.list(sizeof(quint64), std::mem_fn(&Decoder::fixed64))};
    if (!std::ranges::is_sorted(part.records))
        in.fail();
    return part;
}

CompareResponse::Part getSummedPart(Decoder &in)
{
    const quint16 number = decodePartNumber(in);
    return {.number = number, .sum = getFingerprint(in)};
}

} // namespace

QByteArray encode(const CompareRequest &request, quint64 cluster)
{
    Encoder out;
    putHead(out, request.format, MessageType::Request, cluster);
    out.varint(static_cast<quint64>(request.period));
    out.varint(request.groups.size());
    for (const Fingerprint &group : request.groups)
        put(out, group);
    out.varint(request.parts.size());
    for (const CompareRequest::Part &part : request.parts) {
        out.fixed16(part.number);
        out.varint(part.records.size());
        for (const quint64 record : part.records)
            out.fixed64(record);
    }
    return out.take();
}

std::optional<CompareRequest> decodeCompareRequest(QByteArrayView bytes, quint64 cluster)
{
    Decoder in(bytes);
    const std::optional<WireFormat> format = getHead(in, MessageType::Request, cluster);
    if (!format)
        return std::nullopt;
    CompareRequest request{.period = static_cast<qint64>(in.number()), .format = *format};
    request.groups = in.list(fingerprintSize, getFingerprint);
    request.parts = in.list(2 + 1, getListedPart);
    if (!hasReadAll(in, *format) || request.groups.size() > PartIndex::groupCount
        || request.parts.size() > PartIndex::partCount)
        return std::nullopt;
    return request;
}

QByteArray encode(const CompareResponse &response, quint64 cluster)
{
    Encoder out;
    putHead(out, response.format, MessageType::Response, cluster);
    out.varint(static_cast<quint64>(response.at));
    out.varint(response.parts.size());
    for (const CompareResponse::Part &part : response.parts) {
        out.fixed16(part.number);
        put(out, part.sum);
    }
    out.varint(response.completed);
    encodeRecordList(out, response.records, response.format);
    // Compat(0.1.0): Format 2 has no flags.
    if (response.format != WireFormat::V2 && response.lacksData)
        out.byte(lacksDataBit);
    return out.take();
}

std::optional<CompareResponse> decodeCompareResponse(QByteArrayView bytes, quint64 cluster)
{
    Decoder in(bytes);
    const std::optional<WireFormat> format = getHead(in, MessageType::Response, cluster);
    if (!format)
        return std::nullopt;
    CompareResponse response{.at = static_cast<MonotonicMs>(in.number()), .format = *format};
    response.parts = in.list(2 + fingerprintSize, getSummedPart);
    response.completed = static_cast<quint32>(std::min<quint64>(in.number(), PartIndex::partCount));
    RecordList list = decodeRecordList(in, maxComparedBodySize, *format);
    response.records = std::move(list.records);
    response.skippedRecords = list.skipped;
    // Compat(0.1.0): Format 2 has no flags.
    response.lacksData = *format != WireFormat::V2 && !in.atEnd() && (in.byte() & lacksDataBit) != 0;
    if (!hasReadAll(in, *format) || response.parts.size() > PartIndex::partCount)
        return std::nullopt;
    return response;
}

} // namespace nesoi
