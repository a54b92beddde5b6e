// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/wirecodec.h"

#include "store/partindex.h"

#include <QCryptographicHash>
#include <QtEndian>

#include <algorithm>
#include <bit>
#include <limits>
#include <tuple>
#include <utility>

namespace nesoi
{

namespace
{

constexpr QByteArrayView magic("NS");
constexpr qsizetype maxBodySize = 65'507; // Maximum size of a UDP datagram.

// Minimum sizes of one item.
constexpr qsizetype minEntrySize = 8 + 1 + 1 + 1 + 1;
constexpr qsizetype minDetailsSize = 8 + 1 + 1 + 1 + 4 + 2 + 1 + 1 + 1;
constexpr qsizetype minDeadMemberSize = 8 + 1 + 16 + 2 + 1 + 1;
constexpr qsizetype minKeepAliveSize = 1 + 8 + 8 + 1;

// Which bounds of a range follow.
enum RangeForm : quint8 { NoRange = 0, AllIds = 1, SomeIds = 2 };

// Which optional parts of a message follow.
enum ExtraBits : quint8 { StateBit = 1, UrgentBit = 2, AnsweredBit = 4, EqualBit = 8, HoldsBit = 16 };
constexpr quint8 deadBit = 32; // Only in format 3.
constexpr quint8 keepAlivesBit = 64; // The same.
constexpr quint8 sentToAllBit = 128; // The same.

// Bits of the flags of a record, beside its kind.
constexpr quint8 kindBits = 3;
constexpr quint8 refreshBit = 4;
constexpr quint8 clientBit = 8;
constexpr quint8 replacesBit = 16;
constexpr quint8 fieldsBit = 32; // Only in format 3.

// Bits of the flags of a note on the voters.
constexpr quint8 votersSavedBit = 1;
constexpr quint8 wantsReplyBit = 2;

// Bits of the flags of details.
constexpr quint8 leftBit = 1;
constexpr quint8 ipv6Bit = 2;
constexpr quint8 voteBit = 4;
constexpr quint8 advertisedBit = 8;

constexpr qsizetype mappedPrefixSize = 12;

quint64 zigzag(int value)
{
    return value < 0 ? (static_cast<quint64>(-static_cast<qint64>(value)) << 1) - 1 : static_cast<quint64>(value) << 1;
}

qint64 unzigzag(quint64 value)
{
    return static_cast<qint64>(value >> 1) ^ -static_cast<qint64>(value & 1);
}

quint64 comparedAndDown(const DigestEntry &entry)
{
    return entry.compared << 1 | (entry.down ? 1 : 0);
}

void put(Encoder &out, const MessageHeader &header, quint64 cluster)
{
    out.raw(magic);
    out.byte(static_cast<quint8>(header.format));
    out.byte(static_cast<quint8>(header.kind));
    out.fixed32(static_cast<quint32>(cluster >> 32));
    out.fixed64(header.sender.value);
    out.varint(header.generation);
    out.varint(header.heartbeat);
    out.varint(header.startedAtMs);
    out.varint(header.sentAtUs);
    if (header.isResponse()) {
        out.varint(header.echoUs);
        out.varint(header.delayUs);
    }
}

void put(Encoder &out, const std::optional<IdRange> &range)
{
    if (!range)
        return out.byte(NoRange);
    if (*range == IdRange())
        return out.byte(AllIds);
    out.byte(SomeIds);
    out.fixed64(range->first.value);
    out.fixed64(range->last.value);
}

void putExtras(Encoder &out, const Message &message)
{
    const auto &[state, isEqual, holds] = std::tie(message.state, message.isEqual, message.holdsUntil);
    out.byte(static_cast<quint8>(
        (state ? StateBit : 0) | (state && state->isUrgent ? UrgentBit : 0) | (isEqual ? AnsweredBit : 0)
        | (isEqual.value_or(false) ? EqualBit : 0) | (holds ? HoldsBit : 0) | (message.dead.empty() ? 0 : deadBit)
        | (message.keepAlives.empty() ? 0 : keepAlivesBit) | (message.isSentToAll ? sentToAllBit : 0)));
    if (state) {
        out.varint(static_cast<quint64>(state->period));
        out.fixed64(state->fingerprint);
    }
    if (holds)
        out.varint(static_cast<quint64>(*holds));
}

void put(Encoder &out, const KeepAlive &keepAlive)
{
    out.sized(keepAlive.host.text());
    out.fixed64(keepAlive.refresh.time.ticks);
    out.fixed64(keepAlive.refresh.author.value);
    out.varint(keepAlive.elapsedUs);
}

void put(Encoder &out, const DigestEntry &entry)
{
    out.fixed64(entry.id.value);
    out.varint(entry.generation);
    out.varint(entry.heartbeat);
    out.varint(entry.revision);
    out.varint(comparedAndDown(entry));
}

void put(Encoder &out, const MemberDetails &details)
{
    const bool isIPv4 = details.address.isIPv4();
    const bool votes = details.vote != NodeId();
    out.fixed64(details.id.value);
    out.varint(details.generation);
    out.varint(details.revision);
    out.byte(static_cast<quint8>((details.left ? leftBit : 0) | (isIPv4 ? 0 : ipv6Bit) | (votes ? voteBit : 0)
                                 | (details.isAdvertised ? advertisedBit : 0)));
    const QByteArrayView ip(details.address.ip.data(), static_cast<qsizetype>(details.address.ip.size()));
    out.raw(isIPv4 ? ip.sliced(mappedPrefixSize) : ip);
    out.fixed16(details.address.port);
    out.varint(zigzag(details.priority));
    out.varint(details.startedAtMs);
    if (votes)
        out.fixed64(details.vote.value);
    out.sized(details.version);
}

void put(Encoder &out, const MemberDetails &details, WireFormat format)
{
    // Compat(0.1.0): Format 2 puts no length before details.
    if (format == WireFormat::V2)
        return put(out, details);
    Encoder content;
    put(content, details);
    out.sized(content.take());
}

void put(Encoder &out, const RosterEntry &dead)
{
    out.fixed64(dead.id.value);
    out.varint(dead.generation);
    out.raw(QByteArrayView(dead.address.ip.data(), std::ssize(dead.address.ip)));
    out.fixed16(dead.address.port);
    out.sized(dead.version);
    out.varint(static_cast<quint64>(dead.downMs));
}

qsizetype sizeWithLength(qsizetype size)
{
    return Encoder::varintSize(static_cast<quint64>(size)) + size;
}

/// Compat(0.1.0): Format 2 leaves out the fields of a record.
bool sendsFields(const Record &record, WireFormat format)
{
    return format != WireFormat::V2 && !record.fields().isEmpty();
}

/// Returns the size of a record without the length that format 3 puts before it.
qsizetype contentSize(const Record &record, WireFormat format)
{
    return 1 + 8 + 8 + (record.changedAt != record.time ? 8 : 0)
        + (record.client().isEmpty() ? 0 : sizeWithLength(record.client().size()))
        + (record.replaces.ticks != 0 ? 8 : 0) + sizeWithLength(record.pathText().size())
        + (record.isTombstone() ? 0 : sizeWithLength(record.body().size()))
        + (sendsFields(record, format) ? sizeWithLength(record.fields().size()) : 0);
}

void put(Encoder &out, quint16 part)
{
    out.fixed16(part);
}

void put(Encoder &out, NodeId id)
{
    out.fixed64(id.value);
}

template <typename Item, typename... Format>
void putAll(Encoder &out, const std::vector<Item> &items, Format... format)
{
    out.varint(static_cast<quint64>(items.size()));
    for (const Item &item : items)
        put(out, item, format...);
}

NodeId getId(Decoder &in)
{
    const NodeId id{in.fixed64()};
    if (id == NodeId())
        in.fail();
    return id;
}

MessageHeader getHeader(Decoder &in, quint8 kind, WireFormat format)
{
    const bool isKnown
        = kind >= static_cast<quint8>(MessageKind::Syn) && kind <= static_cast<quint8>(MessageKind::Push);
    // Compat(0.1.0): Format 2 refuses unknown kinds of messages.
    if (!isKnown && format == WireFormat::V2)
        in.fail();
    MessageHeader header;
    header.format = format;
    header.kind = isKnown || kind == static_cast<quint8>(MessageKind::Voters) ? static_cast<MessageKind>(kind)
                                                                              : MessageKind::Push;
    header.sender = getId(in);
    header.generation = in.number();
    header.heartbeat = in.number();
    header.startedAtMs = in.number();
    header.sentAtUs = in.number();
    if (header.isResponse()) {
        header.echoUs = in.number();
        header.delayUs = in.number();
    }
    if (header.generation == 0)
        in.fail();
    return header;
}

std::optional<IdRange> getRange(Decoder &in)
{
    switch (in.byte()) {
    case NoRange:
        return std::nullopt;
    case AllIds:
        return IdRange();
    case SomeIds: {
        const NodeId first{in.fixed64()};
        const NodeId last{in.fixed64()};
        const IdRange range{first, last};
        if (last < first || range == IdRange())
            in.fail();
        return range;
    }
    default:
        in.fail();
        return std::nullopt;
    }
}

/// Returns the bits.
quint8 getExtras(Decoder &in, Message &message)
{
    const quint8 bits = in.byte();
    const bool hasState = (bits & StateBit) != 0;
    const bool isAnswered = (bits & AnsweredBit) != 0;
    // Compat(0.1.0): Format 2 refuses unknown bits.
    const bool hasUnknown = bits > (StateBit | UrgentBit | AnsweredBit | EqualBit | HoldsBit);
    if ((hasUnknown && message.header.format == WireFormat::V2) || (!hasState && (bits & UrgentBit) != 0)
        || (!isAnswered && (bits & EqualBit) != 0))
        in.fail();
    if (hasState) {
        const auto period = static_cast<qint64>(in.number());
        message.state = {.period = period, .fingerprint = in.fixed64(), .isUrgent = (bits & UrgentBit) != 0};
    }
    if (isAnswered)
        message.isEqual = (bits & EqualBit) != 0;
    if ((bits & HoldsBit) != 0)
        message.holdsUntil = static_cast<MonotonicMs>(in.number());
    message.isSentToAll = (bits & sentToAllBit) != 0;
    return bits;
}

KeepAlive getKeepAlive(Decoder &in)
{
    return {.host = decodePath(in), .refresh = {{in.fixed64()}, {in.fixed64()}}, .elapsedUs = in.number()};
}

DigestEntry getEntry(Decoder &in)
{
    DigestEntry entry{.id = getId(in), .generation = in.number(), .heartbeat = in.number()};
    entry.revision = in.number();
    const quint64 comparedAndDown = in.varint();
    // Compat(0.1.0): This release may send a negative number for a member that has left.
    entry.compared = comparedAndDown < DigestEntry::endOfNumbers ? comparedAndDown >> 1 : 0;
    entry.down = (comparedAndDown & 1) != 0;
    return entry;
}

bool isPrintableAscii(char c)
{
    return c >= ' ' && c <= '~';
}

RosterEntry getDeadMember(Decoder &in)
{
    RosterEntry dead{.id = getId(in), .generation = in.number()};
    std::ranges::copy(in.raw(std::ssize(dead.address.ip)), dead.address.ip.begin());
    dead.address.port = in.fixed16();
    dead.version = in.sized(MemberDetails::maxVersionSize).toByteArray();
    dead.downMs = static_cast<qint64>(in.number());
    if (dead.generation == 0 || dead.address.port == 0 || !std::ranges::all_of(dead.version, isPrintableAscii))
        in.fail();
    return dead;
}

MemberDetails getDetailsContent(Decoder &in, WireFormat format)
{
    MemberDetails details;
    details.id = getId(in);
    details.generation = in.number();
    details.revision = in.number();
    const quint8 flags = in.byte();
    details.left = (flags & leftBit) != 0;
    details.isAdvertised = (flags & advertisedBit) != 0;
    auto ip = details.address.ip.begin();
    if ((flags & ipv6Bit) == 0) {
        details.address.ip[mappedPrefixSize - 2] = 0xFF;
        details.address.ip[mappedPrefixSize - 1] = 0xFF;
        ip += mappedPrefixSize;
    }
    std::ranges::copy(in.raw(details.address.ip.end() - ip), ip);
    details.address.port = in.fixed16();
    const qint64 priority = unzigzag(in.varint());
    details.startedAtMs = in.number();
    if ((flags & voteBit) != 0)
        details.vote = getId(in);
    details.version = in.sized(MemberDetails::maxVersionSize).toByteArray();
    // Compat(0.1.0): Format 2 refuses unknown flags.
    const bool isKnownForm = (format != WireFormat::V2 || (flags & ~(leftBit | ipv6Bit | voteBit | advertisedBit)) == 0)
        && ((flags & ipv6Bit) == 0 || !details.address.isIPv4());
    if (!isKnownForm || details.generation == 0 || details.revision == 0 || details.address.port == 0
        || priority < minPriority || priority > maxPriority || !std::ranges::all_of(details.version, isPrintableAscii))
        in.fail();
    details.priority = static_cast<int>(std::clamp<qint64>(priority, minPriority, maxPriority));
    return details;
}

/// Reads a length, and returns a decoder for that many bytes. What it does not read is skipped.
Decoder getContent(Decoder &in)
{
    return Decoder(in.sized(std::numeric_limits<qsizetype>::max()));
}

MemberDetails getDetails(Decoder &in, WireFormat format)
{
    // Compat(0.1.0): Format 2 puts no length before details.
    if (format == WireFormat::V2)
        return getDetailsContent(in, format);
    Decoder content = getContent(in);
    MemberDetails details = getDetailsContent(content, format);
    if (content.failed())
        in.fail();
    return details;
}

/// Returns null if the decoder fails.
RecordPointer getRecordContent(Decoder &in, qsizetype maxBody, WireFormat format)
{
    const quint8 flags = in.byte();
    const auto kind = static_cast<Record::Kind>(flags & kindBits);
    const HybridTime time{in.fixed64()};
    const NodeId author = getId(in);
    const HybridTime changedAt = (flags & refreshBit) != 0 ? HybridTime{in.fixed64()} : time;
    const QByteArrayView client = (flags & clientBit) != 0 ? decodeClient(in) : QByteArrayView();
    const bool hasReplaced = (flags & replacesBit) != 0;
    const HybridTime replaces{hasReplaced ? in.fixed64() : 0};
    const ResourcePath path = decodePath(in, format);
    const bool isValue = kind == Record::Kind::Value;
    const QByteArrayView body = isValue ? in.sized(maxBody) : QByteArrayView();
    const QByteArrayView fields = (flags & fieldsBit) != 0 ? in.sized(Record::maxFieldsSize) : QByteArrayView();
    // Compat(0.1.0): Format 2 refuses unknown flags.
    const bool hasUnknown = (flags & ~(kindBits | refreshBit | clientBit | replacesBit)) != 0;
    if ((flags & kindBits) == 0 || (hasUnknown && format == WireFormat::V2) || (hasReplaced && replaces == HybridTime())
        || (isValue && body.isEmpty()) || time > HybridTime::max || time.ticks == 0 || changedAt > time
        || changedAt.ticks == 0)
        in.fail();
    if (in.failed())
        return {};
    return RecordPointer(Record::create(path, time, author, kind, body, changedAt, client, replaces, fields));
}

VoterList getVoterList(Decoder &in)
{
    VoterList list{.edition = in.number(), .ids = in.list(sizeof(quint64), getId)};
    if (list.ids.size() > (list.edition == 0 ? 0 : VoterList::maxSize)
        || std::ranges::adjacent_find(list.ids, std::greater_equal()) != list.ids.end())
        in.fail();
    return list;
}

VotersNote getVotersNote(Decoder &in)
{
    const quint8 flags = in.byte();
    return {.voters = decodeVoters(in),
            .isSaved = (flags & votersSavedBit) != 0,
            .wantsReply = (flags & wantsReplyBit) != 0};
}

bool isRisingWithin(const std::vector<DigestEntry> &entries, const std::optional<IdRange> &range)
{
    const auto falls = [](const DigestEntry &left, const DigestEntry &right) { return left.id >= right.id; };
    return std::ranges::adjacent_find(entries, falls) == entries.end()
        && (!range || entries.empty() || (range->contains(entries.front().id) && range->contains(entries.back().id)));
}

} // namespace

void Encoder::varint(quint64 value)
{
    while (value >= 0x80) {
        byte(static_cast<quint8>(value | 0x80));
        value >>= 7;
    }
    byte(static_cast<quint8>(value));
}

void Encoder::fixed16(quint16 value)
{
    byte(static_cast<quint8>(value >> 8));
    byte(static_cast<quint8>(value));
}

void Encoder::fixed32(quint32 value)
{
    fixed16(static_cast<quint16>(value >> 16));
    fixed16(static_cast<quint16>(value));
}

void Encoder::fixed64(quint64 value)
{
    const quint64 bigEndian = qToBigEndian(value);
    m_bytes.append(reinterpret_cast<const char *>(&bigEndian), sizeof bigEndian);
}

void Encoder::sized(QByteArrayView bytes)
{
    varint(static_cast<quint64>(bytes.size()));
    raw(bytes);
}

qsizetype Encoder::varintSize(quint64 value)
{
    return (std::bit_width(value | 1) + 6) / 7;
}

quint8 Decoder::byte()
{
    const QByteArrayView one = raw(1);
    return one.isEmpty() ? 0 : static_cast<quint8>(one.front());
}

quint64 Decoder::varint()
{
    quint64 value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
        const quint8 next = byte();
        const quint64 bits = next & 0x7F;
        if (shift == 63 && bits > 1)
            break;
        value |= bits << shift;
        if ((next & 0x80) == 0) {
            if (next == 0 && shift > 0)
                break;
            return m_failed ? 0 : value;
        }
    }
    fail();
    return 0;
}

