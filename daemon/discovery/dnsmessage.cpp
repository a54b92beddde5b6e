// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/dnsmessage.h"

#include <QtEndian>

#include <algorithm>
#include <utility>

namespace nesoi
{

using dns::Code;
using dns::Type;

namespace
{

constexpr qsizetype maxName = 255;
constexpr qsizetype maxLabel = 63;
constexpr quint16 internet = 1; ///< The class of all names.
constexpr quint16 anyClass = 255;
constexpr quint32 lifetime = 1; ///< Seconds that a client may remember a record, or that there is none.
constexpr qsizetype recordHead = 10; ///< Size of a record's type, class, lifetime and length.
constexpr qsizetype ednsPart = 1 + recordHead; ///< Size of the record for EDNS.
constexpr quint16 dnssecBit = 0x8000;

quint16 read16(QByteArrayView bytes, qsizetype at)
{
    return qFromBigEndian<quint16>(bytes.data() + at);
}

void append16(QByteArray &bytes, quint16 value)
{
    const char both[] = {char(value >> 8), char(value & 0xff)};
    bytes.append(both, 2);
}

void append32(QByteArray &bytes, quint32 value)
{
    append16(bytes, quint16(value >> 16));
    append16(bytes, quint16(value & 0xffff));
}

/// Returns the position behind a name, or nothing if the name is malformed.
std::optional<qsizetype> skipName(QByteArrayView message, qsizetype begin, bool mayBeCompressed)
{
    for (qsizetype at = begin; at < message.size() && at - begin < maxName;) {
        const qsizetype size = static_cast<unsigned char>(message[at]);
        if (size == 0)
            return at + 1;
        if (size >= 0xc0 && mayBeCompressed)
            return at + 2;
        if (size > maxLabel)
            break;
        at += 1 + size;
    }
    return std::nullopt;
}

/// Returns whether the options of EDNS fill their record exactly. Their meaning is ignored.
bool areWholeOptions(QByteArrayView options)
{
    qsizetype at = 0;
    while (at + 4 <= options.size())
        at += 4 + read16(options, at + 2);
    return at == options.size();
}

/// Parses the records behind the question. Only the one for EDNS matters (RFC 6891, 6.1).
Code parseDnsRecords(QByteArrayView message, qsizetype at, std::optional<DnsQuery::Edns> &edns)
{
    const int additionals = read16(message, 10);
    Code code = Code::NoError;
    for (int left = read16(message, 6) + read16(message, 8) + additionals; left > 0; --left) {
        const auto head = skipName(message, at, true);
        if (!head || *head + recordHead > message.size())
            return Code::FormatError;
        const bool isOfRoot = *head == at + 1;
        const qsizetype size = read16(message, *head + 8);
        at = *head + recordHead + size;
        if (Type(read16(message, *head)) != Type::Opt)
            continue;
        const bool isInPlace = isOfRoot && !edns && left <= additionals;
        edns = {.maxUdp = std::clamp<qsizetype>(read16(message, *head + 2), dns::maxPlainUdp, dns::maxUdp),
                .acceptsDnssec = (read16(message, *head + 6) & dnssecBit) != 0};
        if (!isInPlace || at > message.size())
            return Code::FormatError;
        if (message[*head + 5] != 0)
            code = Code::BadVersion;
        else if (!areWholeOptions(message.sliced(at - size, size)))
            return Code::FormatError;
    }
    return at > message.size() ? Code::FormatError : code;
}

/// Parses all that follows the head. Returns why the query cannot be answered.
Code parseDnsSections(QByteArrayView message, DnsQuery &query)
{
    const int questions = read16(message, 4);
    qsizetype at = dns::headSize;
    for (int i = 0; i < questions; ++i) {
        const auto end = skipName(message, at, i > 0);
        if (!end || *end + 4 > message.size())
            return Code::FormatError;
        at = *end + 4;
    }
    const Code code = parseDnsRecords(message, at, query.edns);
    if (questions != 1)
        return Code::FormatError;
    query.question = message.sliced(dns::headSize, at - dns::headSize).toByteArray();
    query.labels = labelsOfDnsName(query.question);
    const quint16 type = read16(message, at - 4);
    query.type = Type(type);
    query.isForAnyClass = read16(message, at - 2) == anyClass;
    if (code != Code::NoError)
        return code;
    if (read16(message, at - 2) != internet && !query.isForAnyClass)
        return Code::Refused;
    // These types are no data, but ask for something else, such as a zone transfer (RFC 6895, 3.1).
    const bool isMetaType = query.type == Type::Opt || (type >= 128 && query.type < Type::Any);
    return isMetaType ? Code::NotImplemented : Code::NoError;
}

} // namespace

std::optional<DnsQuery> parseDnsQuery(QByteArrayView message)
{
    if (message.size() < dns::headSize || (message[2] & 0x80) != 0)
        return std::nullopt; // A response. Two servers must not answer each other for ever.
    DnsQuery query{.head = message.first(dns::headSize).toByteArray()};
    const Code code = parseDnsSections(message, query);
    const bool isOtherOperation = (message[2] & 0x78) != 0;
    query.error = isOtherOperation ? Code::NotImplemented : code;
    return query;
}

std::optional<QByteArray> encodeDnsName(const QByteArray &name)
{
    QByteArray encoded;
    for (const QByteArray &label : name.chopped(name.endsWith('.') ? 1 : 0).split('.')) {
        if (label.isEmpty() || label.size() > maxLabel)
            return std::nullopt;
        encoded.append(char(label.size())).append(label);
    }
    encoded.append('\0');
    return encoded.size() <= maxName ? std::optional(encoded) : std::nullopt;
}

QByteArrayList labelsOfDnsName(QByteArrayView encoded)
{
    QByteArrayList labels;
    for (qsizetype at = 0; encoded[at] != 0; at += 1 + encoded[at])
        labels.append(encoded.sliced(at + 1, encoded[at]).toByteArray().toLower());
    return labels;
}

DnsRecord DnsRecord::of(Type type, const QByteArray &data)
{
    constexpr qsizetype numbersOfService = 6; ///< Bytes of priority, weight and port.
    if (type == Type::Srv)
        return {type, data, data.sliced(numbersOfService)};
    return {type, data, type == Type::Cname || type == Type::Ns ? data : QByteArray()};
}

DnsRecord DnsRecord::address(const QByteArray &bytes)
{
    return {bytes.size() == 4 ? Type::A : Type::Aaaa, bytes};
}

DnsRecord DnsRecord::service(quint16 port, const QByteArray &target)
{
    QByteArray data;
    append16(data, 0); // Priority.
    append16(data, 1); // Weight: all are equal.
    append16(data, port);
    return {Type::Srv, data + target, target};
}

DnsRecord DnsRecord::soa(const QByteArray &server, const QByteArray &mailbox)
{
    QByteArray data = server + mailbox;
    for (const quint32 value : {1U, 3600U, 600U, 86'400U, lifetime}) // Serial, refresh, retry, expire, minimum.
        append32(data, value);
    return {Type::Soa, data};
}

DnsResponse::DnsResponse(const DnsQuery &query, qsizetype maxSize)
    : m_query(query)
    , m_maxSize(maxSize - (query.edns ? ednsPart : 0))
{
    m_message.reserve(std::min(maxSize, dns::maxUdp));
    m_message.append(query.head).append(query.question);
}

std::optional<DnsResponse::Owner> DnsResponse::add(dns::Section section, const Owner &owner, const DnsRecord &record)
{
    constexpr qsizetype maxPointer = 0x3fff;
    const bool isCompressed = owner.at > 0 && owner.at <= maxPointer;
    if (m_message.size() + (isCompressed ? 2 : owner.name.size()) + recordHead + record.data.size() > m_maxSize)
        return std::nullopt;
    if (isCompressed)
        append16(m_message, quint16(0xc000 | owner.at));
    else
        m_message.append(owner.name);
    append16(m_message, quint16(record.type));
    append16(m_message, internet);
    append32(m_message, lifetime);
    append16(m_message, quint16(record.data.size()));
    m_message.append(record.data);
    ++m_counts[size_t(section)];
    return Owner{record.target, m_message.size() - record.target.size()};
}

QByteArray DnsResponse::finish(Code code)
{
    if (m_query.edns) {
        m_message.append('\0');
        append16(m_message, quint16(Type::Opt));
        append16(m_message, quint16(dns::maxUdp));
        m_message.append(char(quint8(code) >> 4)).append('\0'); // The upper bits of the code, and the version.
        append16(m_message, m_query.edns->acceptsDnssec ? dnssecBit : 0);
        append16(m_message, 0);
        ++m_counts[size_t(dns::Section::Additional)];
    }
    constexpr int responseBit = 0x80;
    constexpr int authorityBit = 0x04;
    constexpr int truncationBit = 0x02;
    constexpr int keptBits = 0x79; // The operation, and whether the client wants recursion.
    // A server cannot speak for all classes (RFC 1034, 3.7.1).
    const bool hasAuthority = (code == Code::NoError || code == Code::NoSuchName) && !m_query.isForAnyClass;
    m_message[2] = char((m_message[2] & keptBits) | responseBit | (hasAuthority ? authorityBit : 0)
                        | (m_isTruncated ? truncationBit : 0));
    m_message[3] = char(quint8(code) & 0x0f);
    qToBigEndian(quint16(m_query.question.isEmpty() ? 0 : 1), m_message.data() + 4);
    qToBigEndian<quint16>(m_counts.data(), std::ssize(m_counts), m_message.data() + 6);
    return std::move(m_message);
}

} // namespace nesoi
