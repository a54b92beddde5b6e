// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/servicechecks.h"

#include "discovery/missingservices.h"
#include "instances/oldclients.h"
#include "resource/policy.h"
#include "resource/statusrecords.h"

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
constexpr qint64 sameOutageUs = 15'000'000; ///< As in Doubts, which tells these instances to keep their version.

bool isOnItsWay(const TroubleIndex::Trouble &trouble)
{
    return trouble.state == InstanceState::Starting || trouble.state == InstanceState::Restarting;
}

/// Returns the time before which a failure belongs to an outage that an earlier version has not cured, or 0.
qint64 endOfExcusedOutages(const std::vector<const TroubleIndex::Trouble *> &troubles)
{
    qint64 end = 0;
    for (const TroubleIndex::Trouble *trouble : troubles) {
        if (trouble->outage->isExcused)
            end = std::max(end, trouble->outage->since + sameOutageUs);
    }
    return end;
}

/// Returns the same for each stored version without which instances have failed.
std::map<const Record *, qint64> endsOfOutagesWithout(const std::vector<const TroubleIndex::Trouble *> &troubles)
{
    std::map<const Record *, qint64> ends;
    for (const TroubleIndex::Trouble *trouble : troubles) {
        if (trouble->action && trouble->action->withheld && trouble->outage->isFailure) {
            qint64 &end = ends[trouble->action->withheld.data()];
            end = std::max(end, trouble->outage->since + sameOutageUs);
        }
    }
    return ends;
}

} // namespace

ServiceChecks::ServiceChecks(const Store &store, const Liveness &liveness, const ServiceIndex &services,
                             StatusBoard &board, StatusBudget &budget, const TroubleIndex &troubles, Suspects &suspects,
                             HasCome hasCome)
    : m_store(store)
    , m_liveness(liveness)
    , m_services(services)
    , m_board(board)
    , m_budget(budget)
    , m_troubles(troubles)
    , m_suspects(suspects)
    , m_hasCome(std::move(hasCome))
{
}

void ServiceChecks::note(const Record &changed, const InstanceIndex &instances)
{
    noteReturn(changed);
    if (changed.pathKind() == ResourceKind::Health && changed.isTombstone()) { // That dismisses a crash.
        const ResourcePath host = changed.path().collection();
        const auto state = m_troubles.stateOf(host);
        const auto departure = m_departures.find(host.collection());
        if (departure != m_departures.end() && departure->second.host == host && state && hasExited(*state))
            m_departures.erase(departure);
    }
    if (mayBeCrash(changed))
        noteDeparture(changed, instances);
}

void ServiceChecks::noteAgain(const Record &record, const InstanceIndex &instances)
{
    // A later departure was not refused. If it is unknown, it has been explained or dismissed.
    if (mayBeCrash(record) && record.time.toMicroseconds() <= m_lastRefusedDeparture)
        noteDeparture(record, instances);
}

void ServiceChecks::noteDeparture(const Record &tombstone, const InstanceIndex &instances)
{
    const ResourcePath service = tombstone.path().subject();
    const qint64 deletedAt = tombstone.time.toMicroseconds();
    if (deletedAt + goneForUs <= m_liveness.now())
        return;
    auto &[host, time, change, share] = m_departures[service];
    if (!share)
        share = m_budget.share(StatusBudget::ownerOf(StatusType::ServiceGone), 250 + 3 * tombstone.pathText().size());
    if (!share) {
        m_departures.erase(service);
        m_lastRefusedDeparture = std::max(m_lastRefusedDeparture, deletedAt);
        return;
    }
    if (deletedAt >= time) {
        host = tombstone.path();
        time = deletedAt;
    }
    change = laterSuspect({}, change, time);
    for (const ResourcePath &application : instances.applicationsOf(tombstone.path()))
        change = laterSuspect(change, m_store.find(application), time);
}