quint64 Decoder::number()
{
    const quint64 value = varint();
    if (value >= DigestEntry::endOfNumbers)
        fail();
    return value;
}

quint16 Decoder::fixed16()
{
    const QByteArrayView bytes = raw(sizeof(quint16));
    return bytes.isEmpty() ? quint16(0) : qFromBigEndian<quint16>(bytes.data());
}

quint32 Decoder::fixed32()
{
    const quint32 high = fixed16();
    return high << 16 | fixed16();
}

quint64 Decoder::fixed64()
{
    const QByteArrayView bytes = raw(sizeof(quint64));
    return bytes.isEmpty() ? 0 : qFromBigEndian<quint64>(bytes.data());
}

QByteArrayView Decoder::raw(qsizetype size)
{
    if (m_failed || size > m_rest.size()) {
        fail();
        return {};
    }
    const QByteArrayView bytes = m_rest.first(size);
    m_rest = m_rest.sliced(size);
    return bytes;
}

QByteArrayView Decoder::sized(qsizetype maxSize)
{
    const quint64 size = varint();
    if (size > static_cast<quint64>(maxSize)) {
        fail();
        return {};
    }
    return raw(static_cast<qsizetype>(size));
}

qsizetype Decoder::count(qsizetype minSize)
{
    const quint64 items = varint();
    if (items > static_cast<quint64>(m_rest.size() / minSize)) {
        fail();
        return 0;
    }
    return m_failed ? 0 : static_cast<qsizetype>(items);
}

