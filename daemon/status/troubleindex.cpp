// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/troubleindex.h"

#include "common/api/instances/instancestate.h"
#include "instances/crashloop.h"
#include "resource/statusrecords.h"
#include "resource/token.h"
#include "rollout/records/recordmembers.h"
#include "status/suspects.h"

namespace nesoi
{

namespace
{

QByteArray tokenOfInstance(const Instance &instance)
{
    return tokenNameOf(instance.host->client()).toByteArray();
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

TroubleIndex::TroubleIndex(const Store &store)
    : m_store(store)
{
}

void TroubleIndex::put(const ResourcePath &host, const std::optional<Instance> &instance,
                       const ReportedVersions::Map &reported)
{
    auto &troubles = m_services[host.collection()].troubles;
    const auto before = troubles.extract(host.text());
    if (before && before.mapped().instance.tokenRefusal) {
        const QByteArray token = tokenOfInstance(before.mapped().instance);
        m_refusedHosts[token].remove(host);
        if (m_refusedHosts[token].isEmpty())
            m_refusedHosts.remove(token);
    }
    if (instance) {
        Trouble trouble = examine(*instance, reported, before ? before.mapped().outage : std::nullopt);
        if (instance->crashLoopEnd) {
            const bool continues = before && before.mapped().instance.crashLoopEnd >= instance->since;
            trouble.changeBeforeCrashes
                = continues ? before.mapped().changeBeforeCrashes : findChangeBeforeCrashes(*instance, reported);
        }
        if (instance->report || instance->tokenRefusal || trouble.wait || !trouble.conditions.empty())
            troubles.emplace(host.text(), std::move(trouble));
        if (instance->tokenRefusal)
            m_refusedHosts[tokenOfInstance(*instance)].insert(host);
    }
    if (troubles.empty())
        m_services.remove(host.collection());
}

TroubleIndex::Trouble TroubleIndex::examine(const Instance &instance, const ReportedVersions::Map &reported,
                                            const std::optional<Outage> &earlier) const
{
    Trouble trouble{instance, instance.conditions()};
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
        if (versions.used != 0)
            trouble.versions.insert(application.text(), QString::fromLatin1(momentText(versions.used)));
        const RecordPointer stored = m_store.find(application);
        if (stored && versions.used == stored->time.toMicroseconds())
            outage.change = laterSuspect(outage.change, stored, outage.since);
        else if (stored && versions.waitCause == WaitCause::Refused) // However old it is.
            outage.change = laterSuspect(outage.change, stored, stored->time.toMicroseconds());
    }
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
    const auto service = m_services.find(host.path().collection());
    if (service == m_services.end())
        return;
    service->newHosts[m_store.originOf(host).registeredAt.toMicroseconds()] = host.path().text();
    if (service->newHosts.size() > 2 * maxExitReports)
        service->newHosts.erase(service->newHosts.begin());
}

QSet<QByteArray> TroubleIndex::Service::findReplaced() const
{
    QHash<QByteArray, qint64> starts;
    for (const auto &[time, host] : newHosts)
        starts[host] = time;
    std::multimap<qint64, QByteArray> crashes;
    for (const auto &[host, trouble] : troubles) {
        const Instance &instance = trouble.instance;
        if (instance.state != InstanceState::Crashed)
            continue;
        crashes.emplace(instance.since, host);
        // It may have crashed before it could register.
        if (const qint64 start = timeBefore(instance.since, instance.report->body(), "uptime_ms");
            start < instance.since)
            starts[host] = start;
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
    const auto found = m_services.find(service);
    return found == m_services.end() ? none : *found;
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
    return trouble ? std::optional(trouble->instance.state) : std::nullopt;
}

QSet<ResourcePath> TroubleIndex::hostsRefusedWith(const ResourcePath &token) const
{
    return m_refusedHosts.value(token.name().toByteArray());
}

} // namespace nesoi
