// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/message.h"
#include "result.h"
#include "store/wireformat.h"

#include <QByteArray>
#include <QByteArrayView>

#include <algorithm>
#include <optional>
#include <span>
#include <vector>

namespace nesoi
{

/// Writes numbers and bytes one after another (docs/internals/wire-format.md).
class Encoder
{
public:
    void byte(quint8 value) { m_bytes.append(static_cast<char>(value)); }
    void varint(quint64 value); ///< LEB128: seven bits per byte, low bits first; the top bit says that more follow.
    void fixed16(quint16 value); ///< Big endian, like fixed64().
    void fixed32(quint32 value);
    void fixed64(quint64 value);
    void raw(QByteArrayView bytes) { m_bytes.append(bytes); }
    void sized(QByteArrayView bytes); ///< Writes the number of bytes as a varint, then the bytes.

    [[nodiscard]] QByteArray take() { return std::move(m_bytes); }

    [[nodiscard]] static qsizetype varintSize(quint64 value);

private:
    QByteArray m_bytes;
};

/// Reads what an Encoder wrote. The input may be any bytes. After the first error it has failed, and everything that is
/// read from then on is 0 or empty.
class Decoder
{
public:
    explicit Decoder(QByteArrayView bytes)
        : m_rest(bytes)
    {
    }

    quint8 byte();
    quint64 varint(); ///< Fails on more than 64 bits and if the encoding is longer than necessary.
    quint64 number(); ///< The same; also fails from DigestEntry::endOfNumbers on.
    quint16 fixed16();
    quint32 fixed32();
    quint64 fixed64();
    QByteArrayView raw(qsizetype size);
    QByteArrayView sized(qsizetype maxSize);
    /// Reads the number of the items that follow. Fails if the rest is too short for that many items of minSize bytes
    /// each, so no memory is allocated for them.
    qsizetype count(qsizetype minSize);
    /// Reads a count() and that many items. read: takes this Decoder and returns one item.
    template <typename Read>
    auto list(qsizetype minSize, Read read)
    {
        const qsizetype items = count(minSize);
        std::vector<decltype(read(*this))> list;
        list.reserve(static_cast<size_t>(std::min<qsizetype>(items, 256))); // Items may be larger in memory.
        for (qsizetype i = 0; i < items && !m_failed; ++i)
            list.push_back(read(*this));
        return list;
    }

    void fail() { m_failed = true; }
    [[nodiscard]] bool failed() const { return m_failed; }
    [[nodiscard]] bool atEnd() const { return m_rest.isEmpty(); }

private:
    QByteArrayView m_rest;
    bool m_failed = false;
};

/// Returns the format with this number, or nothing if this version does not speak it.
[[nodiscard]] std::optional<WireFormat> toWireFormat(quint8 number);

/// Returns the hash that represents the name of a cluster on the wire: the first 64 bits of its SHA-256.
[[nodiscard]] quint64 clusterHash(QByteArrayView name);

constexpr qsizetype maxPathSize = ResourcePath::maxSize; ///< Of a resource, in bytes.
/// Reads the path of a record that the format carries. If the decoder fails, returns any path.
[[nodiscard]] ResourcePath decodePath(Decoder &in, WireFormat format = WireFormat::V2);
/// Reads Record::client. Fails if it has characters that no name or address has.
[[nodiscard]] QByteArrayView decodeClient(Decoder &in);
/// Writes a record that the format carries(). Format 2 leaves out its fields.
void encode(Encoder &out, const Record &record, WireFormat format = WireFormat::V2);
/// Returns null if the decoder fails. In format 3 it also returns null, without failing, for a record that this version
/// cannot store.
[[nodiscard]] RecordPointer decodeRecord(Decoder &in, qsizetype maxBodySize, WireFormat format = WireFormat::V2);
constexpr qsizetype minRecordSize = 1 + 8 + 8 + 1; ///< On the wire.
constexpr qsizetype maxDeadMemberSize = 8 + 9 + 16 + 2 + 1 + MemberDetails::maxVersionSize + 9; ///< Message::dead.

/// Writes a list of those records that the format carries().
void encodeRecordList(Encoder &out, std::span<const RecordPointer> records, WireFormat format);
struct RecordList {
    std::vector<RecordPointer> records{};
    size_t skipped = 0; ///< Records that this version cannot store.
};
[[nodiscard]] RecordList decodeRecordList(Decoder &in, qsizetype maxBodySize, WireFormat format);

/// Reads the number of a part of the PartIndex. Fails if there is no such part.
[[nodiscard]] quint16 decodePartNumber(Decoder &in);

void encode(Encoder &out, const Voters &voters);
[[nodiscard]] Voters decodeVoters(Decoder &in);

[[nodiscard]] QByteArray encode(const Message &message, quint64 cluster);

enum class WireError : quint8 { Malformed, UnknownVersion, OtherCluster };
/// Decodes a datagram. In the result, ids are not 0, entries are in ascending order of ids, and each record has a path
/// of a record. In format 3, whatever is unknown is skipped, and an unknown kind of message counts as a Push.
[[nodiscard]] Result<Message, WireError> decode(QByteArrayView datagram, quint64 cluster);

// Sizes on the wire, in bytes.
[[nodiscard]] qsizetype encodedSize(const MessageHeader &header); ///< Size of a datagram without the items below.
[[nodiscard]] qsizetype encodedSize(const DigestEntry &entry);
[[nodiscard]] qsizetype encodedSize(const MemberDetails &details, WireFormat format);
[[nodiscard]] qsizetype encodedSize(const KeepAlive &keepAlive);
[[nodiscard]] qsizetype encodedSize(const Record &record, WireFormat format);

} // namespace nesoi