std::optional<WireFormat> toWireFormat(quint8 number)
{
    const auto format = static_cast<WireFormat>(number);
    // Compat(0.1.0): Only this release needs format 2.
    return format == WireFormat::V2 || format == WireFormat::V3 ? std::optional(format) : std::nullopt;
}

quint64 clusterHash(QByteArrayView name)
{
    const QByteArray hash = QCryptographicHash::hash(name, QCryptographicHash::Sha256);
    return qFromBigEndian<quint64>(hash.constData());
}

void encode(Encoder &out, const Record &record, WireFormat format)
{
    // Compat(0.1.0): Format 2 puts no length before a record.
    if (format != WireFormat::V2)
        out.varint(static_cast<quint64>(contentSize(record, format)));
    const bool hasFields = sendsFields(record, format);
    const bool isRefresh = record.changedAt != record.time;
    const bool hasClient = !record.client().isEmpty();
    const bool hasReplaced = record.replaces != HybridTime();
    out.byte(static_cast<quint8>(static_cast<quint8>(record.kind) | (isRefresh ? refreshBit : 0)
                                 | (hasClient ? clientBit : 0) | (hasReplaced ? replacesBit : 0)
                                 | (hasFields ? fieldsBit : 0)));
    out.fixed64(record.time.ticks);
    out.fixed64(record.author.value);
    if (isRefresh)
        out.fixed64(record.changedAt.ticks);
    if (hasClient)
        out.sized(record.client());
    if (hasReplaced)
        out.fixed64(record.replaces.ticks);
    out.sized(record.pathText());
    if (!record.isTombstone())
        out.sized(record.body());
    if (hasFields)
        out.sized(record.fields());
}

