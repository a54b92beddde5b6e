// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "discovery/dnsmessage.h"
#include "discovery/serviceendpoint.h"
#include "live/liveness.h"
#include "store/store.h"

#include <QByteArray>
#include <QCache>

#include <functional>
#include <memory>
#include <random>
#include <vector>

namespace nesoi
{

/// Answers DNS questions about services:
///
///     _ENDPOINT._tcp.SERVICE.srv.DOMAIN     SRV: the live hosts that have this endpoint
///     SERVICE.srv.DOMAIN                    A, AAAA: the addresses of the live hosts
///     ….SERVICE.master.DOMAIN               the same for the master
///     HEXADECIMAL.addr.DOMAIN               A, AAAA: this address; the targets of SRV are called so
///
/// Threads: one.
class DnsZone
{
public:
    /// domain: in lower case. hasData: returns whether the node has the cluster's data; null: it has.
    DnsZone(const Store &store, const Liveness &liveness, QByteArray domain, std::function<bool()> hasData = {});

    enum class Transport : quint8 {
        Tcp,
        Udp,
        /// Over UDP from a public address, which may be forged. So the response is never longer than the question.
        PublicUdp,
    };
    /// Returns nothing if the message deserves no response.
    [[nodiscard]] QByteArray respond(QByteArrayView message, Transport transport);

private:
    struct Endpoint : ServiceEndpoint {
        QByteArray target; ///< Its name in SRV records, encoded; empty: it has none, or no port.
    };
    using Endpoints = std::vector<Endpoint>;

    [[nodiscard]] QByteArray answer(const DnsQuery &query, qsizetype maxSize);
    [[nodiscard]] QByteArray answerAddress(const DnsQuery &query, const QByteArray &digits, qsizetype maxSize) const;
    [[nodiscard]] QByteArray answerService(const DnsQuery &query, QByteArrayList &&labels, bool ofMaster,
                                           qsizetype maxSize);
    [[nodiscard]] QByteArray nothing(const DnsQuery &query, dns::Code code = dns::Code::NoError) const;
    [[nodiscard]] bool addServices(DnsResponse &response, const std::vector<RecordPointer> &hosts,
                                   const QByteArray &endpoint);
    [[nodiscard]] bool addAddresses(DnsResponse &response, const std::vector<RecordPointer> &hosts, dns::Type type);
    [[nodiscard]] std::vector<RecordPointer> liveHosts(const ResourcePath &service, bool onlyMaster);
    [[nodiscard]] std::shared_ptr<const Endpoints> endpointsOf(const Record &host);
    [[nodiscard]] QByteArray targetOf(const ServiceEndpoint &endpoint) const;

    const Store &m_store;
    const Liveness &m_liveness;
    const std::function<bool()> m_hasData;
    const QByteArray m_domain;
    const QByteArrayList m_domainLabels;
    std::minstd_rand m_random;
    struct Read {
        RecordVersion version;
        std::shared_ptr<const Endpoints> endpoints;
    };
    QCache<QByteArray, Read> m_read; ///< By the path of the host.
};

} // namespace nesoi