ServiceChecks::Entries ServiceChecks::check(const ResourcePath &service, qint64 now)
{
    m_now = now;
    const ServiceIndex::Counts counts = m_services.countsOf(service.name());
    const Troubles troubles = troublesOf(service);
    Entries entries = checkHealth(service, counts, troubles);
    Entries ofHosts = checkHosts(service, counts);
    const bool isActionNamed = !entries.empty() && entries.front().details.contains(u"action");
    if (!isActionNamed && !ofHosts.empty() && ofHosts.front().type == StatusType::ServiceDown)
        describeAction(ofHosts.front(), troubles);
    for (const Entries &some : {checkDeparture(service, counts), ofHosts, checkAbsences(service, counts, troubles),
                                checkConditions(service, counts, troubles), checkReturn(service)})
        entries.insert(entries.end(), some.begin(), some.end());
    if (entries.empty() && counts.total() == 0)
        entries = checkStart(service, troubles);
    if (troubles.empty() && !m_departures.contains(service))
        m_inTrouble.remove(service.text());
    else
        m_inTrouble.insert(service.text());
    return entries;
}

/// Leaves out the instances that are out of service, and those whose reports have ended.
ServiceChecks::Troubles ServiceChecks::troublesOf(const ResourcePath &service)
{
    Troubles troubles;
    for (const auto &[host, trouble] : m_troubles.of(service).troubles) {
        if (!trouble.isOutOfService && (!trouble.reportEnd || !m_hasCome(*trouble.reportEnd, service)))
            troubles.push_back(&trouble);
    }
    return troubles;
}

/// An instance deletes its host when its program crashes. If it cannot report that, nothing else shows the outage.
ServiceChecks::Entries ServiceChecks::checkDeparture(const ResourcePath &service, const ServiceIndex::Counts &counts)
{
    const auto departure = m_departures.find(service);
    if (departure == m_departures.end())
        return {};
    auto &[host, time, change, share] = departure->second;
    const auto state = host ? m_troubles.stateOf(*host) : std::nullopt;
    const RecordPointer report = host ? m_store.find(host->part(ResourceKind::Health)) : RecordPointer();
    const bool isIntended = state == InstanceState::Stopped && report && !isUnplannedStop(report->body());
    if (isIntended || m_hasCome(time + goneForUs, service)) {
        m_departures.erase(departure);
        return {};
    }
    // A stop proves nothing about a change, and neither does a failure without it.
    const TroubleIndex::Trouble *trouble = host ? m_troubles.find(*host) : nullptr;
    if (state == InstanceState::Stopped || (trouble && trouble->action && trouble->action->withheld == change))
        change.reset();
    if (counts.total() > 0 || state == InstanceState::Restarting || state == InstanceState::Starting)
        return {};
    const QJsonObject blamed = change ? m_suspects.blameFailure(*change, false) : QJsonObject();
    return {{StatusType::ServiceGone, service.text(), blamed, time,
             blamed.isEmpty() ? StatusSituation::Usual : StatusSituation::AfterChange}};
}

ServiceChecks::Entries ServiceChecks::checkHosts(const ResourcePath &service, const ServiceIndex::Counts &counts)
{
    const auto [usable, maintenance, expired, held] = counts;
    const qint64 hosts = counts.total();
    if (hosts == 0 || (usable > 0 && expired == 0))
        return {};

    StatusEntry entry{usable == 0 ? StatusType::ServiceDown : StatusType::HostsExpired,
                      service.text(),
                      {{u"hosts"_s, hosts}, {u"expired"_s, expired}, {u"maintenance"_s, maintenance}}};
    if (usable == 0 && maintenance > 0)
        entry.situation = StatusSituation::InMaintenance;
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
    const RecordPointer latest = m_services.hostsSince(service.name(), m_services.stampOf(service.name())).latest;
    qint64 start = latest && latest->isTombstone() ? latest->time.toMicroseconds() : 0;
    for (RecordQueue hosts = m_store.allMembers(service).first; !hosts.isEmpty();) {
        const RecordPointer host = hosts.takeFirst();
        const RecordPointer maintenance = m_store.maintenanceOf(host->path());
        start = std::max(start, maintenance ? maintenance->time.toMicroseconds() : endOfTtl(*host));
    }
    return start;
}

