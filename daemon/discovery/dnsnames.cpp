// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/dnsnames.h"

#include "discovery/consulservice.h"
#include "instances/instances.h"
#include "resource/canonicaljson.h"
#include "resource/policy.h"
#include "resource/serviceendpoint.h"

#include <QHostAddress>
#include <QSet>
#include <QtEndian>

#include <algorithm>
#include <iterator>
#include <utility>

namespace nesoi
{

using dns::Type;

namespace
{

/// Returns whether clients should keep using a master that is not in service. That needs a floor, and a fixed master of
/// which only the heartbeats are missing. An elected one would have stepped down.
bool mayStillBeMaster(const Store &store, const Record &master)
{
    const PolicyPointer policy = store.policyOf(master.path().collection());
    if (!policy || policy->floor == 0 || !topLevelMember(master.body(), "election").isNull())
        return false;
    using enum InstanceState;
    const auto instance = instanceAt(
        store, [](const ResourcePath &) { return false; }, master.path());
    // A stopped instance leaves its host behind only if it ran beside the service.
    return instance && instance->host && !instance->isOutOfService
        && (instance->state == Silent || instance->state == TokenRefused || instance->state == Stopped);
}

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

/// Returns an A, AAAA or CNAME record, or nothing if DNS cannot name the machine.
std::optional<DnsRecord> machineRecord(const ServiceEndpoint &endpoint)
{
    if (const QHostAddress address(endpoint.address); !address.isNull())
        return addressRecord(address);
    const auto name = encodeDnsName(endpoint.host);
    return name ? std::optional(DnsRecord::of(Type::Cname, *name)) : std::nullopt;
}

/// A dot within a label separates nothing.
bool hasDotInLabel(const QByteArrayList &labels)
{
    return std::ranges::any_of(labels, [](const QByteArray &label) { return label.contains('.'); });
}

/// The key of a machine is empty. That of a port is "_ENDPOINT_PROTOCOL".
DnsRecordSets::Host ownRecordsOf(const Record &host)
{
    DnsRecordSets::Host records(host.name(), host.changedAt);
    QSet<QByteArray> labels; // If two endpoints differ only in case, the first one has the label.
    visitEndpoints(host.body(), [&](const ServiceEndpoint &endpoint) {
        const std::optional<DnsRecord> machine = machineRecord(endpoint);
        if (!machine)
            return;
        records.addTarget(*machine, endpoint.port);
        records.addKey({});
        const QByteArray label = '_' + endpoint.name.toLower();
        const bool isFirst = !labels.contains(label);
        if (label.sliced(1) != endpoint.name) // The name in lower case is the last of them.
            labels.insert(label);
        if (!isFirst || endpoint.port == 0)
            return;
        records.addKey(QByteArray(label + "_tcp"));
        if (endpoint.scheme != "http" && endpoint.scheme != "https" && endpoint.scheme != "tcp")
            records.addKey(QByteArray(label + "_udp"));
    });
    for (const QByteArrayView label : preferableLabelsOf(host))
        records.addLabel(label.toByteArray().toLower());
    return records;
}

/// The keys are the tags, and an empty one.
DnsRecordSets::Host consulRecordsOf(const Record &host)
{
    DnsRecordSets::Host records(host.name(), host.changedAt);
    const std::optional<ServiceEndpoint> endpoint = consulEndpointOf(host.body());
    const std::optional<DnsRecord> machine = endpoint ? machineRecord(*endpoint) : std::nullopt;
    if (!machine)
        return records;
    records.addTarget(*machine, endpoint->port);
    records.addKey({});
    visitConsulTags(host.body(), [&](QByteArrayView spelling) {
        // Traefik's long settings are tags, too. Records for them would only cost memory.
        if (const QByteArray tag = spelling.toByteArray().toLower(); !tag.contains('=') && encodeDnsName(tag))
            records.addKey(tag);
    });
    return records;
}

} // namespace

DnsNames::DnsNames(const Store &store, const ServiceIndex &index, const QByteArray &domain, IsWithheld isWithheld)
    : m_store(store)
    , m_index(index)
    , m_isWithheld(std::move(isWithheld))
    , m_domainLabels(domain.split('.'))
    , m_domain(*encodeDnsName(domain))
    , m_addresses(*encodeDnsName("addr." + domain))
    , m_server(*encodeDnsName("ns." + domain))
    , m_soa(DnsRecord::soa(m_server, *encodeDnsName("hostmaster." + domain)))
{
}

bool DnsNames::isInDomain(const QByteArrayList &labels) const
{
    return labels.size() >= m_domainLabels.size()
        && std::equal(m_domainLabels.rbegin(), m_domainLabels.rend(), labels.rbegin());
}

std::optional<DnsNames::Records> DnsNames::find(QByteArrayList labels, Lookup &lookup)
{
    if (!isInDomain(labels))
        return std::nullopt;
    labels.resize(labels.size() - m_domainLabels.size());
    if (labels.isEmpty())
        return Records{DnsRecord::of(Type::Ns, m_server), m_soa};
    if (labels.last() == "service" || labels.last() == consulDatacenter || labels.last().startsWith('_'))
        return findConsulName(labels, lookup);
    const QByteArray kind = labels.takeLast();
    if (kind == "srv" || kind == "master")
        return labels.isEmpty() ? Records() : findService(labels, {kind == "srv" ? View::Hosts : View::Master}, lookup);
    if (kind == "prefer")
        return labels.size() < 2 ? Records()
                                 : findService(labels.first(labels.size() - 1), {View::Hosts, labels.last()}, lookup);
    if (kind == "ns" && labels.isEmpty())
        return Records{addressRecord(lookup.local)};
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

void DnsNames::dropUnused()
{
    for (auto service = m_services.begin(); service != m_services.end();)
        service = std::exchange(service->second.isUsed, false) ? std::next(service) : m_services.erase(service);
}

/// labels: up to the end of the service. A service may have a name such as "_tcp.shop", so all meanings are tried.
std::optional<DnsNames::Records> DnsNames::findService(const QByteArrayList &labels, const Choice &choice,
                                                       Lookup &lookup)
{
    const auto [service, hasNamesBelow] = match(labels, lookup);
    const Set machines = chooseSet(service, choice, {}, lookup);
    Records records;
    for (const Type type : {Type::A, Type::Aaaa})
        pick(machines, type, lookup, records);
    Records alias = records.empty() ? pick(machines, Type::Cname, 2) : Records();
    if (alias.size() > 1)
        alias.clear();
    if (labels.size() >= 3 && isProtocolLabel(labels[1])) {
        const Set ports = chooseSet(match(labels.mid(2), lookup).service, choice, labels[0] + labels[1], lookup);
        pick(ports, Type::Srv, lookup, records);
    }
    if (records.empty())
        records = std::move(alias);
    const bool exists = !records.empty() || !service.isEmpty() || hasNamesBelow
        || (isProtocolLabel(labels[0]) && !match(labels.mid(1), lookup).service.isEmpty());
    return exists ? std::optional(std::move(records)) : std::nullopt;
}

/// Returns the set for a key of ownRecordsOf(). The result is the same for all types. Otherwise a client would get the
/// IPv6 addresses of other sites if its own site has only IPv4.
DnsNames::Set DnsNames::chooseSet(const QByteArray &service, const Choice &choice, const QByteArray &key,
                                  Lookup &lookup)
{
    Set set{recordsOf(service, choice.view, lookup), key, choice.preferredLabel};
    if (!set.label.isEmpty() && pick(set, Type::Srv, 1).empty())
        set.label.clear();
    return set;
}

/// labels: those before the domain.
std::optional<DnsNames::Records> DnsNames::findConsulName(QByteArrayList labels, Lookup &lookup)
{
    if (labels.last() == consulDatacenter)
        labels.removeLast();
    const bool isBelowService = !labels.isEmpty() && labels.last() == "service";
    if (isBelowService)
        labels.removeLast();
    if (hasDotInLabel(labels))
        return std::nullopt;
    if (labels.isEmpty())
        return Records();
    if (labels.size() == 2 && labels[0].startsWith('_') && labels[1].startsWith('_')) {
        const QByteArray tag = labels[1] == "_tcp" ? QByteArray() : labels[1].sliced(1);
        return findInstances(match({labels[0].sliced(1)}, lookup).service, tag, lookup);
    }
    bool hasNamesBelow = labels.size() == 1 && labels[0].startsWith('_');
    // In Consul, the last label is the service. If there is no such service, it may be the end of a name with dots.
    for (qsizetype tagLabels = isBelowService ? labels.size() - 1 : -1; tagLabels >= 0; --tagLabels) {
        const ServiceNames::Match found = match(labels.mid(tagLabels), lookup);
        if (!found.service.isEmpty()) {
            auto records = findInstances(found.service, labels.first(tagLabels).join('.'), lookup);
            if (records)
                return records;
            break;
        }
        hasNamesBelow = hasNamesBelow || (tagLabels == 0 && found.hasNamesBelow);
    }
    return hasNamesBelow ? std::optional(Records()) : std::nullopt;
}

/// As in Consul, a name without instances does not exist, and one without addresses is an alias of any instance.
std::optional<DnsNames::Records> DnsNames::findInstances(const QByteArray &service, const QByteArray &tag,
                                                         Lookup &lookup)
{
    const Set set{recordsOf(service, View::Consul, lookup), tag};
    Records records;
    for (const Type type : {Type::A, Type::Aaaa})
        pick(set, type, lookup, records);
    if (records.empty() && lookup.type != Type::Srv)
        records = pick(set, Type::Cname, 1);
    else
        pick(set, Type::Srv, lookup, records);
    const bool exists = !records.empty() || set.sets.hasKeysBelow(tag);
    return exists ? std::optional(std::move(records)) : std::nullopt;
}

ServiceNames::Match DnsNames::match(const QByteArrayList &labels, Lookup &lookup) const
{
    if (hasDotInLabel(labels))
        return {};
    const QByteArray name = labels.join('.');
    ServiceNames::Match found = m_store.matchService(name);
    if (found.service.isEmpty() && m_isWithheld && m_isWithheld(name))
        lookup.isWithheld = true;
    return found;
}

DnsNames::Records DnsNames::pick(const Set &set, Type type, size_t max)
{
    Records records;
    for (DnsTarget &target : set.sets.pick({set.key, type, set.label}, max, m_context))
        records.push_back(type == Type::Srv ? portRecord(target) : std::move(target.machine));
    return records;
}

/// Appends as many records as the look-up needs.
void DnsNames::pick(const Set &set, Type type, const Lookup &lookup, Records &records)
{
    Records more = pick(set, type, lookup.type == type || lookup.type == Type::Any ? lookup.maxRecords : 1);
    std::ranges::move(more, std::back_inserter(records));
}

/// name: of a service; may be empty. Returns no records if they are not up to date yet.
const DnsRecordSets &DnsNames::recordsOf(const QByteArray &name, View view, Lookup &lookup)
{
    static const DnsRecordSets none;
    if (name.isEmpty())
        return none;
    auto found = m_services.find({name, view});
    if (found == m_services.end())
        found = m_services.emplace(std::pair(name, view), Service{HostFollower(m_index, name)}).first;
    Service &service = found->second;
    service.isUsed = true;
    DnsRecordSets &records = service.records;
    if (view == View::Master) {
        updateMaster(name, records, lookup);
        return records;
    }
    const auto update = [&](const ServiceIndex::Host &host) -> qsizetype {
        const bool isHeld = host.standIn && !m_store.maintenanceOf(host.standIn->path());
        const Record *listed = host.isInService ? host.record.data() : isHeld ? host.standIn.data() : nullptr;
        if (listed && records.has(host.name, listed->changedAt))
            return 0;
        records.remove(host.name);
        if (!listed)
            return 0;
        records.insert(view == View::Consul ? consulRecordsOf(*listed) : ownRecordsOf(*listed));
        return listed->body().size();
    };
    qsizetype budget = 8 * 1024;
    if (service.follower.advance(budget, {std::ref(update), std::bind_front(&DnsRecordSets::removeBetween, &records)}))
        return records;
    lookup.isUnfinished = true;
    return none;
}

void DnsNames::updateMaster(const QByteArray &name, DnsRecordSets &records, Lookup &lookup) const
{
    const RecordPointer host = m_index.masterOf(name, ServiceIndex::Scope::InService);
    const RecordPointer lost = host ? RecordPointer() : m_index.masterOf(name, ServiceIndex::Scope::All);
    if (lost && mayStillBeMaster(m_store, *lost))
        lookup.isWithheld = true;
    if (host && records.has(host->name(), host->changedAt))
        return;
    records.removeBetween({}, {});
    if (host)
        records.insert(ownRecordsOf(*host));
}

DnsRecord DnsNames::portRecord(const DnsTarget &target) const
{
    const DnsRecord &machine = target.machine;
    if (machine.type == Type::Cname)
        return DnsRecord::service(target.port, machine.target);
    return DnsRecord::service(target.port, char(2 * machine.data.size()) + machine.data.toHex() + m_addresses);
}

} // namespace nesoi
