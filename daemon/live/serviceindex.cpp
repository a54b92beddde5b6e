// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "live/serviceindex.h"

#include "common/api/instances/hostattributes.h"
#include "common/text/names.h"
#include "resource/canonicaljson.h"
#include "resource/document.h"
#include "store/sortedrecords.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <array>
#include <iterator>
#include <set>
#include <span>
#include <string_view>

namespace nesoi
{

namespace
{

constexpr size_t maxChangedServices = 65'536;
/// A service keeps this many changes, or half as many as it has hosts. Beyond that, all hosts cost little more.
constexpr qsizetype minKeptHostChanges = 64;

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

/// The firstPart() of a tag, without its quotes. Other texts become zeros, which no tag has.
using TagDigits = std::array<char, 32>;

TagDigits digitsOfTag(QByteArrayView firstPartOfTag)
{
    TagDigits digits{};
    if (firstPartOfTag.size() == std::ssize(digits) + 2)
        std::ranges::copy(firstPartOfTag.sliced(1).chopped(1), digits.begin());
    return digits;
}

} // namespace

bool mayHaveRole(const Record &host)
{
    return isMaster(host.body()) || host.body().contains("\"candidate\": true") || host.body().contains("\"since\": ");
}

/// Each heartbeat needs the labels, so this reads the lines of the canonical text instead of parsing it.
std::vector<QByteArrayView> preferableLabelsOf(const Record &host)
{
    constexpr int maxLabels = 32; // Each label costs a copy of the host's DNS records.
    constexpr std::string_view opening = "\n    \"";
    const QByteArrayView text = host.body();
    const QByteArrayView bracket = topLevelMember(text, "labels");
    if (bracket != QByteArrayView("[") || topLevelMember(text, host_attribute::held) == QByteArrayView("true"))
        return {};
    std::vector<QByteArrayView> labels;
    std::string_view rest(bracket.end(), text.end());
    for (int count = 0; count < maxLabels && rest.starts_with("\n    "); ++count) {
        const std::string_view line = rest.substr(0, rest.find('\n', 1));
        rest.remove_prefix(line.size());
        if (!line.starts_with(opening))
            continue;
        const QByteArrayView label(line.substr(opening.size(), line.rfind('"') - opening.size()));
        if (isName(asStd(label)) && std::ranges::find(labels, label) == labels.end())
            labels.push_back(label);
    }
    return labels;
}

struct ServiceIndex::Service {
    enum State : quint8 { InService, InMaintenance, Dead };
    using Names = std::set<QByteArray, std::less<>>;

    struct Entry {
        Stamp stamp = 0;
        QByteArray host;
        std::array<TagDigits, 2> tags{}; ///< After this change, by Scope.
    };

    /// Keeps the spellings of a label together. The one in upper case comes first.
    struct LabelOrder {
        bool operator()(const QByteArray &one, const QByteArray &other) const
        {
            const int order = one.compare(other, Qt::CaseInsensitive);
            return order == 0 ? one < other : order < 0;
        }
    };
    struct Label {
        SortedRecords<indexedNameOf> hosts;
        CollectionHash hash;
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

    [[nodiscard]] static Host describe(QByteArray name, RecordPointer host, State state, RecordPointer standIn = {})
    {
        return {std::move(name), std::move(host), state != Dead, state == InService, std::move(standIn)};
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
        for (const QByteArrayView name : preferableLabelsOf(*host)) {
            Label &label = labels[name.toByteArray()];
            label.hosts.insert(host);
            label.hash.add(host->name(), *host);
        }
    }

    void removeFromViews(const Record &host, State state)
    {
        hashes[size_t(Scope::All)].remove(host.name(), host);
        if (state != InService)
            return;
        hashes[size_t(Scope::InService)].remove(host.name(), host);
        for (const QByteArrayView name : preferableLabelsOf(host)) {
            const auto label = labels.find(name.toByteArray());
            label->second.hosts.erase(host.name());
            label->second.hash.remove(host.name(), host);
            if (label->second.hosts.isEmpty())
                labels.erase(label);
        }
    }