/// Returns the entries that say why instances are missing, and whether a floor holds them.
ServiceChecks::Entries ServiceChecks::checkAbsences(const ResourcePath &service, const ServiceIndex::Counts &counts,
                                                    Troubles troubles) const
{
    const qint64 hosts = counts.total();
    Entries entries;
    if (const auto since = m_liveness.heldSince(service); since && counts.held > 0) {
        const QJsonObject details{{u"alive"_s, counts.inService}, {u"held"_s, counts.held}};
        entries.push_back({StatusType::FloorHolding, service.text(), details, *since});
    }
    if (const RecordPointer master = m_services.masterOf(service.name(), ServiceIndex::Scope::All);
        master && !m_services.masterOf(service.name(), ServiceIndex::Scope::InService)) {
        const RecordPointer maintenance = m_store.maintenanceOf(master->path());
        const QJsonObject details{{u"master"_s, QString::fromLatin1(master->pathText())}};
        entries.push_back({StatusType::MasterLost, service.text(), details,
                           maintenance ? maintenance->time.toMicroseconds() : endOfTtl(*master)});
    }
    std::erase_if(troubles, [](const auto *one) { return !one->tokenRefusal; });
    if (!troubles.empty()) {
        const TroubleIndex::TokenRefusal &first = *troubles.front()->tokenRefusal;
        const auto hasExpired = [](const auto *one) { return qstrcmp(one->tokenRefusal->cause, "expired") == 0; };
        const QJsonObject details{{u"count"_s, qint64(troubles.size())},
                                  {u"expired"_s, qint64(std::ranges::count_if(troubles, hasExpired))},
                                  {u"hosts"_s, hosts},
                                  {u"client"_s, QString::fromLatin1(first.token)},
                                  {u"refusal"_s, QLatin1StringView(first.cause)}};
        entries.push_back({StatusType::TokenRefused, service.text(), details, first.expiredAt});
        if (std::ranges::all_of(troubles, hasExpired))
            entries.back().situation = StatusSituation::TokensExpired;
    }
    if (counts.inService > 0 && counts.inMaintenance > 0)
        entries.push_back({StatusType::HostsDisabled,
                           service.text(),
                           {{u"hosts"_s, hosts}, {u"maintenance"_s, counts.inMaintenance}}});
    return entries;
}

ServiceChecks::Entries ServiceChecks::checkHealth(const ResourcePath &service, const ServiceIndex::Counts &counts,
                                                  Troubles troubles)
{
    const bool isDown = counts.inService == 0;
    const QSet<QByteArray> replaced = m_troubles.of(service).findReplaced();
    const auto harmless = std::ranges::stable_partition(
        troubles, [&](const auto *one) { return isFailing(service, *one, isDown, replaced.contains(one->host)); });
    const qint64 starting
        = std::ranges::count_if(harmless, [](const auto *one) { return !one->isRegistered && isOnItsWay(*one); });
    troubles.erase(harmless.begin(), harmless.end());
    UnhealthyInstances unhealthy;
    qint64 since = m_now;
    for (const TroubleIndex::Trouble *trouble : troubles) {
        const TroubleIndex::Outage &outage = *trouble->outage;
        if (outage.state == InstanceState::Unhealthy)
            unhealthy.append({trouble->host, outage.detail, outage.since, trouble->versions});
        since = std::min(since, outage.since);
    }
    m_board.setUnhealthy(service.text(), unhealthy);
    const bool mayBeStarting = !isDown && counts.expired == 0 && unhealthy.size() == std::ssize(troubles)
        && std::ranges::none_of(troubles, [](const auto *one) { return one->outage->hasRetried; });
    if (troubles.empty() || (mayBeStarting && !m_hasCome(since + unhealthyAfterUs, service)))
        return {};
    StatusEntry entry{
        isDown ? StatusType::ServiceUnhealthy : StatusType::InstancesUnhealthy, service.text(), {}, since};
    describeFailures(entry, troubles, isDown);
    entry.details[u"healthy"] = counts.inService;
    entry.details[u"instances"] = counts.inService + starting + std::max<qint64>(std::ssize(troubles), counts.held);
    return {entry};
}

