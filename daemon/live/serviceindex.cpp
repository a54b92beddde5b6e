// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "live/serviceindex.h"

#include "resource/canonicaljson.h"
#include "resource/document.h"
#include "store/hash128.h"
#include "store/sortedrecords.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <array>
#include <iterator>
#include <limits>
#include <list>
#include <set>
#include <string>
#include <string_view>

namespace nesoi
{

namespace
{

constexpr size_t maxChangedServices = 8192;
/// A service keeps this many changes, or half as many as it has hosts. Beyond that, all hosts cost little more.
constexpr qsizetype minKeptHostChanges = 64;
/// A small service keeps fewer: only this many more than it has hosts.
constexpr qsizetype maxSpareHostChanges = 8;

enum class ElectionRole : quint8 { Standby, Candidate, Master };

/// Reads a host as `nesoi run --elect` does.
ElectionRole electionRoleOf(const Record &host)
{
    if (!mayHaveRole(host))
        return ElectionRole::Standby;
    const QJsonValue election = QJsonDocument::fromJson(host.body().toByteArray()).object().value(u"election");
    if (election[u"instance"].toString().isEmpty())
        return isMaster(host.body()) ? ElectionRole::Master : ElectionRole::Standby;
    if (!election[u"since"].toString().isEmpty())
        return ElectionRole::Master;
    return election[u"candidate"].toBool() ? ElectionRole::Candidate : ElectionRole::Standby;
}

QByteArrayView serviceNameOf(const Record &host)
{
    const QByteArrayView service = host.pathText().chopped(host.name().size() + 1);
    return service.sliced(service.lastIndexOf('/') + 1);
}

QByteArrayView indexedNameOf(const Record &host)
{
    return host.name();
}

} // namespace

bool mayHaveRole(const Record &host)
{
    return isMaster(host.body()) || host.body().contains("\"candidate\": true") || host.body().contains("\"since\": ");
}

struct ServiceIndex::Service {
    enum State : quint8 { InService, InMaintenance, Dead };
    using Names = std::set<QByteArray, std::less<>>;

    struct Entry {
        Stamp stamp = 0;
        std::string host; ///< Unlike a QByteArray, it needs no further memory for a short name.
        std::array<quint64, 2> states{}; ///< hash64Of() the first part of the tag after this change, by Scope.
    };

    /// Returns a null record if there is no such host.
    [[nodiscard]] std::pair<RecordPointer, State> find(QByteArrayView name) const
    {
        for (const State state : {Dead, InService, InMaintenance}) { // So it finds no stand-in.
            if (RecordPointer host = hosts[state].find(name))
                return {std::move(host), state};
        }
        return {{}, Dead};
    }

    [[nodiscard]] RecordPointer standInOf(QByteArrayView name, State state) const
    {
        return state == Dead && held > 0 ? hosts[InService].find(name) : RecordPointer();
    }

    [[nodiscard]] Host describe(QByteArrayView name) const
    {
        auto [host, state] = find(name);
        return {name.toByteArray(), std::move(host), state != Dead, state == InService, standInOf(name, state)};
    }

    [[nodiscard]] qsizetype size() const
    {
        return hosts[InService].size() + hosts[InMaintenance].size() + hosts[Dead].size() - held;
    }
    [[nodiscard]] Stamp stamp() const { return log.empty() ? 0 : log.back().stamp; }
    [[nodiscard]] Summary summary(Scope scope) const { return {stamp(), refreshes, hashes[size_t(scope)].entityTag()}; }

    void addToViews(const RecordPointer &host, State state)
    {
        hashes[size_t(Scope::All)].add(host->name(), *host);
        if (state != InService)
            return;
        hashes[size_t(Scope::InService)].add(host->name(), *host);
        labels.insert(host);
    }

    void removeFromViews(const RecordPointer &host, State state)
    {
        hashes[size_t(Scope::All)].remove(host->name(), *host);
        if (state != InService)
            return;
        hashes[size_t(Scope::InService)].remove(host->name(), *host);
        labels.erase(host);
    }

    void noteTime(const RecordPointer &host)
    {
        // A keep-alive has the same time. The replaced record must not stay in memory.
        if (!latest || host->time > latest->time || (host->time == latest->time && host->name() == latest->name()))
            latest = host;
    }

    void insert(const RecordPointer &host, State state)
    {
        hosts[state].insert(host);
        addToViews(host, state);
        if (isMaster(host->body()))
            claimants.insert(host->name().toByteArray());
        if (const ElectionRole role = state == InService ? electionRoleOf(*host) : ElectionRole::Standby;
            role != ElectionRole::Standby)
            (role == ElectionRole::Master ? masters : candidates).insert(host->name().toByteArray());
    }

