// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QByteArrayList>
#include <QByteArrayView>

#include <array>
#include <optional>

namespace nesoi
{

/// Values of the DNS protocol (RFC 1035, 2782, 3596, 6891).
namespace dns
{
enum class Type : quint16 { A = 1, Ns = 2, Cname = 5, Soa = 6, Aaaa = 28, Srv = 33, Opt = 41, Any = 255 };
enum class Code : quint8 {
    NoError = 0,
    FormatError = 1,
    ServerFailure = 2,
    NoSuchName = 3,
    NotImplemented = 4,
    Refused = 5,
    BadVersion = 16 ///< Of EDNS.
};
enum class Section : quint8 { Answer, Authority, Additional };
constexpr qsizetype headSize = 12;
constexpr qsizetype minRecordSize = 16; ///< Of a record with an address.
constexpr qsizetype maxPlainUdp = 512; ///< Without EDNS.
constexpr qsizetype maxUdp = 1232; ///< Larger datagrams may be fragmented and lost.
constexpr qsizetype maxTcp = 65'535;
} // namespace dns

/// A question of a client.
struct DnsQuery {
    struct Edns {
        qsizetype maxUdp = dns::maxPlainUdp; ///< The largest response over UDP.
        bool acceptsDnssec = false; ///< The response repeats this bit (RFC 3225).
    };

    QByteArray head; ///< The first bytes of the message.
    QByteArray question{}; ///< As it was sent; empty if it is malformed.
    QByteArrayList labels{}; ///< Of the name, in lower case.
    dns::Type type{}; ///< Any number, also one without a name here.
    bool isForAnyClass = false;
    dns::Code error = dns::Code::NoError; ///< Why it cannot be answered.
    std::optional<Edns> edns{}; ///< Nothing if the client does not know EDNS.
};

/// Returns nothing if the message deserves no response.
[[nodiscard]] std::optional<DnsQuery> parseDnsQuery(QByteArrayView message);

/// Converts a name such as "shop.srv.nesoi.internal" for a message. A dot may follow it. Returns nothing if it is too
/// long or has an empty label.
[[nodiscard]] std::optional<QByteArray> encodeDnsName(const QByteArray &name);
/// Returns the labels of a name that encodeDnsName() has returned.
[[nodiscard]] QByteArrayList labelsOfDnsName(QByteArrayView encoded);

/// A resource record without its owner. Names in its arguments and members are encoded.
struct DnsRecord {
    dns::Type type;
    QByteArray data;
    QByteArray target{}; ///< The name with which the data ends, for NS, CNAME and SRV.

    [[nodiscard]] static DnsRecord of(dns::Type type, const QByteArray &data); ///< Finds the target in the data.
    [[nodiscard]] static DnsRecord address(const QByteArray &bytes); ///< A for 4 bytes, AAAA for 16.
    [[nodiscard]] static DnsRecord service(quint16 port, const QByteArray &target);
    [[nodiscard]] static DnsRecord soa(const QByteArray &server, const QByteArray &mailbox);
};

/// The response to a query.
class DnsResponse
{
public:
    /// The name to which a record belongs.
    struct Owner {
        QByteArray name; ///< Encoded.
        qsizetype at = 0; ///< Where the message already has this name; 0: nowhere.
    };

    DnsResponse(const DnsQuery &query, qsizetype maxSize);

    /// Returns the name in the question. Records of this owner have the client's capital letters.
    [[nodiscard]] static Owner askedName() { return {{}, dns::headSize}; }
    /// Adds a record. The caller keeps the order of the sections. Returns the record's target, or nothing if the record
    /// does not fit.
    std::optional<Owner> add(dns::Section section, const Owner &owner, const DnsRecord &record);
    /// Tells the client that records are missing, so that it asks again over TCP.
    void setTruncated() { m_isTruncated = true; }

    [[nodiscard]] QByteArray finish(dns::Code code);

private:
    const DnsQuery &m_query;
    const qsizetype m_maxSize; ///< Without the part for EDNS.
    QByteArray m_message;
    std::array<quint16, 3> m_counts{}; ///< By section.
    bool m_isTruncated = false;
};

} // namespace nesoi