/// For a service without hosts and other entries. Its start is worth a word if it has just served.
ServiceChecks::Entries ServiceChecks::checkStart(const ResourcePath &service, const Troubles &troubles)
{
    constexpr qint64 shortStartUs = 10'000'000;
    constexpr qint64 justServedUs = 300'000'000;
    qint64 servedUntil = 0;
    Troubles starting;
    for (const TroubleIndex::Trouble *trouble : troubles) {
        const ResourcePath path = ResourcePath::restore(ResourceKind::Host, trouble->host);
        if (const RecordPointer host = m_store.findIncludingTombstone(path); host && mayBeCrash(*host))
            servedUntil = std::max(servedUntil, host->time.toMicroseconds());
        if (isOnItsWay(*trouble))
            starting.push_back(trouble);
    }
    const auto follows = [&](const auto *one) { return one->since < servedUntil + justServedUs; };
    if (std::ranges::none_of(starting, follows) || !m_hasCome(servedUntil + shortStartUs, service))
        return {};
    StatusEntry entry{
        StatusType::ServiceStarting, service.text(), {{u"instances"_s, qint64(starting.size())}}, servedUntil};
    if (const PolicyPointer policy = m_store.policyOf(service); policy && policy->restartBudget)
        entry.details[u"has_budget"] = true;
    describeAction(entry, starting);
    return {entry};
}

bool ServiceChecks::isFailing(const ResourcePath &service, const TroubleIndex::Trouble &trouble, bool isDown,
                              bool isReplaced)
{
    if (!trouble.outage)
        return false;
    const auto hasLasted = [&](qint64 time) { return m_hasCome(trouble.since + time, service); };
    if (trouble.outage->beganInCrashLoop && !isDown) // `health-flapping` stands for it, also while it is up.
        return !isReplaced && m_hasCome(trouble.outage->since + unhealthyAfterUs, service);
    if (trouble.outage->isFailure)
        return !isReplaced || !hasLasted(unhealthyAfterUs);
    if (trouble.state == InstanceState::Waiting)
        return hasLasted(unhealthyAfterUs);
    return isDown
        && hasLasted(trouble.startTimeout > Rollout::defaultTimeout ? trouble.startTimeout : unhealthyAfterUs);
}

