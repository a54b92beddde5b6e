// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/troubleindex.h"

#include "common/api/instances/instancestate.h"
#include "instances/crashloop.h"
#include "resource/statusrecords.h"
#include "resource/token.h"
#include "status/suspects.h"
#include "store/expiryindex.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// Returns what follows from an instance alone.
TroubleIndex::Trouble factsOf(const Instance &instance)
{
    TroubleIndex::Trouble trouble{.host = instance.path.text(),
                                  .state = instance.state,
                                  .isAlive = instance.isAlive(),
                                  .isRegistered = bool(instance.host),
                                  .isOutOfService = instance.isOutOfService,
                                  .since = instance.since,
                                  .startedAt = instance.since,
                                  .crashLoopEnd = instance.crashLoopEnd,
                                  .conditions = instance.conditions()};
    if (instance.report) {
        trouble.startTimeout = instance.startTimeout();
        trouble.reportEnd = endOfHealthReport(*instance.report);
        if (instance.state == InstanceState::Crashed)
            trouble.startedAt = timeBefore(instance.since, instance.report->body(), "uptime_ms");
    }
    if (instance.tokenRefusal)
        trouble.tokenRefusal
            = {instance.tokenRefusal, tokenNameOf(instance.host->client()).toByteArray(), endOfTtl(*instance.host)};
    return trouble;
}

/// Returns how much memory a trouble needs, with its copy on the StatusBoard and its part of a check.
qint64 sizeOfTrouble(const TroubleIndex::Trouble &trouble)
{
    const auto sizeOfPath = [](const std::optional<ResourcePath> &path) { return path ? 32 + path->text().size() : 0; };
    qint64 bytes = 600 + trouble.host.size();
    for (const auto &[condition, sentence] : trouble.conditions)
        bytes += 96 + 2 * sentence.capacity();
    for (const auto &[application, version] : trouble.versions)
        bytes += 64 + application.size();
    if (trouble.tokenRefusal)
        bytes += 96 + trouble.tokenRefusal->token.size();
    if (trouble.outage)
        bytes += 96 + 2 * trouble.outage->detail.capacity();
    if (trouble.wait)
        bytes += sizeOfPath(trouble.wait->application);
    return bytes + (trouble.action ? sizeOfPath(trouble.action->application) : 0);
}

/// isStuck: it has a TroubleIndex::Wait.
TroubleIndex::Outage outageOf(const Instance &instance, bool isStuck,
                              const std::optional<TroubleIndex::Outage> &earlier)
{
    const bool hasFailed = instance.state == InstanceState::Unhealthy || instance.state == InstanceState::Crashed;
    TroubleIndex::Outage outage{instance.state, instance.reason(), instance.since, isStuck || hasFailed};
    outage.isExcused = doubtOf(instance) == DoubtState::Excused;
    outage.beganInCrashLoop = instance.state == InstanceState::Crashed && instance.crashLoopEnd
        && (!earlier || !earlier->isFailure || earlier->beganInCrashLoop);
    if (!earlier || !earlier->isFailure)
        return outage;
    if (!outage.isFailure)
        return *earlier;
    if (outage.state == InstanceState::Crashed && earlier->state != InstanceState::Waiting)
        outage.since = earlier->since; // A new process does not know of it.
    outage.change = laterSuspect({}, earlier->change, outage.since);
    outage.isExcused |= earlier->isExcused;
    return outage;
}

} // namespace

TroubleIndex::TroubleIndex(const Store &store, StatusBudget &budget)
    : m_store(store)
    , m_budget(budget)
{
}

void TroubleIndex::put(const ResourcePath &host, const std::optional<Instance> &instance,
                       const ReportedVersions::Map &reported)
{
    const std::optional<Trouble> before = take(host);
    if (instance) {
        Trouble trouble = examine(*instance, reported, before ? before->outage : std::nullopt);
        if (instance->crashLoopEnd) {
            const bool continues = before && before->crashLoopEnd >= instance->since;
            trouble.changeBeforeCrashes
                = continues ? before->changeBeforeCrashes : findChangeBeforeCrashes(*instance, reported);
        }
        if (instance->report || trouble.tokenRefusal || trouble.wait || !trouble.conditions.empty())
            add(host, std::move(trouble));
    }
    const auto service = m_services.find(host.collection().text());
    if (service != m_services.end() && service->second.troubles.empty())
        m_services.erase(service);
}

/// Removes the trouble of a host, but not its service.
std::optional<TroubleIndex::Trouble> TroubleIndex::take(const ResourcePath &host)
{
    if (!find(host))
        return std::nullopt;
    Trouble trouble = std::move(m_services.at(host.collection().text()).troubles.extract(host.text()).mapped());
    trouble.share.reset();
    if (trouble.tokenRefusal) {
        const QByteArray &token = trouble.tokenRefusal->token;
        m_refusedHosts[token].remove(host);
        if (m_refusedHosts[token].isEmpty())
            m_refusedHosts.remove(token);
    }
    return trouble;
}

