// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "turns/queuemember.h"

#include "common/api/instances/hostattributes.h"
#include "common/files/formats/format.h"
#include "instances/watchedhost.h"
#include "resource/statusrecords.h"
#include "rollout/records/recordmembers.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// A deploy stops the next instance soon after this one is back, and a turn must not get in between.
constexpr qint64 deployPause = 10'000'000;

void readAttributes(const Store &store, SharedVersions &shared, QueueMember &member)
{
    const Record &record = member.instance.attributes();
    member.changedAt = record.changedAt;
    member.versions = shared.share(ReportedVersions::parse(record, [&](const ResourcePath &application) {
        if (!member.instance.mayRead(store, application))
            return false;
        const bool exists = store.holds(application);
        if (!exists)
            member.changedAt = {}; // The application may yet arrive.
        return exists;
    }));
    member.labels.clear();
    for (const std::string &label : labelsOfInstance(record)) {
        if (!label.contains(' '))
            member.labels.append(member.labels.empty() ? "" : " ").append(label);
    }
    member.labels.shrink_to_fit();
    member.doubt
        = parseEnumName<DoubtState>(doubtStateNames, asStd(plainStringIn(record.body(), host_attribute::doubt)));
    member.awaitsHostsSince = parseMoment(plainStringIn(record.body(), host_attribute::hostsTurn).toByteArray());
    member.lacksSecret
        = std::ranges::any_of(entriesOf(record, host_attribute::refused), [](const ConfigValue &refusal) {
              return RefusedVersion::parse(refusal).cause == HostCause::Secret;
          });
    member.isInterrupted = isInterruptedInstance(record.body());
}

} // namespace

SharedVersions::Pointer SharedVersions::share(ReportedVersions::Map versions)
{
    return *m_all.insert(std::make_shared<const ReportedVersions::Map>(std::move(versions))).first;
}

void SharedVersions::forgetUnused()
{
    std::erase_if(m_all, [](const Pointer &versions) { return versions.use_count() == 1; });
}

void QueueMember::read(const Store &store, const Instance &latest, SharedVersions &shared, qint64 now)
{
    instance = latest;
    seenAt = now;
    startTimeout = instance.startTimeout();
    if (instance.host)
        isMaster = nesoi::isMaster(instance.host->body());
    const RecordPointer last = instance.host ? instance.host : store.findIncludingTombstone(instance.path);
    servedAt = last ? last->updatedAt().toMicroseconds() : 0;
    if (instance.state == InstanceState::Unhealthy) // Its host may have been deleted long after it has expired.
        servedAt = std::min(servedAt, instance.since);
    if (const RecordPointer maintenance = store.maintenanceOf(instance.path)) // A deploy may begin with that.
        leftAt = std::min(servedAt, maintenance->changedAt.toMicroseconds());
    else
        leftAt = servedAt;
    if (!versions || changedAt != instance.attributes().changedAt)
        readAttributes(store, shared, *this);
    if (hasExited(instance.state) || (!instance.isAlive() && !instance.report))
        doubt.reset();
    instance.host.reset();
    instance.rival.reset();
}

std::string QueueMember::siteAmong(const WaveLabels &sites) const
{
    return sites.entries.empty() ? std::string() : sites.siteOf(QByteArray::fromStdString(labels).split(' ')).label;
}

void QueueMember::decideUse(bool isTrying, bool refuses, qint64 longestStart, qint64 now)
{
    using enum BudgetUse;
    const bool hasJustLeft = now < leftAt + longestStart;
    if (instance.isAlive() && (isTrying || !instance.isOutOfService || !hasJustLeft)) {
        const bool isSettling = now < downAt + (lastDownFor == Turn ? TurnBudget::settleTime : deployPause);
        use = isTrying ? Turn : isSettling ? lastDownFor : None;
        return;
    }
    // An instance that was removed for good must not block the others for the time of a slow start.
    const bool isGone
        = (hasExited(instance.state) || !instance.report) && now > instance.since + Rollout::defaultTimeout;
    const bool isInTurn = !instance.isAlive() && (isInterrupted || (mayHaveTurn && (isTrying || refuses)));
    if (isInTurn && !hasExited(instance.state) && !isDownTooLong(now))
        use = Turn;
    else if (hasJustLeft && !isGone && !instance.crashLoopEnd)
        use = Absence;
    else
        use = None;
    lastDownFor = use;
    downAt = now;
}

bool QueueMember::isDownTooLong(qint64 now) const
{
    return !instance.isAlive() && std::abs(now - instance.since) > maxInterruptionOf(startTimeout);
}

bool QueueMember::isBetweenRuns() const
{
    return use == BudgetUse::Absence && instance.state == InstanceState::Stopped;
}

bool QueueMember::isComing(qint64 longestStart, qint64 now) const
{
    const bool isStarting = instance.state == InstanceState::Starting || instance.state == InstanceState::Unhealthy;
    return use == BudgetUse::None && !instance.isAlive() && !instance.isOutOfService
        && (instance.crashLoopEnd || (isStarting && now < instance.since + longestStart));
}

} // namespace nesoi