ResourcePath decodePath(Decoder &in, WireFormat format)
{
    const auto path = ResourcePath::fromRecordText(in.sized(maxPathSize));
    // Compat(0.1.0): Format 2 refuses newer kinds of records.
    if (!path || (format == WireFormat::V2 && path->traits().level > 0))
        in.fail();
    return path.value_or(ResourcePath::applications());
}

QByteArrayView decodeClient(Decoder &in)
{
    const QByteArrayView client = in.sized(Record::maxClientSize);
    if (!std::ranges::all_of(client, [](char c) { return c > ' ' && c < '\x7F'; }))
        in.fail();
    return client;
}

RecordPointer decodeRecord(Decoder &in, qsizetype maxBodySize, WireFormat format)
{
    // Compat(0.1.0): Format 2 puts no length before a record.
    if (format == WireFormat::V2)
        return getRecordContent(in, maxBodySize, format);
    Decoder content = getContent(in);
    return getRecordContent(content, maxBodySize, format);
}

void encodeRecordList(Encoder &out, std::span<const RecordPointer> records, WireFormat format)
{
    // Compat(0.1.0): Format 2 leaves out newer kinds of records.
    const auto isCarried = [format](const RecordPointer &record) { return carries(format, *record); };
    out.varint(static_cast<quint64>(std::ranges::count_if(records, isCarried)));
    for (const RecordPointer &record : records) {
        if (isCarried(record))
            encode(out, *record, format);
    }
}