/// Leaves the trouble out if the budget has no room.
void TroubleIndex::add(const ResourcePath &host, Trouble &&trouble)
{
    const ResourcePath path = host.collection();
    const StatusBudget::Owner owner = StatusBudget::ownerOf(path);
    Service &service = m_services[path.text()];
    if (!service.share)
        service.share = m_budget.share(owner, 500 + 2 * path.text().size());
    if (service.share)
        trouble.share = m_budget.share(owner, sizeOfTrouble(trouble));
    if (!trouble.share)
        return;
    if (trouble.tokenRefusal)
        m_refusedHosts[trouble.tokenRefusal->token].insert(host);
    service.troubles.emplace(host.text(), std::move(trouble));
}

TroubleIndex::Trouble TroubleIndex::examine(const Instance &instance, const ReportedVersions::Map &reported,
                                            const std::optional<Outage> &earlier) const
{
    Trouble trouble = factsOf(instance);
    for (const auto &[application, versions] : reported) {
        if (versions.waitCause > WaitCause::Pending)
            trouble.wait = {*versions.waitCause,
                            instance.mayRead(m_store, application) ? std::optional(application) : std::nullopt};
    }
    if (!instance.report || instance.state == InstanceState::Stopped)
        return trouble;

    trouble.action = mainActionOn(m_store, instance, reported);
    Outage &outage = trouble.outage.emplace(outageOf(instance, trouble.wait.has_value(), earlier));
    outage.hasRetried
        = (earlier && earlier->hasRetried) || (trouble.action && trouble.action->cause == InstanceAction::Retry);
    for (const auto &[application, versions] : reported) {
        if (!instance.mayRead(m_store, application))
            continue;
        if (versions.used != 0 && outage.state == InstanceState::Unhealthy)
            trouble.versions.append({application.text(), versions.used});
        const RecordPointer stored = m_store.find(application);
        if (stored && versions.used == stored->time.toMicroseconds())
            outage.change = laterSuspect(outage.change, stored, outage.since);
        else if (stored && versions.waitCause == WaitCause::Refused) // However old it is.
            outage.change = laterSuspect(outage.change, stored, stored->time.toMicroseconds());
    }
    trouble.versions.squeeze();
    return trouble;
}

RecordPointer TroubleIndex::findChangeBeforeCrashes(const Instance &instance,
                                                    const ReportedVersions::Map &reported) const
{
    const RecordPointer report = m_store.find(instance.path.part(ResourceKind::Health));
    const qint64 start = report ? startOfCrashLoop(*report) : 0;
    RecordPointer change;
    for (const auto &[application, versions] : reported) {
        const RecordPointer stored = m_store.find(application);
        if (stored && versions.used == stored->time.toMicroseconds() && instance.mayRead(m_store, application))
            change = laterSuspect(change, stored, start);
    }
    return change;
}

void TroubleIndex::noteNewHost(const Record &host)
{
    const auto service = m_services.find(host.path().collection().text());
    if (service == m_services.end())
        return;
    auto &newHosts = service->second.newHosts;
    const std::pair<qint64, size_t> added(m_store.originOf(host).registeredAt.toMicroseconds(),
                                          ::qHash(host.pathText()));
    const auto place = std::ranges::lower_bound(newHosts, added);
    if (place == newHosts.end() || *place != added)
        newHosts.insert(place, added);
    if (newHosts.size() > 2 * maxExitReports)
        newHosts.erase(newHosts.begin());
}

QSet<QByteArray> TroubleIndex::Service::findReplaced() const
{
    QHash<size_t, qint64> starts;
    for (const auto &[time, host] : newHosts)
        starts[host] = time;
    std::multimap<qint64, QByteArray> crashes;
    for (const auto &[host, trouble] : troubles) {
        if (trouble.state != InstanceState::Crashed)
            continue;
        crashes.emplace(trouble.since, host);
        if (trouble.startedAt < trouble.since) // It may have crashed before it could register.
            starts[::qHash(QByteArrayView(host))] = trouble.startedAt;
    }
    QSet<QByteArray> replaced;
    for (const qint64 start : std::multiset(starts.cbegin(), starts.cend())) {
        if (const auto later = crashes.lower_bound(start); later != crashes.begin())
            replaced.insert(crashes.extract(std::prev(later)).mapped());
    }
    return replaced;
}

const TroubleIndex::Service &TroubleIndex::of(const ResourcePath &service) const
{
    static const Service none;
    const auto found = m_services.find(service.text());
    return found == m_services.end() ? none : found->second;
}

const TroubleIndex::Trouble *TroubleIndex::find(const ResourcePath &host) const
{
    const auto &troubles = of(host.collection()).troubles;
    const auto found = troubles.find(host.text());
    return found == troubles.end() ? nullptr : &found->second;
}

std::optional<InstanceState> TroubleIndex::stateOf(const ResourcePath &host) const
{
    const Trouble *trouble = find(host);
    return trouble ? std::optional(trouble->state) : std::nullopt;
}

QSet<ResourcePath> TroubleIndex::hostsRefusedWith(const ResourcePath &token) const
{
    return m_refusedHosts.value(token.name().toByteArray());
}

} // namespace nesoi
