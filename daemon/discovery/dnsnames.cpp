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

/// The type of a record that only says that its name has others below it.
constexpr Type hasNamesBelowType = Type::Any;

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

QByteArray keyWithLabel(const QByteArray &hostLabel, const QByteArray &key)
{
    return hostLabel + '/' + key;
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
    , m_random(std::random_device()())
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
    const auto [machines, key] = chooseSets(service, choice, {}, lookup);
    Records records;
    for (const Type type : {Type::A, Type::Aaaa})
        pick(machines, key, type, lookup, records);
    Records alias;
    if (records.empty() && machines.count(key, Type::Cname) == 1)
        pick(machines, key, Type::Cname, lookup, alias);
    if (labels.size() >= 3 && isProtocolLabel(labels[1])) {
        const auto [ports, portKey]
            = chooseSets(match(labels.mid(2), lookup).service, choice, labels[0] + labels[1], lookup);
        pick(ports, portKey, Type::Srv, lookup, records);
    }
    if (records.empty())
        records = std::move(alias);
    const bool exists = !records.empty() || !service.isEmpty() || hasNamesBelow
        || (isProtocolLabel(labels[0]) && !match(labels.mid(1), lookup).service.isEmpty());
    return exists ? std::optional(std::move(records)) : std::nullopt;
}