RecordList decodeRecordList(Decoder &in, qsizetype maxBodySize, WireFormat format)
{
    RecordList list{.records
                    = in.list(minRecordSize, [&](Decoder &from) { return decodeRecord(from, maxBodySize, format); })};
    list.skipped = std::erase(list.records, RecordPointer());
    return list;
}

quint16 decodePartNumber(Decoder &in)
{
    const quint16 part = in.fixed16();
    if (part >= PartIndex::partCount)
        in.fail();
    return part % PartIndex::partCount;
}

void encode(Encoder &out, const Voters &voters)
{
    out.varint(voters.lists().size());
    for (const VoterList &list : voters.lists()) {
        out.varint(list.edition);
        putAll(out, list.ids);
    }
}

Voters decodeVoters(Decoder &in)
{
    std::vector<VoterList> lists = in.list(2, getVoterList);
    if (lists.empty() || lists.size() > Voters::maxLists)
        in.fail();
    return in.failed() ? Voters() : Voters(std::move(lists));
}

QByteArray encode(const Message &message, quint64 cluster)
{
    Encoder out;
    put(out, message.header, cluster);
    put(out, message.range);
    putExtras(out, message);
    putAll(out, message.entries);
    putAll(out, message.details, message.header.format);
    encodeRecordList(out, message.records, message.header.format);
    putAll(out, message.parts);
    if (!message.dead.empty())
        putAll(out, message.dead);
    if (!message.keepAlives.empty())
        putAll(out, message.keepAlives);
    if (const auto &note = message.voters) {
        out.byte(static_cast<quint8>((note->isSaved ? votersSavedBit : 0) | (note->wantsReply ? wantsReplyBit : 0)));
        encode(out, note->voters);
    }
    return out.take();
}

