// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "discovery/dnsmessage.h"
#include "discovery/hostcache.h"
#include "live/liveness.h"
#include "store/store.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QHostAddress>

#include <optional>
#include <vector>

namespace nesoi
{

/// Finds the records of the names in the domain:
///
///     DOMAIN                                SOA, NS
///     ns.DOMAIN                             A or AAAA: the address at which the client has reached this node
///     SERVICE.srv.DOMAIN                    A, AAAA: the hosts that are in service; CNAME if they have only one name
///     _ENDPOINT._tcp.SERVICE.srv.DOMAIN     SRV: those that have this endpoint; also with _udp
///     ….SERVICE.master.DOMAIN               the same for the master
///     HEXADECIMAL.addr.DOMAIN               A or AAAA: this address; the targets of SRV are called so
///
/// Invariants: a name exists if a name below it exists (RFC 8020). No record occurs twice, and a CNAME is the only
/// record of its name (RFC 2181).
///
/// Threads: one.
class DnsNames
{
public:
    using Records = std::vector<DnsRecord>;

    /// domain: in lower case.
    DnsNames(const Store &store, const Liveness &liveness, const QByteArray &domain);

    [[nodiscard]] bool isInDomain(const QByteArrayList &labels) const;
    /// Returns all records of a name, or nothing if it does not exist in the domain. local: the address of this node.
    [[nodiscard]] std::optional<Records> find(QByteArrayList labels, const QHostAddress &local);
    /// Returns the address that the target of an SRV or NS record stands for, if it is one of this domain's own.
    [[nodiscard]] std::optional<DnsRecord> addressOf(const QByteArray &target, const QHostAddress &local) const;

    [[nodiscard]] const QByteArray &domain() const { return m_domain; } ///< Encoded.
    [[nodiscard]] const DnsRecord &soa() const { return m_soa; }

private:
    struct Endpoint {
        QByteArray label; ///< An underscore and its name in lower case.
        bool isOnlyTcp = false;
        DnsRecord machine; ///< A, AAAA or CNAME.
        std::optional<DnsRecord> service; ///< Nothing if it has no port.
    };
    using Endpoints = QList<Endpoint>;

    [[nodiscard]] std::optional<Records> findService(const QByteArrayList &labels, bool onlyMaster);
    [[nodiscard]] ServiceNames::Match match(const QByteArrayList &labels) const;
    [[nodiscard]] Records machinesOf(const QByteArray &service, bool onlyMaster);
    [[nodiscard]] Records portsOf(const QByteArrayList &labels, bool onlyMaster);
    [[nodiscard]] std::vector<RecordPointer> hostsInService(const QByteArray &service, bool onlyMaster) const;
    [[nodiscard]] Endpoints endpointsOf(const Record &host);

    const Store &m_store;
    const Liveness &m_liveness;
    const QByteArrayList m_domainLabels;
    // Encoded names:
    const QByteArray m_domain;
    const QByteArray m_addresses; ///< addr.DOMAIN
    const QByteArray m_server; ///< ns.DOMAIN
    const DnsRecord m_soa;
    HostCache<Endpoints> m_parsed;
};

} // namespace nesoi