    void noteTime(const RecordPointer &host)
    {
        if (!latest || host->time > latest->time)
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

    void erase(const Record &host, State state)
    {
        eraseStandIn(host.name(), state);
        hosts[state].erase(host.name());
        removeFromViews(host, state);
        const QByteArray name = host.name().toByteArray();
        for (Names *names : {&claimants, &masters, &candidates})
            names->erase(name);
    }

    void addToLog(Stamp stamp, QByteArrayView host)
    {
        const auto digits = [this](Scope scope) { return digitsOfTag(firstPart(hashes[size_t(scope)].entityTag())); };
        log.push_back({stamp, host.toByteArray(), {digits(Scope::All), digits(Scope::InService)}});
        while (std::ssize(log) > std::max(minKeptHostChanges, size() / 2))
            log.pop_front();
    }

    std::array<SortedRecords<indexedNameOf>, 3> hosts; ///< By State.
    qsizetype held = 0; ///< The stand-ins in hosts[InService].
    std::array<CollectionHash, 2> hashes; ///< By Scope.
    std::map<QByteArray, Label, LabelOrder> labels; ///< The hosts in service by their labels. None is empty.
    Names claimants; ///< The hosts with `"master": true`.
    Names masters; ///< The hosts in service with this ElectionRole.
    Names candidates; ///< The same.
    std::deque<Entry> log; ///< The last changes, the oldest one first.
    RecordPointer latest; ///< HostChanges::latest.
    quint64 refreshes = 0;
};

ServiceIndex::ServiceIndex(const Store &store, const Liveness &liveness)
    : m_store(store)
    , m_liveness(liveness)
{
    for (const RecordPointer &host : store.liveRecords(ResourceKind::Host))
        change(host->path(), host);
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

ServiceIndex::HostChanges ServiceIndex::hostsSince(QByteArrayView service, Stamp since, Scope scope) const
{
    std::unique_lock lock(m_mutex);
    const Service &found = find(service);
    HostChanges changes{.summary = found.summary(scope),
                        .isWhole = found.log.empty() || since < found.log.front().stamp,
                        .latest = found.latest};
    if (!changes.isWhole) {
        std::set<QByteArray> names;
        for (auto entry = found.log.rbegin(); entry->stamp > since; ++entry)
            names.insert(entry->host);
        for (const QByteArray &name : names) {
            auto [host, state] = found.find(name);
            changes.hosts.push_back(Service::describe(name, std::move(host), state, found.standInOf(name, state)));
        }
        return changes;
    }
    std::array<RecordQueue, 3> queues;
    for (size_t state = 0; state < queues.size(); ++state)
        found.hosts[state].appendTo(queues[state]);
    lock.unlock();
    for (const Service::State state : {Service::InService, Service::InMaintenance, Service::Dead}) {
        const auto sorted = std::ssize(changes.hosts);
        while (!queues[state].isEmpty()) {
            const RecordPointer host = queues[state].takeFirst();
            const QByteArray name = host->name().toByteArray();
            const auto earlier = std::span(changes.hosts).first(size_t(sorted));
            const auto standIn = std::ranges::lower_bound(earlier, name, {}, &Host::name);
            if (standIn != earlier.end() && standIn->name == name)
                *standIn = Service::describe(name, host, state, standIn->record);
            else
                changes.hosts.push_back(Service::describe(name, host, state));
        }
        std::ranges::inplace_merge(changes.hosts, changes.hosts.begin() + sorted, {}, &Host::name);
    }
    return changes;
}

ServiceIndex::ServiceChanges ServiceIndex::servicesSince(Stamp since) const
{
    std::unique_lock lock(m_mutex);
    ServiceChanges changes{.stamp = m_stamp, .isWhole = m_stamp - since > m_changed.size()};
    if (changes.isWhole) {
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
    const TagDigits digits = digitsOfTag(firstPartOfTag);
    const std::lock_guard lock(m_mutex);
    const auto &log = find(service).log;
    const auto entry = std::find_if(log.rbegin(), log.rend(),
                                    [&](const Service::Entry &one) { return one.tags[size_t(scope)] == digits; });
    return entry == log.rend() ? 0 : entry->stamp;
}

std::pair<RecordQueue, ServiceIndex::Summary> ServiceIndex::inService(QByteArrayView service) const
{
    RecordQueue hosts;
    const std::lock_guard lock(m_mutex);
    const Service &found = find(service);
    found.hosts[Service::InService].appendTo(hosts);
    return {hosts, found.summary(Scope::InService)};
}

ServiceIndex::LabelledHosts ServiceIndex::withLabel(QByteArrayView service, QByteArrayView label) const
{
    const std::lock_guard lock(m_mutex);
    const Service &found = find(service);
    const auto place = found.labels.find(label.toByteArray());
    if (place == found.labels.end())
        return {};
    LabelledHosts labelled{.summary = {found.stamp(), found.refreshes, place->second.hash.entityTag()},
                           .serviceTag = found.summary(Scope::InService).entityTag,
                           .count = place->second.hosts.size(),
                           .latest = found.latest};
    place->second.hosts.appendTo(labelled.hosts);
    return labelled;
}

std::optional<RecordQueue> ServiceIndex::fewWithLabel(QByteArrayView service, const QByteArray &label,
                                                      qsizetype max) const
{
    RecordQueue hosts;
    qsizetype count = 0;
    const std::lock_guard lock(m_mutex);
    const auto &labels = find(service).labels;
    const auto end = labels.upper_bound(label.toLower());
    for (auto spelling = labels.lower_bound(label.toUpper()); spelling != end; ++spelling) {
        count += spelling->second.hosts.size();
        if (count > max)
            return std::nullopt;
        spelling->second.hosts.appendTo(hosts);
    }
    return hosts;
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
    Service::Names names = found.masters;
    std::copy_n(found.candidates.begin(), std::min<size_t>(found.candidates.size(), 2),
                std::inserter(names, names.end()));
    names.insert(ownHost.toByteArray());
    std::vector<RecordPointer> hosts;
    for (const QByteArray &name : names) {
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
    service->removeFromViews(*before, state);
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
        service.erase(*before, stateBefore);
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
