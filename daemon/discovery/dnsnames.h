// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "discovery/dnsmessage.h"
#include "discovery/dnsrecordsets.h"
#include "discovery/hostfollower.h"
#include "live/serviceindex.h"
#include "store/store.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QHostAddress>

#include <functional>
#include <map>
#include <optional>
#include <utility>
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
///     ….SERVICE.LABEL.prefer.DOMAIN         the same for the live hosts with the label; without any, as with srv
///     HEXADECIMAL.addr.DOMAIN               A or AAAA: this address; the targets of SRV are called so
///     [TAG.]SERVICE.service[.dc1].DOMAIN    A, AAAA, SRV: the hosts in service, as Consul shows them
///     _SERVICE._TAG[.service][.dc1].DOMAIN  the same; _tcp stands for any tag
///
/// Invariants: a name exists if a name below it exists (RFC 8020). No record occurs twice, and a CNAME is the only
/// record of its name (RFC 2181), except that Consul's names also have SRV records.
///
/// It keeps the records of each service that was asked for lately, and applies the changes of its hosts to them.
///
/// Memory: each of the three views of a service needs about 500 bytes besides its DnsRecordSets. In the view of the
/// hosts, an endpoint has up to three keys. In Consul's view, a host has one target, one key and one for each tag.
/// Questions about other names need none.
///
/// Threads: one.
class DnsNames
{
public:
    using Records = std::vector<DnsRecord>;

    struct Lookup {
        QHostAddress local; ///< The address of this node.
        dns::Type type;
        size_t maxRecords; ///< Of each type.
        /// Set if the result is void, because the records of a service are not up to date yet. Each look-up continues
        /// that work for a moment.
        bool isUnfinished = false;
        bool isWithheld = false; ///< Set if an empty result would make clients drop hosts that may still serve.
    };
    /// Takes the name of a service that has no hosts, in lower case.
    using IsWithheld = std::function<bool(const QByteArray &service)>;

    /// domain: in lower case. isWithheld: optional.
    DnsNames(const Store &store, const ServiceIndex &index, const QByteArray &domain, IsWithheld isWithheld);

    [[nodiscard]] bool isInDomain(const QByteArrayList &labels) const;
    /// Returns the records of a name, or nothing if it does not exist in the domain. They are ordered by type, and at
    /// random within a type. Of other types than the wanted one, it returns only some.
    [[nodiscard]] std::optional<Records> find(QByteArrayList labels, Lookup &lookup);
    /// Returns the address that the target of an SRV or NS record stands for, if it is one of this domain's own.
    [[nodiscard]] std::optional<DnsRecord> addressOf(const QByteArray &target, const QHostAddress &local) const;

    [[nodiscard]] const QByteArray &domain() const { return m_domain; } ///< Encoded.
    [[nodiscard]] const DnsRecord &soa() const { return m_soa; }

    /// Frees the records of the services that were not asked for since the last call.
    void dropUnused();

private:
    enum class View : quint8 { Hosts, Master, Consul };
    /// The hosts that the end of a name asks for.
    struct Choice {
        View view;
        QByteArray preferredLabel{}; ///< A label of hosts, in lower case; may be empty.
    };
    struct Set {
        const DnsRecordSets &sets;
        QByteArray key;
        QByteArray label{}; ///< As in DnsRecordSets::Question.
    };
    struct Service {
        HostFollower follower;
        DnsRecordSets records{};
        bool isUsed = true;
    };

    [[nodiscard]] std::optional<Records> findService(const QByteArrayList &labels, const Choice &choice,
                                                     Lookup &lookup);
    [[nodiscard]] Set chooseSet(const QByteArray &service, const Choice &choice, const QByteArray &key, Lookup &lookup);
    [[nodiscard]] std::optional<Records> findConsulName(QByteArrayList labels, Lookup &lookup);
    [[nodiscard]] std::optional<Records> findInstances(const QByteArray &service, const QByteArray &tag,
                                                       Lookup &lookup);
    [[nodiscard]] ServiceNames::Match match(const QByteArrayList &labels, Lookup &lookup) const;
    [[nodiscard]] Records pick(const Set &set, dns::Type type, size_t max);
    void pick(const Set &set, dns::Type type, const Lookup &lookup, Records &records);
    [[nodiscard]] const DnsRecordSets &recordsOf(const QByteArray &name, View view, Lookup &lookup);
    void updateMaster(const QByteArray &name, DnsRecordSets &records, Lookup &lookup) const;
    [[nodiscard]] DnsRecord portRecord(const DnsTarget &target) const;

    const Store &m_store;
    const ServiceIndex &m_index;
    const IsWithheld m_isWithheld;
    const QByteArrayList m_domainLabels;
    // Encoded names:
    const QByteArray m_domain;
    const QByteArray m_addresses; ///< addr.DOMAIN
    const QByteArray m_server; ///< ns.DOMAIN
    const DnsRecord m_soa;
    std::map<std::pair<QByteArray, View>, Service> m_services;
    DnsRecordSets::Context m_context;
};

} // namespace nesoi
