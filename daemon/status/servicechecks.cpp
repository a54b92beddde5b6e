// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/servicechecks.h"

#include "store/recordfields.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qint64 unhealthyAfterUs = 30'000'000; ///< The time that a program gets to start.

QJsonObject withSuspect(QJsonObject details, const Record *change)
{
    if (!change)
        return details;
    details[u"application"] = QString::fromLatin1(change->pathText());
    details[u"changed_at"] = QString::fromLatin1(change->time.toUpdatedAt());
    return withAuthor(details, change->client(), reasonOf(*change));
}

/// Returns the most frequent failure, and the latest change that came just before one. reports: at least one.
QJsonObject detailsOfReports(const std::vector<const AbsenceIndex::Report *> &reports)
{
    std::map<QStringView, int> counts;
    const Record *change = nullptr;
    for (const AbsenceIndex::Report *report : reports) {
        ++counts[report->instance.detail];
        if (report->change && (!change || change->time < report->change->time))
            change = report->change.data();
    }
    const auto commonest = std::ranges::max_element(counts, {}, [](const auto &count) { return count.second; });
    return withSuspect({{u"detail"_s, commonest->first.toString()}}, change);
}

} // namespace

ServiceChecks::ServiceChecks(const Store &store, const Liveness &liveness, const ServiceIndex &services,
                             StatusBoard &board, HasCome hasCome)
    : m_store(store)
    , m_liveness(liveness)
    , m_services(services)
    , m_board(board)
    , m_hasCome(std::move(hasCome))
{
}

void ServiceChecks::note(const Record &changed, const InstanceIndex &instances, QSet<ResourcePath> &concerned)
{
    const ResourceKind kind = changed.pathKind();
    if (kind == ResourceKind::Host && changed.kind == Record::Kind::ShortLivedTombstone) {
        auto &[time, change] = m_departures[changed.path().subject()];
        time = std::max(time, changed.time.toMicroseconds());
        change = laterSuspect({}, change, time);
        for (const ResourcePath &application : instances.applicationsOf(changed.path())) {
            // The first version has no earlier one to return to.
            if (const RecordPointer stored = m_store.find(application); stored && stored->replaces != HybridTime())
                change = laterSuspect(change, stored, time);
        }
    }
    if (kind == ResourceKind::Host)
        m_absences.noteHost(changed.path());
    else if (kind == ResourceKind::Health || kind == ResourceKind::Maintenance)
        m_absences.noteHost(changed.path().collection());
    else if (kind == ResourceKind::Token)
        m_absences.noteToken(changed.path(), concerned);
}

ServiceChecks::Entries ServiceChecks::check(const ResourcePath &service, qint64 now)
{
    m_now = now;
    const ServiceIndex::Counts counts = m_services.countsOf(service.name());
    Entries entries = checkHosts(service, counts);
    std::ranges::move(checkAbsences(service, counts), std::back_inserter(entries));
    return entries;
}

ServiceChecks::Entries ServiceChecks::checkHosts(const ResourcePath &service, const ServiceIndex::Counts &counts)
{
    const Departure departure = m_departures.value(service);
    if (m_hasCome(departure.time + goneForUs, service))
        m_departures.remove(service);

    const auto [usable, maintenance, expired, held] = counts;
    const qint64 hosts = counts.total();
    // An instance deletes its host when its program crashes, so the worst outage leaves no host behind.
    if (hosts == 0 && m_departures.contains(service))
        return {{StatusType::ServiceGone, service.text(), withSuspect({}, departure.change.data()), departure.time}};
    if (hosts == 0 || (usable > 0 && expired == 0))
        return {};

    StatusEntry entry{usable == 0 ? StatusType::ServiceDown : StatusType::HostsExpired,
                      service.text(),
                      {{u"hosts"_s, hosts}, {u"expired"_s, expired}, {u"maintenance"_s, maintenance}}};
    if (m_board.has({entry.type, entry.path})) // It keeps its start, which saves a look at each host.
        return {entry};
    entry.since = m_now;
    if (usable == 0) {
        entry.since = std::min(entry.since, startOfOutage(service));
    } else {
        for (const RecordPointer &host : m_liveness.dead(service))
            entry.since = std::min(entry.since, endOfTtl(*host));
    }
    return {entry};
}

/// Returns when the last usable host of a service was lost.
qint64 ServiceChecks::startOfOutage(const ResourcePath &service) const
{
    const ServiceIndex::HostChanges all = m_services.hostsSince(service.name(), 0);
    qint64 start = all.latest && all.latest->isTombstone() ? all.latest->time.toMicroseconds() : 0;
    for (const ServiceIndex::Host &host : all.hosts) {
        const RecordPointer maintenance = m_store.maintenanceOf(host.record->path());
        start = std::max(start, maintenance ? maintenance->time.toMicroseconds() : endOfTtl(*host.record));
    }
    return start;
}

/// Returns the entries that say why instances are missing, and whether a floor holds them.
ServiceChecks::Entries ServiceChecks::checkAbsences(const ResourcePath &service, const ServiceIndex::Counts &counts)
{
    const qint64 hosts = counts.total();
    Entries entries = checkHealth(service, counts);
    if (const auto since = m_liveness.heldSince(service)) {
        const QJsonObject details{{u"alive"_s, counts.inService}, {u"held"_s, counts.held}};
        entries.push_back({StatusType::FloorHolding, service.text(), details, *since});
    }
    if (const auto &refusals = m_absences.of(service).refusals; !refusals.empty()) {
        const AbsenceIndex::Refusal &first = refusals.begin()->second;
        const auto hasExpired = [](const auto &one) { return qstrcmp(one.second.state, "expired") == 0; };
        const QJsonObject details{{u"count"_s, qint64(refusals.size())},
                                  {u"expired"_s, qint64(std::ranges::count_if(refusals, hasExpired))},
                                  {u"hosts"_s, hosts},
                                  {u"client"_s, QString::fromLatin1(first.token)},
                                  {u"refusal"_s, QLatin1StringView(first.state)}};
        entries.push_back({StatusType::TokenRefused, service.text(), details, first.since});
    }
    if (counts.inService > 0 && counts.inMaintenance > 0)
        entries.push_back({StatusType::HostsDisabled,
                           service.text(),
                           {{u"hosts"_s, hosts}, {u"maintenance"_s, counts.inMaintenance}}});
    return entries;
}

ServiceChecks::Entries ServiceChecks::checkHealth(const ResourcePath &service, const ServiceIndex::Counts &counts)
{
    std::vector<const AbsenceIndex::Report *> reports;
    UnhealthyInstances instances;
    qint64 since = m_now;
    for (const auto &[host, report] : m_absences.of(service).reports) {
        if (m_hasCome(report.expiresAt, service))
            continue;
        reports.push_back(&report);
        instances.append(report.instance);
        since = std::min(since, report.instance.since);
    }
    m_board.setUnhealthy(service.text(), instances);
    const bool isDown = counts.inService == 0;
    if (reports.empty() || (!isDown && counts.expired == 0 && !m_hasCome(since + unhealthyAfterUs, service)))
        return {};
    QJsonObject details = detailsOfReports(reports);
    details[u"healthy"] = counts.inService;
    details[u"instances"] = counts.inService + std::max<qint64>(instances.size(), counts.held);
    return {{isDown ? StatusType::ServiceUnhealthy : StatusType::InstancesUnhealthy, service.text(), details, since}};
}

} // namespace nesoi