/// Returns where the records for a key of ownRecordsOf() are, and their key there. The result is the same for all
/// types. Otherwise a client would get the IPv6 addresses of other sites if its own site has only IPv4.
/// The next call may change the sets.
std::pair<const DnsRecordSets &, QByteArray> DnsNames::chooseSets(const QByteArray &service, const Choice &choice,
                                                                  const QByteArray &key, Lookup &lookup)
{
    if (!choice.preferredLabel.isEmpty()) {
        const DnsRecordSets &sets = recordsWithLabel(service, choice.preferredLabel, lookup);
        const QByteArray labelledKey = keyWithLabel(choice.preferredLabel, key);
        for (const Type type : {Type::A, Type::Aaaa, Type::Cname, Type::Srv}) {
            if (sets.count(labelledKey, type) > 0)
                return {sets, labelledKey};
        }
    }
    return {recordsOf(service, choice.view, lookup), key};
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
    const DnsRecordSets &sets = recordsOf(service, View::Consul, lookup);
    Records records;
    for (const Type type : {Type::A, Type::Aaaa})
        pick(sets, tag, type, lookup, records);
    if (records.empty() && lookup.type != Type::Srv)
        sets.pick(tag, Type::Cname, 1, m_random, records);
    else
        pick(sets, tag, Type::Srv, lookup, records);
    const bool exists = !records.empty() || sets.count(tag, hasNamesBelowType) > 0;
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

void DnsNames::pick(const DnsRecordSets &sets, const QByteArray &key, Type type, const Lookup &lookup, Records &records)
{
    sets.pick(key, type, lookup.type == type || lookup.type == Type::Any ? lookup.maxRecords : 1, m_random, records);
}

/// name: of a service; may be empty.
const DnsRecordSets &DnsNames::recordsOf(const QByteArray &name, View view, Lookup &lookup)
{
    constexpr qsizetype hostsAtOnce = 16;
    static const DnsRecordSets none;
    if (name.isEmpty())
        return none;
    auto found = m_services.find({name, view});
    if (found == m_services.end())
        found = m_services.emplace(std::pair(name, view), Service{HostFollower(m_store, m_index, name)}).first;
    Service &service = found->second;
    service.isUsed = true;
    if (view == View::Master) {
        const RecordPointer host = m_index.masterOf(name, ServiceIndex::Scope::InService);
        const RecordPointer lost = host ? RecordPointer() : m_index.masterOf(name, ServiceIndex::Scope::All);
        if (lost && mayStillBeMaster(m_store, *lost))
            lookup.isWithheld = true;
        const QByteArray master = host
            ? host->name().toByteArray() + ' ' + QByteArray::number(host->changedAt.toMicroseconds())
            : QByteArray();
        if (std::exchange(service.master, master) != master)
            service.records.put({}, host ? ownRecordsOf(*host) : DnsRecordSets::Contribution(), m_random);
        return service.records;
    }
    const auto apply = [&](const HostFollower::Update &update) {
        DnsRecordSets::Contribution records;
        if (update.record && update.state.isAlive && !update.state.hasMaintenance)
            records = view == View::Consul ? consulRecordsOf(*update.record)
                : view == View::Labels     ? labelledRecordsOf(*update.record, service.labels)
                                           : ownRecordsOf(*update.record);
        service.records.put(update.host, records, m_random);
    };
    if (!service.follower.advance(hostsAtOnce, apply))
        lookup.isUnfinished = true;
    return service.records;
}

/// Returns sets that include the records of a label, and are valid until the next call. Only common labels that clients
/// ask for are kept, because the records of all labels would need many times the memory of the hosts.
const DnsRecordSets &DnsNames::recordsWithLabel(const QByteArray &name, const QByteArray &label, Lookup &lookup)
{
    constexpr qsizetype maxHostsOfRareLabel = 8;
    if (std::optional<RecordQueue> hosts = m_index.fewWithLabel(name, label, maxHostsOfRareLabel)) {
        m_rareLabel = {};
        while (!hosts->isEmpty()) {
            const RecordPointer host = hosts->takeFirst();
            m_rareLabel.put(host->name().toByteArray(), labelledRecordsOf(*host, {label}), m_random);
        }
        return m_rareLabel;
    }
    const std::pair key(name, View::Labels);
    const auto found = m_services.find(key);
    if (auto labels = found == m_services.end() ? QSet<QByteArray>() : found->second.labels; !labels.contains(label)) {
        labels.insert(label);
        m_services.erase(key);
        m_services.emplace(key, Service{.follower = HostFollower(m_store, m_index, name), .labels = labels});
    }
    return recordsOf(name, View::Labels, lookup);
}

/// The key of a machine is empty. That of a port is "_ENDPOINT_PROTOCOL".
DnsRecordSets::Contribution DnsNames::ownRecordsOf(const Record &host) const
{
    DnsRecordSets::Contribution records;
    QSet<QByteArray> labels; // If two endpoints differ only in case, the first one has the label.
    for (const ServiceEndpoint &endpoint : endpointsOf(host.body())) {
        const std::optional<DnsRecord> machine = machineRecord(endpoint);
        if (!machine)
            continue;
        records.emplace_back(QByteArray(), *machine);
        const QByteArray label = '_' + endpoint.name.toLower();
        const bool isFirst = !labels.contains(label);
        labels.insert(label);
        if (!isFirst || endpoint.port == 0)
            continue;
        const DnsRecord port = portRecord(endpoint, *machine);
        records.emplace_back(label + "_tcp", port);
        if (endpoint.scheme != "http" && endpoint.scheme != "https" && endpoint.scheme != "tcp")
            records.emplace_back(label + "_udp", port);
    }
    return records;
}

/// Returns ownRecordsOf() once for each of these labels that the host has.
DnsRecordSets::Contribution DnsNames::labelledRecordsOf(const Record &host, const QSet<QByteArray> &labels) const
{
    DnsRecordSets::Contribution records;
    for (const QByteArrayView spelling : preferableLabelsOf(host)) {
        const QByteArray label = spelling.toByteArray().toLower();
        if (!labels.contains(label))
            continue;
        for (const auto &[key, record] : ownRecordsOf(host))
            records.emplace_back(keyWithLabel(label, key), record);
    }
    return records;
}

/// The keys are the tags, and an empty one.
DnsRecordSets::Contribution DnsNames::consulRecordsOf(const Record &host) const
{
    const std::optional<ConsulService> service = consulServiceOf(host.body());
    const std::optional<DnsRecord> machine = service ? machineRecord(service->endpoint) : std::nullopt;
    if (!machine)
        return {};
    const DnsRecord port = portRecord(service->endpoint, *machine);
    DnsRecordSets::Contribution records{{{}, *machine}, {{}, port}};
    for (const QByteArray &spelling : service->tags) {
        // Traefik's long settings are tags, too. Records for them would only cost memory.
        if (spelling.contains('=') || !encodeDnsName(spelling))
            continue;
        const QByteArray tag = spelling.toLower();
        records.emplace_back(tag, *machine);
        records.emplace_back(tag, port);
        for (qsizetype dot = tag.indexOf('.'); dot >= 0; dot = tag.indexOf('.', dot + 1))
            records.emplace_back(tag.sliced(dot + 1), DnsRecord{hasNamesBelowType, {}});
    }
    return records;
}

DnsRecord DnsNames::portRecord(const ServiceEndpoint &endpoint, const DnsRecord &machine) const
{
    if (machine.type == Type::Cname)
        return DnsRecord::service(endpoint.port, machine.target);
    return DnsRecord::service(endpoint.port, char(2 * machine.data.size()) + machine.data.toHex() + m_addresses);
}

} // namespace nesoi
