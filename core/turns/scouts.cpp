// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "turns/scouts.h"

#include "turns/doubts.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// The machine of a scout may be broken. So a longer outage gets a second one.
constexpr qint64 timeWithOneScout = 300'000'000;
/// An instance may not be able to try the version. So the next one is asked after this time.
constexpr qint64 timeAsNominee = 15'000'000;

bool isWithheld(const ReportedVersions &versions, const Record &stored)
{
    return versions.refuses(stored) || versions.lateState.value_or(LateState::Trying) != LateState::Trying;
}

bool keepsExiting(const Instance &instance)
{
    return instance.state == InstanceState::Crashed || instance.crashLoopEnd;
}

} // namespace

void Scouts::count(const QueueMember &member, const ReportedVersions &versions, const Record &stored)
{
    const Instance &instance = member.instance;
    if (instance.isAlive()) {
        ++m_instances;
        qint64 &workedAt = versions.used >= stored.time.toMicroseconds() ? m_storedWorkedAt : m_earlierWorkedAt;
        workedAt = std::max(workedAt, member.servedAt);
        return;
    }
    if (!instance.report || instance.state == InstanceState::Stopped)
        return;
    ++m_instances;
    const bool isComparing = versions.refuses(stored) && member.doubt == DoubtState::Comparing;
    if (instance.state != InstanceState::Crashed && (!isWithheld(versions, stored) || isComparing)) {
        if (member.isInterrupted) // A canary whose start hangs says nothing about an outage of the others.
            return;
        auto &[last, second] = m_scoutsFailSince;
        second = std::max(second, std::min(last, instance.since));
        last = std::max(last, instance.since);
    } else if (instance.state == InstanceState::Unhealthy || keepsExiting(instance)) {
        m_failingSince = std::min(m_failingSince, instance.since);
        (member.isMaster ? m_failingMasters : m_failing).push_back(member.host());
    }
}

DoubtAdvice Scouts::adviceFor(const QueueMember &member, const ReportedVersions &versions, const Record &stored,
                              qint64 now) const
{
    const Instance &instance = member.instance;
    const bool hasEarlier = isWithheld(versions, stored) || instance.state == InstanceState::Crashed;
    if (m_instances <= 1)
        return DoubtAdvice::Alone;
    if (!instance.report)
        return DoubtAdvice::Unheard;
    if (instance.state == InstanceState::Stopped) // Only the instance knows whether a liveness probe has done that.
        return DoubtAdvice::Compare;
    const qint64 failsSince = keepsExiting(instance) && member.servedAt != 0 ? member.servedAt : instance.since;
    if ((hasEarlier ? m_storedWorkedAt : m_earlierWorkedAt) > failsSince)
        return DoubtAdvice::Follow;
    const qint64 scoutFailsSince = m_scoutsFailSince.at(now < failsSince + timeWithOneScout ? 0 : 1);
    const bool isFailing = instance.state == InstanceState::Unhealthy || keepsExiting(instance);
    if (!hasEarlier || !isFailing || isSameOutage(failsSince, scoutFailsSince))
        return DoubtAdvice::Keep;
    return nominee(now) == member.host() ? DoubtAdvice::Compare : DoubtAdvice::Keep;
}

const QByteArray &Scouts::nominee(qint64 now) const
{
    static const QByteArray none;
    const std::vector<QByteArray> &hosts = m_failing.empty() ? m_failingMasters : m_failing;
    return hosts.empty() ? none : hosts.at(size_t(std::abs(now - m_failingSince) / timeAsNominee) % hosts.size());
}

} // namespace nesoi