    void insertStandIn(const Record &host)
    {
        const RecordPointer standIn = standInFor(host);
        hosts[InService].insert(standIn);
        hashes[size_t(Scope::InService)].add(host.name(), *standIn);
        ++held;
    }

    /// Returns whether the host had one.
    bool eraseStandIn(QByteArrayView name, State state)
    {
        const RecordPointer standIn = standInOf(name, state);
        if (!standIn)
            return false;
        hosts[InService].erase(name);
        hashes[size_t(Scope::InService)].remove(name, *standIn);
        --held;
        return true;
    }

    void erase(const RecordPointer &host, State state)
    {
        eraseStandIn(host->name(), state);
        hosts[state].erase(host->name());
        removeFromViews(host, state);
        const QByteArray name = host->name().toByteArray();
        for (Names *names : {&claimants, &masters, &candidates})
            names->erase(name);
    }

    void addToLog(Stamp stamp, QByteArrayView host)
    {
        const auto state = [this](Scope scope) { return hash64Of(firstPart(hashes[size_t(scope)].entityTag())); };
        log.push_back({stamp, std::string(asStd(host)), {state(Scope::All), state(Scope::InService)}});
        while (std::ssize(log) > std::min(std::max(minKeptHostChanges, size() / 2), size() + maxSpareHostChanges))
            log.pop_front();
    }