/// Names the most frequent failure, what Nesoi has done, and the latest change that came just before a failure.
/// troubles: at least one.
void ServiceChecks::describeFailures(StatusEntry &entry, const Troubles &troubles, bool isDown)
{
    std::map<QStringView, Troubles> byDetail;
    const qint64 excusedUntil = endOfExcusedOutages(troubles);
    std::map<const Record *, qint64> failedWithout = endsOfOutagesWithout(troubles);
    RecordPointer change;
    for (const TroubleIndex::Trouble *trouble : troubles) {
        const TroubleIndex::Outage &outage = *trouble->outage;
        byDetail[outage.detail].push_back(trouble);
        if (!outage.change || outage.since < std::max(excusedUntil, failedWithout[outage.change.data()])
            || (change && outage.change->time <= change->time))
            continue;
        // A crashed instance has not tried the later version with which others serve.
        if (isDown || outage.state != InstanceState::Crashed || m_store.find(outage.change->path()) == outage.change)
            change = outage.change;
    }
    const auto commonest = std::ranges::max_element(byDetail, {}, [](const auto &one) { return one.second.size(); });
    const TroubleIndex::Trouble &example = *commonest->second.front();
    entry.details = change ? m_suspects.blameFailure(*change, isDown) : QJsonObject();
    if (example.outage->state == InstanceState::Crashed)
        entry.situation = entry.details.isEmpty() ? StatusSituation::Crashed : StatusSituation::CrashedAfterChange;
    else if (!entry.details.isEmpty())
        entry.situation = StatusSituation::AfterChange;
    const QString &detail = example.outage->detail;
    entry.details[u"detail"] = detail.endsWith(u'.') ? detail.chopped(1) : detail;
    entry.details[u"state"] = QString::fromLatin1(QByteArrayView(instanceStateNames.at(size_t(example.outage->state))));
    entry.details[u"instance"] = QString::fromLatin1(example.host);
    if (example.wait && !change)
        describeWait(entry, *example.wait);
    describeAction(entry, troubles);
}

void ServiceChecks::describeAction(StatusEntry &entry, const Troubles &troubles) const
{
    const ActionOnInstance *main = nullptr;
    for (const TroubleIndex::Trouble *trouble : troubles) {
        const std::optional<ActionOnInstance> &action = trouble->action;
        const bool isStale = action && action->withheld && action->withheld != m_store.find(action->withheld->path());
        // An instance that only needs time does not lack a version.
        const bool matters = action && !isStale && (trouble->outage->isFailure || !isWithholding(action->cause));
        if (matters && (!main || action->cause < main->cause))
            main = &*action;
    }
    if (!main)
        return;
    entry.details[u"action"] = QString::fromLatin1(QByteArrayView(instanceActionNames.at(size_t(main->cause))));
    const QString application = main->application ? QString::fromLatin1(main->application->text()) : QString();
    // An entry can be hidden in part for only one application.
    if (application.isEmpty() || entry.details.value(u"application").toString(application) != application)
        return;
    entry.details[u"action_application"] = application;
    // While other instances serve, the earlier version works.
    if (entry.type != StatusType::ServiceUnhealthy || !isWithholding(main->cause)
        || entry.details.contains(u"application") || entry.details.contains(u"wait_cause"))
        return;
    entry.specify(StatusSituation::VersionWithheld, u"stored_version",
                  QString::fromLatin1(main->withheld->time.toUpdatedAt()));
    if (const PolicyPointer policy = m_store.policyOf(*main->application))
        entry.details[u"policy"] = QString::fromLatin1(policy->name);
}

void ServiceChecks::describeWait(StatusEntry &entry, const TroubleIndex::Wait &wait) const
{
    using enum StatusSituation;
    entry.specify(Usual, u"wait_cause", QString::fromLatin1(QByteArrayView(waitCauseNames.at(size_t(wait.cause)))));
    if (wait.application) {
        entry.specify(wait.cause == WaitCause::Missing ? ApplicationMissing : ApplicationUnusable, u"application",
                      QString::fromLatin1(wait.application->text()));
        const RecordPointer latest = m_store.findIncludingTombstone(*wait.application);
        if (latest && latest->isTombstone())
            entry.specify(ApplicationGone, u"deleted_at", QString::fromLatin1(latest->time.toUpdatedAt()));
        const PolicyPointer policy = m_store.policyOf(*wait.application);
        if (policy && (wait.cause != WaitCause::Missing || policy->forbidsUntested))
            entry.details[u"policy"] = QString::fromLatin1(policy->name);
    }
    if (wait.cause == WaitCause::Forbidden || wait.cause == WaitCause::Secret)
        entry.situation = wait.cause == WaitCause::Secret ? SecretUnavailable : ApplicationForbidden;
}