Result<Message, WireError> decode(QByteArrayView datagram, quint64 cluster)
{
    Decoder in(datagram);
    if (in.raw(magic.size()) != magic)
        return WireError::Malformed;
    const std::optional<WireFormat> format = toWireFormat(in.byte());
    if (!format)
        return in.failed() ? WireError::Malformed : WireError::UnknownVersion;
    const quint8 kind = in.byte();
    if (in.fixed32() != static_cast<quint32>(cluster >> 32))
        return in.failed() ? WireError::Malformed : WireError::OtherCluster;

    Message message{.header = getHeader(in, kind, *format), .range = getRange(in)};
    const quint8 extras = getExtras(in, message);
    message.entries = in.list(minEntrySize, getEntry);
    message.details = in.list(minDetailsSize, [&](Decoder &from) { return getDetails(from, *format); });
    RecordList list = decodeRecordList(in, maxBodySize, *format);
    message.records = std::move(list.records);
    message.skippedRecords = list.skipped;
    message.parts = in.list(sizeof(quint16), decodePartNumber);
    if ((extras & deadBit) != 0)
        message.dead = in.list(minDeadMemberSize, getDeadMember);
    if ((extras & keepAlivesBit) != 0)
        message.keepAlives = in.list(minKeepAliveSize, getKeepAlive);
    if (message.header.kind == MessageKind::Voters)
        message.voters = getVotersNote(in);
    // Compat(0.1.0): In format 2, nothing may follow.
    if (in.failed() || (*format == WireFormat::V2 && !in.atEnd()) || !isRisingWithin(message.entries, message.range))
        return WireError::Malformed;
    return message;
}