    std::array<SortedRecords<indexedNameOf>, 3> hosts; ///< By State.
    qsizetype held = 0; ///< The stand-ins in hosts[InService].
    std::array<CollectionHash, 2> hashes; ///< By Scope.
    LabelIndex labels; ///< Of the hosts in service.
    Names claimants; ///< The hosts with `"master": true`.
    Names masters; ///< The hosts in service with this ElectionRole.
    Names candidates; ///< The same.
    std::list<Entry> log; ///< The last changes, the oldest one first. A deque needs 600 bytes even for one.
    RecordPointer latest; ///< HostChanges::latest.
    quint64 refreshes = 0;
};

ServiceIndex::ServiceIndex(const Store &store, const Liveness &liveness)
    : m_store(store)
    , m_liveness(liveness)
{
    for (RecordQueue hosts = store.hostsOfServices({}).first; !hosts.isEmpty();) {
        const RecordPointer host = hosts.takeFirst();
        change(host->path(), host);
    }
    // No reader can know the states on the way.
    m_changed.clear();
    for (const auto &[name, service] : m_services)
        service->log = {service->log.back()};
}

ServiceIndex::~ServiceIndex() = default;

// ---- Reading

ServiceIndex::Stamp ServiceIndex::stamp() const
{
    const std::lock_guard lock(m_mutex);
    return m_stamp;
}

ServiceIndex::Stamp ServiceIndex::stampOf(QByteArrayView service) const
{
    const std::lock_guard lock(m_mutex);
    return find(service).stamp();
}

ServiceIndex::Summary ServiceIndex::summaryOf(QByteArrayView service, Scope scope) const
{
    const std::lock_guard lock(m_mutex);
    return find(service).summary(scope);
}

ServiceIndex::Counts ServiceIndex::countsOf(QByteArrayView service) const
{
    const std::lock_guard lock(m_mutex);
    const Service &found = find(service);
    return {found.hosts[Service::InService].size() - found.held, found.hosts[Service::InMaintenance].size(),
            found.hosts[Service::Dead].size(), found.held};
}

ServiceIndex::HostChanges ServiceIndex::changesSince(QByteArrayView service, Stamp since, qsizetype max,
                                                     Scope scope) const
{
    const std::lock_guard lock(m_mutex);
    const Service &found = find(service);
    HostChanges changes{.summary = found.summary(scope), .isWhole = true, .latest = found.latest};
    if (found.log.empty() || since < found.log.front().stamp)
        return changes;
    std::vector<std::string_view> names;
    for (auto entry = found.log.rbegin(); entry->stamp > since; ++entry) {
        if (std::ssize(names) == max)
            return changes;
        names.emplace_back(entry->host);
    }
    std::ranges::sort(names);
    names.erase(std::unique(names.begin(), names.end()), names.end());
    changes.isWhole = false;
    changes.hosts.reserve(names.size());
    for (const std::string_view name : names)
        changes.hosts.push_back(found.describe(QByteArrayView(name)));
    return changes;
}

ServiceIndex::HostChanges ServiceIndex::hostsSince(QByteArrayView service, Stamp since) const
{
    constexpr qsizetype all = std::numeric_limits<qsizetype>::max();
    HostChanges changes = changesSince(service, since, all);
    if (changes.isWhole)
        changes.hosts = hostsAfter(service, {}, all);
    return changes;
}

std::vector<ServiceIndex::Host> ServiceIndex::hostsAfter(QByteArrayView service, QByteArrayView name,
                                                         qsizetype max) const
{
    std::vector<QByteArrayView> names;
    const std::lock_guard lock(m_mutex);
    const Service &found = find(service);
    for (const auto &some : found.hosts) {
        const auto sorted = std::ssize(names);
        for (auto host = some.lowerBound(name); host != some.end() && std::ssize(names) - sorted < max; ++host) {
            if ((*host)->name() != name)
                names.push_back((*host)->name());
        }
        std::inplace_merge(names.begin(), names.begin() + sorted, names.end());
    }
    names.erase(std::unique(names.begin(), names.end()), names.end()); // A stand-in has the name of a dead host.
    names.resize(size_t(std::min<qsizetype>(std::ssize(names), max)));
    std::vector<Host> hosts;
    hosts.reserve(names.size());
    for (const QByteArrayView one : names)
        hosts.push_back(found.describe(one));
    return hosts;
}

RecordPointer ServiceIndex::listedRecordOf(QByteArrayView service, QByteArrayView host) const
{
    const std::lock_guard lock(m_mutex);
    const Service &found = find(service);
    RecordPointer listed = found.hosts[Service::InService].find(host);
    return listed ? listed : found.find(host).first;
}

ServiceIndex::ServiceChanges ServiceIndex::servicesSince(Stamp since) const
{
    std::unique_lock lock(m_mutex);
    ServiceChanges changes{.stamp = m_stamp, .isWhole = m_stamp - since > m_changed.size()};
    if (changes.isWhole) {
        changes.names.reserve(m_services.size());
        for (const auto &[name, service] : m_services)
            changes.names.push_back(name);
        return changes;
    }
    changes.names.assign(m_changed.end() - std::ptrdiff_t(m_stamp - since), m_changed.end());
    lock.unlock();
    std::ranges::sort(changes.names);
    changes.names.erase(std::unique(changes.names.begin(), changes.names.end()), changes.names.end());
    return changes;
}

ServiceIndex::Stamp ServiceIndex::findState(QByteArrayView service, Scope scope, QByteArrayView firstPartOfTag) const
{
    constexpr qsizetype sizeOfState = 34;
    if (firstPartOfTag.size() != sizeOfState) // A new client has no state, and needs no search.
        return 0;
    const quint64 state = hash64Of(firstPartOfTag);
    const std::lock_guard lock(m_mutex);
    const auto &log = find(service).log;
    const auto entry = std::find_if(log.rbegin(), log.rend(),
                                    [&](const Service::Entry &one) { return one.states[size_t(scope)] == state; });
    return entry == log.rend() ? 0 : entry->stamp;
}

ServiceIndex::HostList ServiceIndex::listOf(QByteArrayView service, Scope scope) const
{
    std::unique_lock lock(m_mutex);
    const Service &found = find(service);
    HostList list{.summary = found.summary(scope), .latest = found.latest};
    if (scope == Scope::InService
        || (found.hosts[Service::Dead].isEmpty() && found.hosts[Service::InMaintenance].isEmpty())) {
        found.hosts[Service::InService].appendTo(list.hosts);
        return list;
    }
    std::array<RecordQueue, 3> queues;
    for (size_t state = 0; state < queues.size(); ++state)
        found.hosts[state].appendTo(queues[state]);
    lock.unlock();
    const auto nextName = [](const RecordQueue &queue) { // No name has this byte.
        return queue.isEmpty() ? std::string_view("\xFF") : asStd(queue.first()->name());
    };
    for (;;) {
        RecordQueue &next = *std::ranges::min_element(queues, {}, nextName);
        if (next.isEmpty())
            return list;
        const RecordPointer host = next.takeFirst();
        if (asStd(host->name()) != nextName(queues[Service::Dead])) // Otherwise it is the stand-in of that host.
            list.hosts.append(host);
    }
}

ServiceIndex::HostList ServiceIndex::withLabel(QByteArrayView service, QByteArrayView label) const
{
    const std::lock_guard lock(m_mutex);
    const Service &found = find(service);
    LabelIndex::Hosts hosts = found.labels.find(label);
    return {.hosts = std::move(hosts.queue),
            .summary = {found.stamp(), found.refreshes, hosts.hash.entityTag()},
            .serviceTag = found.summary(Scope::InService).entityTag,
            .count = hosts.count,
            .latest = found.latest};
}

RecordPointer ServiceIndex::masterOf(QByteArrayView service, Scope scope) const
{
    std::vector<RecordPointer> claimants;
    std::unique_lock lock(m_mutex);
    const Service &found = find(service);
    for (const QByteArray &name : found.claimants) {
        if (auto [host, state] = found.find(name); scope == Scope::All || state == Service::InService)
            claimants.push_back(std::move(host));
    }
    lock.unlock();
    return masterAmong(claimants);
}

bool ServiceIndex::hasSeveralMasters(QByteArrayView service) const
{
    const std::lock_guard lock(m_mutex);
    return find(service).claimants.size() > 1;
}

/// An instance yields to the first candidate, and waits if there is any other one. One of the two may be its own host.
std::vector<RecordPointer> ServiceIndex::electionOf(QByteArrayView service, QByteArrayView ownHost) const
{
    const std::lock_guard lock(m_mutex);
    const Service &found = find(service);
    std::vector<QByteArrayView> names{ownHost};
    names.insert(names.end(), found.masters.begin(), found.masters.end());
    std::copy_n(found.candidates.begin(), std::min<size_t>(found.candidates.size(), 2), std::back_inserter(names));
    std::sort(names.begin(), names.end());
    names.erase(std::unique(names.begin(), names.end()), names.end());
    std::vector<RecordPointer> hosts;
    for (const QByteArrayView name : names) {
        if (auto [host, state] = found.find(name); state == Service::InService)
            hosts.push_back(std::move(host));
    }
    return hosts;
}

QByteArray ServiceIndex::namesTag() const
{
    const std::lock_guard lock(m_mutex);
    return m_names.entityTag();
}

bool ServiceIndex::hasReceived(const Record &host) const
{
    const std::lock_guard lock(m_mutex);
    const RecordPointer known = find(serviceNameOf(host)).find(host.name()).first;
    return known ? known->changedAt >= host.changedAt : host.isTombstone();
}

/// Under m_mutex.
const ServiceIndex::Service &ServiceIndex::find(QByteArrayView service) const
{
    static const Service empty;
    const auto found = m_services.find(service);
    return found == m_services.end() ? empty : *found->second;
}

// ---- Changing

void ServiceIndex::committed(const Commit &commit)
{
    const std::lock_guard lock(m_mutex);
    for (const Change &one : commit.changes) {
        if (isRefresh(one))
            refresh(one.after);
        else if (one.isVisible() && one.after->pathKind() == ResourceKind::Host)
            change(one.after->path(), one.after);
        else if (one.isVisible() && one.after->pathKind() == ResourceKind::Maintenance)
            change(one.after->path().collection(), {});
    }
    for (const auto *hosts : {&commit.revived, &commit.expired, &commit.relisted}) {
        for (const RecordPointer &host : *hosts)
            change(host->path(), {});
    }
}

/// Under m_mutex.
void ServiceIndex::refresh(const RecordPointer &host)
{
    const auto place = m_services.find(serviceNameOf(*host));
    Service *service = place == m_services.end() ? nullptr : place->second.get();
    const auto [before, state] = service ? service->find(host->name()) : std::pair(RecordPointer(), Service::Dead);
    if (!before)
        return change(host->path(), host);
    service->removeFromViews(before, state);
    service->addToViews(host, state);
    service->hosts[state].insert(host);
    if (service->eraseStandIn(host->name(), state))
        service->insertStandIn(*host);
    service->noteTime(host);
    ++service->refreshes;
}

/// Under m_mutex. written: the new record or tombstone of the host; null if it keeps its record.
void ServiceIndex::change(const ResourcePath &path, const RecordPointer &written)
{
    const QByteArray name = path.collection().name().toByteArray();
    const auto [before, stateBefore] = find(name).find(path.name());
    const RecordPointer &host = written ? written : before;
    const bool exists = host && !host->isTombstone();
    if (!before && !exists)
        return;
    const auto [place, isNew] = m_services.try_emplace(name);
    if (isNew) {
        place->second = std::make_unique<Service>();
        m_names.add(name);
    }
    Service &service = *place->second;
    if (before)
        service.erase(before, stateBefore);
    if (exists && !m_liveness.isAlive(path))
        service.insert(host, Service::Dead);
    else if (exists)
        service.insert(host, m_store.maintenanceOf(path) ? Service::InMaintenance : Service::InService);
    if (exists && m_liveness.isHeld(path))
        service.insertStandIn(*host);
    service.noteTime(host);
    service.addToLog(++m_stamp, path.name());
    m_changed.push_back(place->first);
    if (m_changed.size() > maxChangedServices)
        m_changed.pop_front();
    if (service.size() == 0) {
        m_names.remove(name);
        m_services.erase(place);
    }
}

} // namespace nesoi
