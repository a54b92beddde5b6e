// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "writes/writecodec.h"

#include "gossip/wirecodec.h"

#include <set>

namespace nesoi
{

namespace
{

constexpr QByteArrayView writeMagic("NW");

enum class WriteMessageKind : quint8 { Calls = 1, Answers = 2 };
enum class WriteCallKind : quint8 { Copy = 1, Decide = 2 };

template <typename Kind>
Encoder beginWriteMessage(Kind kind, quint64 cluster)
{
    Encoder out;
    out.raw(writeMagic);
    out.byte(static_cast<quint8>(kind));
    out.fixed64(cluster);
    return out;
}

QByteArray wrapWriteItem(Encoder &content)
{
    Encoder out;
    out.sized(content.take());
    return out.take();
}

std::optional<WriteCall> decodeWriteCall(Decoder in)
{
    WriteCall call{.number = in.fixed64()};
    const auto kind = static_cast<WriteCallKind>(in.byte());
    if (kind == WriteCallKind::Decide)
        call.condition = {decodePath(in, WireFormat::V3), {HybridTime{in.fixed64()}, NodeId{in.fixed64()}}};
    else if (kind != WriteCallKind::Copy)
        return std::nullopt;
    RecordList list = decodeRecordList(in, maxWriteMessageBytes, WireFormat::V3);
    call.records = std::move(list.records);
    if (call.condition && !in.atEnd())
        call.condition->caller = in.fixed64();
    return in.failed() || list.skipped > 0 ? std::nullopt : std::optional(std::move(call));
}

std::optional<WriteAnswer> decodeWriteAnswer(Decoder in)
{
    using Kind = WriteAnswer::Kind;
    WriteAnswer answer{.number = in.fixed64(), .kind = static_cast<Kind>(in.byte())};
    if (answer.kind == Kind::Later)
        answer.later = decodeRecord(in, maxWriteMessageBytes, WireFormat::V3);
    else if (answer.kind == Kind::Stored && !in.atEnd())
        answer.clusterTimeUs = static_cast<qint64>(in.fixed64());
    const bool isValid
        = answer.later || answer.kind == Kind::Stored || answer.kind == Kind::TooLarge || answer.kind == Kind::Waiting;
    return isValid && !in.failed() ? std::optional(std::move(answer)) : std::nullopt;
}

} // namespace

QByteArray headOfCalls(quint64 cluster, const WritePeer &to)
{
    Encoder out = beginWriteMessage(WriteMessageKind::Calls, cluster);
    out.fixed64(to.id.value);
    out.varint(to.startedAtMs);
    return out.take();
}

QByteArray headOfAnswers(quint64 cluster)
{
    return beginWriteMessage(WriteMessageKind::Answers, cluster).take();
}

QByteArray encode(const WriteCall &call)
{
    Encoder out;
    out.fixed64(call.number);
    out.byte(static_cast<quint8>(call.condition ? WriteCallKind::Decide : WriteCallKind::Copy));
    if (call.condition) {
        out.sized(call.condition->path.text());
        out.fixed64(call.condition->replaced.time.ticks);
        out.fixed64(call.condition->replaced.author.value);
    }
    encodeRecordList(out, call.records, WireFormat::V3);
    if (call.condition && call.condition->caller != 0)
        out.fixed64(call.condition->caller);
    return wrapWriteItem(out);
}

QByteArray encode(const WriteAnswer &answer)
{
    Encoder out;
    out.fixed64(answer.number);
    out.byte(static_cast<quint8>(answer.kind));
    if (answer.later)
        encode(out, *answer.later, WireFormat::V3);
    else if (answer.clusterTimeUs != 0)
        out.fixed64(static_cast<quint64>(answer.clusterTimeUs));
    return wrapWriteItem(out);
}

QByteArray encode(const DetourMessage &message, quint64 cluster)
{
    Encoder out = beginWriteMessage(message.kind, cluster);
    out.varint(message.route.size());
    for (const NodeId id : message.route)
        out.fixed64(id.value);
    if (message.kind == DetourMessage::Kind::Carry)
        out.raw(message.content);
    else
        out.fixed64(message.search);
    if (message.kind == DetourMessage::Kind::Seek)
        out.byte(static_cast<quint8>(message.wantedRelays));
    return out.take();
}

std::vector<QByteArray> packWriteMessages(const QByteArray &head, std::span<const QByteArray> items, qsizetype mtu)
{
    std::vector<QByteArray> messages;
    for (const QByteArray &item : items) {
        if (messages.empty() || messages.back().size() + item.size() > mtu)
            messages.push_back(head);
        messages.back().append(item);
    }
    return messages;
}

bool isWriteMessage(QByteArrayView bytes)
{
    return bytes.startsWith(writeMagic);
}

std::optional<WriteMessage> decodeWriteMessage(QByteArrayView bytes, quint64 cluster)
{
    if (!isWriteMessage(bytes))
        return std::nullopt;
    Decoder in(bytes.sliced(writeMagic.size()));
    const auto kind = static_cast<WriteMessageKind>(in.byte());
    if (in.fixed64() != cluster || (kind != WriteMessageKind::Calls && kind != WriteMessageKind::Answers))
        return std::nullopt;
    WriteMessage message;
    if (kind == WriteMessageKind::Calls)
        message.to = {.id = NodeId{in.fixed64()}, .startedAtMs = in.varint()};
    while (!in.atEnd() && !in.failed()) {
        const Decoder item(in.sized(maxWriteMessageBytes));
        if (kind == WriteMessageKind::Answers) {
            if (auto answer = decodeWriteAnswer(item))
                message.answers.push_back(*std::move(answer));
        } else if (auto call = decodeWriteCall(item)) {
            message.calls.push_back(*std::move(call));
        }
    }
    return in.failed() ? std::nullopt : std::optional(std::move(message));
}

std::optional<DetourMessage> decodeDetourMessage(QByteArrayView bytes, quint64 cluster)
{
    using Kind = DetourMessage::Kind;
    if (!isWriteMessage(bytes))
        return std::nullopt;
    Decoder in(bytes.sliced(writeMagic.size()));
    DetourMessage message{.kind = static_cast<Kind>(in.byte())};
    if (in.fixed64() != cluster || message.kind < Kind::Carry || message.kind > Kind::Found)
        return std::nullopt;
    const quint64 members = in.varint();
    if (members < 2 || members > 2 + DetourMessage::maxRelays)
        return std::nullopt;
    while (message.route.size() < members)
        message.route.push_back({in.fixed64()});
    if (message.kind != Kind::Carry)
        message.search = in.fixed64();
    if (message.kind == Kind::Seek)
        message.wantedRelays = in.byte();
    if (in.failed() || message.wantedRelays > DetourMessage::maxRelays
        || std::set(message.route.begin(), message.route.end()).size() < members)
        return std::nullopt;
    if (message.kind == Kind::Carry)
        message.content = bytes.sliced(encode(message, cluster).size());
    return message;
}

} // namespace nesoi
