// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QByteArrayList>
#include <QByteArrayView>
#include <QHostAddress>

#include <optional>

namespace nesoi
{

/// Values of the DNS protocol (RFC 1035, 2782, 3596, 6891).
namespace dns
{
enum class Type : quint16 { A = 1, Soa = 6, Aaaa = 28, Srv = 33, Opt = 41 };
enum class Code : quint8 {
    NoError = 0,
    FormatError = 1,
    ServerFailure = 2,
    NoSuchName = 3,
    NotImplemented = 4,
    Refused = 5
};
constexpr qsizetype headSize = 12;
constexpr qsizetype maxUdp = 1232; ///< Larger datagrams may be fragmented and lost.
constexpr qsizetype maxTcp = 65'535;
} // namespace dns

/// A question of a client.
struct DnsQuery {
    QByteArray head; ///< The first bytes of the message.
    QByteArray question{}; ///< As it was sent; empty if it is malformed.
    QByteArrayList labels{}; ///< Of the name, in lower case.
    quint16 type = 0;
    dns::Code error = dns::Code::NoError; ///< Why it cannot be answered.
    /// The largest response over UDP; nothing: the client does not know EDNS, and 512 is the limit.
    std::optional<qsizetype> ednsSize{};
};

/// Returns nothing if the message deserves no response.
[[nodiscard]] std::optional<DnsQuery> parseDnsQuery(QByteArrayView message);

/// The response to a query. All functions that add a record return whether it fits.
class DnsResponse
{
public:
    DnsResponse(const DnsQuery &query, qsizetype maxSize);

    /// target: 0, or what addService() returned. Then it is no answer, but saves the client another question.
    bool addAddress(const QHostAddress &address, qsizetype target = 0);
    /// Returns the position of the target in the message; 0: it does not fit.
    [[nodiscard]] qsizetype addService(quint16 port, const QByteArray &target);
    /// Tells the client how long it may remember that there are no records.
    void addSoa(const QByteArray &domain);

    [[nodiscard]] bool isEmpty() const { return m_answers == 0; }

    [[nodiscard]] QByteArray finish(dns::Code code = dns::Code::NoError);
    [[nodiscard]] QByteArray finishTruncated(); ///< The client asks again over TCP.

private:
    bool append(qsizetype owner, dns::Type type, const QByteArray &data, quint16 &count);

    const qsizetype m_maxSize; ///< Without the part for EDNS.
    const qsizetype m_questionSize;
    const bool m_hasEdns;
    QByteArray m_message;
    quint16 m_answers = 0;
    quint16 m_authorities = 0;
    quint16 m_additionals = 0;
};

/// Converts a name such as "shop.srv.nesoi.internal" for a message. Returns nothing if it is too long or has an empty
/// label.
[[nodiscard]] std::optional<QByteArray> encodeDnsName(const QByteArray &name);

} // namespace nesoi
