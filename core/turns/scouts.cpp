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
    if (!instance.report || hasExited(instance.state))
        return;
    ++m_instances;
    if (!isWithheld(versions, stored) || (versions.refuses(stored) && member.doubt == DoubtState::Comparing)) {
        if (member.isInterrupted) // A canary whose start hangs says nothing about an outage of the others.
            return;
        auto &[last, second] = m_scoutsFailSince;
        second = std::max(second, std::min(last, instance.since));
        last = std::max(last, instance.since);
    } else if (instance.state == InstanceState::Unhealthy) {
        m_failingSince = std::min(m_failingSince, instance.since);
        (member.isMaster ? m_failingMasters : m_failing).push_back(member.host());
    }
}

DoubtAdvice Scouts::adviceFor(const QueueMember &member, const ReportedVersions &versions, const Record &stored,
                              qint64 now) const
{
    const Instance &instance = member.instance;
    const bool hasEarlier = isWithheld(versions, stored);
    if (m_instances <= 1)
        return DoubtAdvice::Alone;
    if (!instance.report)
        return DoubtAdvice::Unheard;
    if ((hasEarlier ? m_storedWorkedAt : m_earlierWorkedAt) > instance.since)
        return DoubtAdvice::Follow;
    const qint64 scoutFailsSince = m_scoutsFailSince.at(now < instance.since + timeWithOneScout ? 0 : 1);
    if (!hasEarlier || instance.state != InstanceState::Unhealthy || isSameOutage(instance.since, scoutFailsSince))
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
