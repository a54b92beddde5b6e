// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/dnsnames.h"

#include "discovery/serviceendpoint.h"

#include <QtEndian>

#include <algorithm>
#include <utility>

namespace nesoi
{

using dns::Type;

namespace
{

constexpr qsizetype maxParsedHosts = 20'000; ///< Hosts of which the endpoints are remembered.

DnsRecord addressRecord(const QHostAddress &address)
{
    if (address.protocol() == QAbstractSocket::IPv4Protocol) {
        const quint32 bytes = qToBigEndian(address.toIPv4Address());
        return DnsRecord::address(QByteArray(reinterpret_cast<const char *>(&bytes), sizeof bytes));
    }
    const Q_IPV6ADDR bytes = address.toIPv6Address();
    return DnsRecord::address(QByteArray(reinterpret_cast<const char *>(bytes.c), sizeof bytes.c));
}

std::optional<DnsRecord> parseHexAddress(const QByteArray &digits)
{
    const QByteArray bytes = QByteArray::fromHex(digits);
    const bool isAddress = (digits.size() == 8 || digits.size() == 32);
    return isAddress && bytes.toHex() == digits ? std::optional(DnsRecord::address(bytes)) : std::nullopt;
}

bool isProtocolLabel(const QByteArray &label)
{
    return label == "_tcp" || label == "_udp";
}

void removeRepeatedRecords(DnsNames::Records &records)
{
    std::ranges::sort(records, {}, &DnsRecord::data);
    records.erase(std::ranges::unique(records, {}, &DnsRecord::data).begin(), records.end());
}

} // namespace

DnsNames::DnsNames(const Store &store, const Liveness &liveness, const QByteArray &domain)
    : m_store(store)
    , m_liveness(liveness)
    , m_domainLabels(domain.split('.'))
    , m_domain(*encodeDnsName(domain))
    , m_addresses(*encodeDnsName("addr." + domain))
    , m_server(*encodeDnsName("ns." + domain))
    , m_soa(DnsRecord::soa(m_server, *encodeDnsName("hostmaster." + domain)))
    , m_parsed(maxParsedHosts)
{
}

bool DnsNames::isInDomain(const QByteArrayList &labels) const
{
    return labels.size() >= m_domainLabels.size()
        && std::equal(m_domainLabels.rbegin(), m_domainLabels.rend(), labels.rbegin());
}

std::optional<DnsNames::Records> DnsNames::find(QByteArrayList labels, const QHostAddress &local)
{
    if (!isInDomain(labels))
        return std::nullopt;
    labels.resize(labels.size() - m_domainLabels.size());
    if (labels.isEmpty())
        return Records{m_soa, {Type::Ns, m_server, m_server}};
    const QByteArray kind = labels.takeLast();
    if (kind == "srv" || kind == "master")
        return labels.isEmpty() ? Records() : findService(labels, kind == "master");
    if (kind == "ns" && labels.isEmpty())
        return Records{addressRecord(local)};
    if (kind == "addr" && labels.isEmpty())
        return Records();
    const auto address = kind == "addr" && labels.size() == 1 ? parseHexAddress(labels[0]) : std::nullopt;
    return address ? std::optional(Records{*address}) : std::nullopt;
}

std::optional<DnsRecord> DnsNames::addressOf(const QByteArray &target, const QHostAddress &local) const
{
    if (target == m_server)
        return addressRecord(local);
    if (QByteArrayView(target).sliced(1 + target[0]) != m_addresses)
        return std::nullopt;
    return parseHexAddress(target.sliced(1, target[0]));
}

/// labels: those before "srv" or "master". A service may have a name such as "_tcp.shop", so all meanings are tried.
std::optional<DnsNames::Records> DnsNames::findService(const QByteArrayList &labels, bool onlyMaster)
{
    const auto [service, hasNamesBelow] = match(labels);
    Records records = machinesOf(service, onlyMaster);
    if (const Records ports = portsOf(labels, onlyMaster); !ports.empty()) {
        std::erase_if(records, [](const DnsRecord &record) { return record.type == Type::Cname; });
        records.insert(records.end(), ports.begin(), ports.end());
    }
    const bool exists = !records.empty() || !service.isEmpty() || hasNamesBelow
        || (isProtocolLabel(labels[0]) && !match(labels.mid(1)).service.isEmpty());
    return exists ? std::optional(std::move(records)) : std::nullopt;
}

ServiceNames::Match DnsNames::match(const QByteArrayList &labels) const
{
    // A dot within a label separates nothing.
    if (std::ranges::any_of(labels, [](const QByteArray &label) { return label.contains('.'); }))
        return {};
    return m_store.matchService(labels.join('.'));
}

/// Returns the addresses of a service. Without any, it returns a CNAME if all endpoints have the same name.
DnsNames::Records DnsNames::machinesOf(const QByteArray &service, bool onlyMaster)
{
    Records addresses;
    Records names;
    for (const RecordPointer &host : hostsInService(service, onlyMaster)) {
        const Endpoints endpoints = endpointsOf(*host);
        for (const Endpoint &endpoint : endpoints)
            (endpoint.machine.type == Type::Cname ? names : addresses).push_back(endpoint.machine);
    }
    removeRepeatedRecords(addresses);
    removeRepeatedRecords(names);
    return std::move(addresses.empty() && names.size() == 1 ? names : addresses);
}

/// Returns the SRV records, if the labels have the form _ENDPOINT._PROTOCOL.SERVICE.
DnsNames::Records DnsNames::portsOf(const QByteArrayList &labels, bool onlyMaster)
{
    Records records;
    if (labels.size() < 3 || !isProtocolLabel(labels[1]))
        return records;
    const bool isUdp = labels[1] == "_udp";
    for (const RecordPointer &host : hostsInService(match(labels.mid(2)).service, onlyMaster)) {
        const Endpoints endpoints = endpointsOf(*host);
        const auto found = std::ranges::find(endpoints, labels[0], &Endpoint::label);
        if (found != endpoints.end() && found->service && !(isUdp && found->isOnlyTcp))
            records.push_back(*found->service);
    }
    removeRepeatedRecords(records);
    return records;
}

/// service: may be empty.
std::vector<RecordPointer> DnsNames::hostsInService(const QByteArray &service, bool onlyMaster) const
{
    if (service.isEmpty())
        return {};
    return m_liveness.select(m_store.members(*ResourcePath::services().member(service), {}).records,
                             {.onlyInService = true, .onlyMaster = onlyMaster});
}

/// Returns the endpoints of a host that DNS can name. They are parsed once for each version of the host.
DnsNames::Endpoints DnsNames::endpointsOf(const Record &host)
{
    if (const Endpoints *known = m_parsed.find(host))
        return *known;
    Endpoints endpoints;
    for (const ServiceEndpoint &one : nesoi::endpointsOf(host.body())) {
        const auto name = one.address.isNull() ? encodeDnsName(one.host) : std::nullopt;
        if (one.address.isNull() && !name)
            continue;
        const DnsRecord machine = name ? DnsRecord{Type::Cname, *name, *name} : addressRecord(one.address);
        const QByteArray target = name ? *name : char(2 * machine.data.size()) + machine.data.toHex() + m_addresses;
        endpoints.append({.label = '_' + one.name.toLower(),
                          .isOnlyTcp = one.scheme == "http" || one.scheme == "https" || one.scheme == "tcp",
                          .machine = machine,
                          .service = one.port ? std::optional(DnsRecord::service(one.port, target)) : std::nullopt});
    }
    m_parsed.insert(host, endpoints);
    return endpoints;
}

} // namespace nesoi
