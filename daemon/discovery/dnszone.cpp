// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/dnszone.h"

#include <algorithm>
#include <random>
#include <set>
#include <utility>

namespace nesoi
{

using dns::Code;
using dns::Type;

namespace
{

constexpr qsizetype maxRead = 20'000; ///< Hosts of which the endpoints are remembered.

bool isAddressType(quint16 type)
{
    return type == quint16(Type::A) || type == quint16(Type::Aaaa);
}

Type typeOf(const QHostAddress &address)
{
    return address.protocol() == QAbstractSocket::IPv4Protocol ? Type::A : Type::Aaaa;
}

QByteArray toHex(const QHostAddress &address)
{
    if (typeOf(address) == Type::A)
        return QByteArray::number(address.toIPv4Address(), 16).rightJustified(8, '0');
    const Q_IPV6ADDR bytes = address.toIPv6Address();
    return QByteArray(reinterpret_cast<const char *>(bytes.c), sizeof bytes.c).toHex();
}

/// Returns null if it is no address.
QHostAddress fromHex(const QByteArray &digits)
{
    const QByteArray bytes = QByteArray::fromHex(digits);
    if (bytes.toHex() != digits)
        return {};
    if (bytes.size() == 4)
        return QHostAddress(digits.toUInt(nullptr, 16));
    return bytes.size() == 16 ? QHostAddress(reinterpret_cast<const quint8 *>(bytes.data())) : QHostAddress();
}

} // namespace

DnsZone::DnsZone(const Store &store, const Liveness &liveness, QByteArray domain, std::function<bool()> hasData)
    : m_store(store)
    , m_liveness(liveness)
    , m_hasData(std::move(hasData))
    , m_domain(std::move(domain))
    , m_domainLabels(m_domain.split('.'))
    , m_random(std::random_device()())
    , m_read(maxRead)
{
}

QByteArray DnsZone::respond(QByteArrayView message, Transport transport)
{
    const auto query = parseDnsQuery(message);
    if (!query)
        return {};
    const qsizetype maxSize = transport == Transport::Tcp ? dns::maxTcp : query->ednsSize.value_or(512);
    if (query->error != Code::NoError)
        return DnsResponse(*query, maxSize).finish(query->error);
    if (transport == Transport::PublicUdp)
        return DnsResponse(*query, maxSize).finishTruncated();
    return answer(*query, maxSize);
}

QByteArray DnsZone::answer(const DnsQuery &query, qsizetype maxSize)
{
    QByteArrayList labels = query.labels;
    const qsizetype below = labels.size() - m_domainLabels.size();
    if (below < 0 || labels.mid(below) != m_domainLabels)
        return DnsResponse(query, maxSize).finish(Code::Refused);
    if (m_hasData && !m_hasData()) // Resolvers then ask another server, and do not after NXDOMAIN.
        return DnsResponse(query, maxSize).finish(Code::ServerFailure);
    labels.resize(below);
    const QByteArray kind = labels.isEmpty() ? QByteArray() : labels.takeLast();
    if (kind != "srv" && kind != "master" && kind != "addr")
        return nothing(query, kind.isEmpty() ? Code::NoError : Code::NoSuchName);
    if (labels.isEmpty())
        return nothing(query);
    if (kind == "addr")
        return answerAddress(query, labels.join('.'), maxSize);
    return answerService(query, std::move(labels), kind == "master", maxSize);
}

/// Returns a response without records.
QByteArray DnsZone::nothing(const DnsQuery &query, Code code) const
{
    DnsResponse response(query, dns::maxTcp); // It is always small.
    response.addSoa(m_domain);
    return response.finish(code);
}

QByteArray DnsZone::answerAddress(const DnsQuery &query, const QByteArray &digits, qsizetype maxSize) const
{
    const QHostAddress address = fromHex(digits);
    if (address.isNull())
        return nothing(query, Code::NoSuchName);
    if (query.type != quint16(typeOf(address)))
        return nothing(query);
    DnsResponse response(query, maxSize);
    response.addAddress(address);
    return response.finish();
}

QByteArray DnsZone::answerService(const DnsQuery &query, QByteArrayList &&labels, bool ofMaster, qsizetype maxSize)
{
    QByteArray endpoint;
    if (labels.size() > 2 && labels[0].startsWith('_') && labels[1] == "_tcp") {
        endpoint = labels.takeFirst().sliced(1);
        labels.removeFirst();
    }
    const auto service = ResourcePath::services().member(labels.join('.'));
    if (!service || !m_store.holds(*service))
        return nothing(query, Code::NoSuchName);
    const bool isOfServices = query.type == quint16(Type::Srv) && !endpoint.isEmpty();
    if (!isOfServices && !(isAddressType(query.type) && endpoint.isEmpty()))
        return nothing(query);

    DnsResponse response(query, maxSize);
    const std::vector<RecordPointer> hosts = liveHosts(*service, ofMaster);
    const bool fits
        = isOfServices ? addServices(response, hosts, endpoint) : addAddresses(response, hosts, Type(query.type));
    if (!fits && maxSize < dns::maxTcp)
        return response.finishTruncated();
    return response.isEmpty() ? nothing(query) : response.finish();
}

/// Returns the hosts in random order.
std::vector<RecordPointer> DnsZone::liveHosts(const ResourcePath &service, bool onlyMaster)
{
    std::vector<RecordPointer> hosts = m_store.members(service, {}).records;
    std::erase_if(hosts, [this](const RecordPointer &host) { return !m_liveness.isAlive(host->path()); });
    if (onlyMaster) {
        const RecordPointer master = masterAmong(hosts);
        hosts.assign(master ? 1 : 0, master);
    }
    std::ranges::shuffle(hosts, m_random);
    return hosts;
}

/// Returns whether all fit. The targets' addresses are added as far as they fit.
bool DnsZone::addServices(DnsResponse &response, const std::vector<RecordPointer> &hosts, const QByteArray &endpoint)
{
    std::vector<std::pair<const Endpoint *, qsizetype>> targets;
    std::vector<std::shared_ptr<const Endpoints>> read; // Keeps them.
    for (const RecordPointer &host : hosts) {
        const auto endpoints = endpointsOf(*host);
        const auto found = std::ranges::find(*endpoints, endpoint, &Endpoint::name);
        if (found == endpoints->end() || found->target.isEmpty())
            continue;
        const qsizetype at = response.addService(found->port, found->target);
        if (at == 0)
            return false;
        if (!found->address.isNull())
            targets.emplace_back(&*found, at);
        read.push_back(endpoints);
    }
    std::set<QByteArray> added; // Several endpoints may have the same address.
    for (const auto &[one, at] : targets) {
        if (added.insert(one->target).second && !response.addAddress(one->address, at))
            break;
    }
    return true;
}

/// Returns whether all fit.
bool DnsZone::addAddresses(DnsResponse &response, const std::vector<RecordPointer> &hosts, Type type)
{
    std::set<QByteArray> added;
    for (const RecordPointer &host : hosts) {
        const auto endpoints = endpointsOf(*host);
        for (const Endpoint &one : *endpoints) {
            const bool isNew = !one.address.isNull() && typeOf(one.address) == type && added.insert(one.host).second;
            if (isNew && !response.addAddress(one.address))
                return false;
        }
    }
    return true;
}

/// Returns the endpoints of a host with their names in lower case. They are read once for each version of the host.
std::shared_ptr<const DnsZone::Endpoints> DnsZone::endpointsOf(const Record &host)
{
    const QByteArray path = host.pathText().toByteArray();
    if (const Read *known = m_read.object(path); known && known->version == host.version())
        return known->endpoints;
    Endpoints endpoints;
    for (ServiceEndpoint &one : nesoi::endpointsOf(host.body())) {
        one.name = one.name.toLower();
        const QByteArray target = targetOf(one);
        endpoints.push_back({std::move(one), target});
    }
    auto shared = std::make_shared<const Endpoints>(std::move(endpoints));
    m_read.insert(path, new Read{host.version(), shared}); // QCache owns it.
    return shared;
}

QByteArray DnsZone::targetOf(const ServiceEndpoint &endpoint) const
{
    const QByteArray name = endpoint.address.isNull() ? endpoint.host : toHex(endpoint.address) + ".addr." + m_domain;
    return endpoint.port == 0 ? QByteArray() : encodeDnsName(name).value_or(QByteArray());
}

} // namespace nesoi
