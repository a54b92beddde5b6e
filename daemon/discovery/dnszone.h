// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "discovery/dnsmessage.h"
#include "discovery/dnsnames.h"

#include <QByteArray>
#include <QHostAddress>

#include <functional>
#include <optional>

namespace nesoi
{

/// Answers DNS questions about DnsNames as an authoritative server (RFC 1034, 4.3.2). It never asks another server.
///
/// Threads: one.
class DnsZone
{
public:
    /// domain: in lower case. refusal: optional; returns the error of a node that must not answer, or NoError.
    /// isWithheld: optional; the names of such a service get SERVFAIL.
    DnsZone(const Store &store, const ServiceIndex &index, const QByteArray &domain,
            std::function<dns::Code()> refusal = {}, DnsNames::IsWithheld isWithheld = {});

    enum class Transport : quint8 {
        Tcp,
        Udp,
        /// Over UDP from a public address, which may be forged. So the response is never longer than the question.
        PublicUdp,
    };
    /// Returns an empty response if the message deserves none. local: the address to which the client has sent it.
    ///
    /// Returns nothing if many hosts of the service must be read first. The caller should then serve other clients, and
    /// repeat the call, which continues the work.
    [[nodiscard]] std::optional<QByteArray> respond(QByteArrayView message, Transport transport,
                                                    const QHostAddress &local);
    void dropUnused() { m_names.dropUnused(); }

private:
    /// What the zone has for a question.
    struct Answer {
        DnsNames::Records aliases{}; ///< The CNAME records that lead from the asked name to the last one.
        DnsNames::Records records{}; ///< Of the last name.
        bool isNegative = false; ///< The last name is in the domain, and has no record of the type.
        dns::Code code = dns::Code::NoError;
    };

    [[nodiscard]] Answer lookUp(const DnsQuery &query, DnsNames::Lookup &lookup);
    [[nodiscard]] bool write(const Answer &answer, const QHostAddress &local, DnsResponse &response) const;

    DnsNames m_names;
    const std::function<dns::Code()> m_refusal;
};

} // namespace nesoi