ServiceChecks::Entries ServiceChecks::checkConditions(const ResourcePath &service, const ServiceIndex::Counts &counts,
                                                      const Troubles &troubles)
{
    Entries entries;
    std::map<StatusType, qint64> numbers;
    RecordPointer change; // The latest one after which a program has kept crashing
    for (const TroubleIndex::Trouble *trouble : troubles) {
        const QString host = QString::fromLatin1(trouble->host);
        for (const auto &[condition, sentence] : trouble->conditions) {
            if (condition == InstanceCondition::HealthFlapping && trouble->crashLoopEnd
                && m_hasCome(*trouble->crashLoopEnd, service))
                continue;
            if (const RecordPointer &own = trouble->changeBeforeCrashes;
                own && condition == InstanceCondition::HealthFlapping && (!change || change->time < own->time))
                change = own;
            const StatusType type = parseStatusType(instanceConditionNames.at(size_t(condition))).value();
            if (++numbers[type] == 1)
                entries.push_back({type, service.text(), {{u"host"_s, host}, {u"detail"_s, sentence}}});
        }
        if (trouble->wait && trouble->isAlive && ++numbers[StatusType::InstancesWaiting] == 1) {
            entries.push_back({StatusType::InstancesWaiting, service.text(), {{u"instance"_s, host}}});
            describeWait(entries.back(), *trouble->wait);
        }
    }
    const auto isUnlisted = [](const auto *one) { return !one->isRegistered && one->outage; };
    const qint64 instances = counts.total() + std::ranges::count_if(troubles, isUnlisted);
    for (StatusEntry &entry : entries) {
        const bool hasSuspect = change && entry.type == StatusType::HealthFlapping;
        const QJsonObject blamed = hasSuspect ? m_suspects.blameFailure(*change, false) : QJsonObject();
        for (auto field = blamed.begin(); field != blamed.end(); ++field)
            entry.specify(StatusSituation::AfterChange, field.key(), *field);
        entry.details[u"count"] = numbers[entry.type];
        entry.details[u"instances"] = std::max(numbers[entry.type], instances);
    }
    return entries;
}

// ---- After `nesoid --restore`

QSet<ResourcePath> ServiceChecks::noteRecovery(qint64 now)
{
    const RecordPointer awaited = m_store.find(AwaitedHosts::path());
    const auto recovery = awaited ? Recovery::find(m_store) : std::nullopt;
    if (!recovery || !recovery->hasEnded || recovery->time == m_recovery.time
        || recovery->time.toMicroseconds() + goneForUs < now)
        return {};
    m_recovery = *recovery;
    for (const auto &[service, count] : AwaitedHosts::parse(*awaited).counts)
        m_returns[service] = {count};
    for (const auto &records : {m_store.liveRecords(ResourceKind::Host), m_store.tombstones()}) {
        for (const RecordPointer &record : records)
            noteReturn(*record);
    }
    return incompleteServices();
}

void ServiceChecks::noteReturn(const Record &changed)
{
    if (!isHostAfter(m_recovery, changed))
        return;
    const auto found = m_returns.find(changed.path().collection());
    if (found != m_returns.end() && 2 * found->hosts.size() < found->awaited)
        found->hosts.insert(::qHash(changed.pathText()));
}

/// The service may have shrunk since the backup, so half of its hosts are enough.
ServiceChecks::Entries ServiceChecks::checkReturn(const ResourcePath &service)
{
    const auto [awaited, hosts] = m_returns.value(service);
    const qint64 since = m_recovery.time.toMicroseconds();
    if (2 * hosts.size() >= awaited || m_hasCome(since + goneForUs, service)) {
        m_returns.remove(service);
        return {};
    }
    return {{StatusType::HostsMissing,
             service.text(),
             {{u"hosts"_s, awaited}, {u"returned"_s, hosts.size()}},
             since,
             hosts.isEmpty() ? StatusSituation::NoneReturned : StatusSituation::Usual}};
}

} // namespace nesoi