qsizetype encodedSize(const MessageHeader &header)
{
    constexpr qsizetype rangeAndExtras = 1 + 8 + 8 + 1 + 9 + 8 + 9;
    constexpr qsizetype counts = 3 + 3 + 3 + 3;
    Encoder out;
    put(out, header, 0);
    return out.take().size() + rangeAndExtras + counts;
}

qsizetype encodedSize(const DigestEntry &entry)
{
    return 8 + Encoder::varintSize(entry.generation) + Encoder::varintSize(entry.heartbeat)
        + Encoder::varintSize(entry.revision) + Encoder::varintSize(comparedAndDown(entry));
}

qsizetype encodedSize(const MemberDetails &details, WireFormat format)
{
    Encoder out;
    put(out, details, format);
    return out.take().size();
}

qsizetype encodedSize(const KeepAlive &keepAlive)
{
    return sizeWithLength(keepAlive.host.text().size()) + 8 + 8 + Encoder::varintSize(keepAlive.elapsedUs);
}

qsizetype encodedSize(const Record &record, WireFormat format)
{
    const qsizetype size = contentSize(record, format);
    // Compat(0.1.0): Format 2 puts no length before a record.
    return format == WireFormat::V2 ? size : sizeWithLength(size);
}

} // namespace nesoi
