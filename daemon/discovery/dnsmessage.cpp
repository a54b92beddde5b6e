// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/dnsmessage.h"

#include <QtEndian>

#include <algorithm>

namespace nesoi
{

using dns::Code;
using dns::Type;

namespace
{

constexpr qsizetype maxName = 255;
constexpr qsizetype maxLabel = 63;
constexpr quint16 internet = 1; ///< The class of all names.
constexpr quint32 lifetime = 1; ///< Seconds that a client may remember a record.
constexpr qsizetype ednsPart = 11; ///< Size of the record for EDNS.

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

/// Reads the name at a position and moves behind it. A name in a query is not compressed.
std::optional<QByteArrayList> readName(QByteArrayView message, qsizetype &at)
{
    const qsizetype begin = at;
    QByteArrayList labels;
    while (at < message.size() && at - begin < maxName) {
        const qsizetype size = static_cast<unsigned char>(message[at++]);
        if (size == 0)
            return labels;
        if (size > maxLabel || at + size > message.size())
            return std::nullopt;
        labels.append(message.sliced(at, size).toByteArray().toLower());
        at += size;
    }
    return std::nullopt;
}

/// Reads the record for EDNS (RFC 6891). In a query, it usually is the only record.
std::optional<qsizetype> readEdns(QByteArrayView message, qsizetype at)
{
    const bool isRecord = read16(message, 10) > 0 && at + ednsPart <= message.size() && message[at] == 0
        && read16(message, at + 1) == quint16(Type::Opt);
    if (!isRecord)
        return std::nullopt;
    return std::clamp<qsizetype>(read16(message, at + 3), 512, dns::maxUdp);
}

} // namespace

std::optional<DnsQuery> parseDnsQuery(QByteArrayView message)
{
    if (message.size() < dns::headSize || (message[2] & 0x80) != 0)
        return std::nullopt; // A response. Two servers must not answer each other for ever.
    DnsQuery query{.head = message.first(dns::headSize).toByteArray()};
    if ((message[2] & 0x78) != 0) {
        query.error = Code::NotImplemented;
        return query;
    }
    qsizetype at = dns::headSize;
    const auto labels = read16(message, 4) == 1 ? readName(message, at) : std::nullopt;
    if (!labels || at + 4 > message.size()) {
        query.error = Code::FormatError;
        return query;
    }
    query.labels = *labels;
    query.type = read16(message, at);
    if (read16(message, at + 2) != internet)
        query.error = Code::Refused;
    at += 4;
    query.question = message.sliced(dns::headSize, at - dns::headSize).toByteArray();
    query.ednsSize = readEdns(message, at);
    return query;
}

std::optional<QByteArray> encodeDnsName(const QByteArray &name)
{
    QByteArray encoded;
    for (const QByteArray &label : name.split('.')) {
        if (label.isEmpty() || label.size() > maxLabel)
            return std::nullopt;
        encoded.append(char(label.size())).append(label);
    }
    encoded.append('\0');
    return encoded.size() <= maxName ? std::optional(encoded) : std::nullopt;
}

DnsResponse::DnsResponse(const DnsQuery &query, qsizetype maxSize)
    : m_maxSize(maxSize - (query.ednsSize ? ednsPart : 0))
    , m_questionSize(query.question.size())
    , m_hasEdns(query.ednsSize)
{
    m_message.reserve(std::min(maxSize, dns::maxUdp));
    m_message.append(query.head).append(query.question);
}

/// owner: position of the owner's name, which is written as a reference to it.
bool DnsResponse::append(qsizetype owner, Type type, const QByteArray &data, quint16 &count)
{
    constexpr qsizetype fixedPart = 12;
    constexpr qsizetype maxReference = 0x3fff;
    if (m_message.size() + fixedPart + data.size() > m_maxSize || owner > maxReference)
        return false;
    append16(m_message, quint16(0xc000 | (owner == 0 ? dns::headSize : owner)));
    append16(m_message, quint16(type));
    append16(m_message, internet);
    append32(m_message, lifetime);
    append16(m_message, quint16(data.size()));
    m_message.append(data);
    ++count;
    return true;
}

bool DnsResponse::addAddress(const QHostAddress &address, qsizetype target)
{
    QByteArray data;
    const bool isIPv4 = address.protocol() == QAbstractSocket::IPv4Protocol;
    if (isIPv4) {
        append32(data, address.toIPv4Address());
    } else {
        const Q_IPV6ADDR bytes = address.toIPv6Address();
        data.append(reinterpret_cast<const char *>(bytes.c), sizeof bytes.c);
    }
    return append(target, isIPv4 ? Type::A : Type::Aaaa, data, target == 0 ? m_answers : m_additionals);
}

qsizetype DnsResponse::addService(quint16 port, const QByteArray &target)
{
    QByteArray data;
    append16(data, 0); // Priority.
    append16(data, 1); // Weight: all are equal.
    append16(data, port);
    data.append(target);
    if (!append(0, Type::Srv, data, m_answers))
        return 0;
    return m_message.size() - target.size();
}

void DnsResponse::addSoa(const QByteArray &domain)
{
    const auto name = encodeDnsName(domain);
    QByteArray data = *name + *name; // The server and the mailbox, which are of no use here.
    for (const quint32 value : {1U, 3600U, 600U, 86'400U, lifetime}) // Serial, refresh, retry, expire, minimum.
        append32(data, value);
    // The owner is the end of the question's name.
    const qsizetype owner = dns::headSize + m_questionSize - 4 - name->size();
    append(owner, Type::Soa, data, m_authorities);
}

QByteArray DnsResponse::finish(Code code)
{
    if (m_hasEdns) {
        m_message.append('\0');
        append16(m_message, quint16(Type::Opt));
        append16(m_message, quint16(dns::maxUdp));
        append32(m_message, 0);
        append16(m_message, 0);
    }
    constexpr char isResponse = char(0x80);
    constexpr char isAuthoritative = 0x04;
    constexpr char keptBits = 0x79; // The operation, and whether the client wants recursion.
    const bool knowsZone = code != Code::Refused && code != Code::ServerFailure;
    m_message[2] = char((m_message[2] & keptBits) | isResponse | (knowsZone ? isAuthoritative : 0));
    m_message[3] = char(code);
    const quint16 counts[]
        = {quint16(m_questionSize > 0 ? 1 : 0), m_answers, m_authorities, quint16(m_additionals + (m_hasEdns ? 1 : 0))};
    for (qsizetype i = 0; i < 4; ++i)
        qToBigEndian(counts[i], m_message.data() + 4 + 2 * i);
    return std::move(m_message);
}

QByteArray DnsResponse::finishTruncated()
{
    m_message.truncate(dns::headSize + m_questionSize);
    m_answers = m_authorities = m_additionals = 0;
    QByteArray message = finish();
    message[2] = char(message[2] | 0x02);
    return message;
}

} // namespace nesoi
