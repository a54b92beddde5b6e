// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/cutoffhold.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr int catchUpIntervals = 10; // The parts of a network do not all come back at the same moment.

} // namespace

CutOffHold::CutOffHold(const Settings &settings)
    : m_settings(settings)
{
}

void CutOffHold::restore(qint64 expiredUntilUs, MonotonicMs now)
{
    m_noCutUntil = now;
    m_expiredUntilAtStart = expiredUntilUs;
}

void CutOffHold::noteCutOff(const Facts &facts, MonotonicMs now)
{
    noteTick(now);
    if (!m_hold) {
        const MonotonicMs until = connectedUntil(facts.heardAt);
        m_hold = Hold{.since = now, .horizon = until, .horizonClusterUs = m_expiredUntilAtStart};
        if (now != *m_firstTick || m_expiredUntilAtStart == 0)
            m_hold->horizonClusterUs = facts.clusterTimeUs - (now - until) * 1000;
    }
    m_hold->lastCutOff = now;
    m_hold->heartbeat = facts.heartbeat;
    m_hold->hasCompared = false;
    m_hold->hasServed = m_hold->hasServed || facts.isReady || m_hold->since != *m_firstTick;
}

void CutOffHold::noteMajority(const Membership &members, bool isAlone, MonotonicMs now)
{
    noteTick(now);
    if (isHolding(now) && !hasCaughtUp(members, now))
        return;
    m_hold.reset();
    // If only other members reach the majority, no probe is answered. Then it suffices that no cut was detected.
    const qint64 doubt = isAlone ? 0 : std::min<qint64>(detectionIntervals * m_settings.intervalMs, m_settings.holdMs);
    m_noCutUntil = std::max(*m_noCutUntil, now - doubt);
}

/// Members that were cut off together with this node do not count.
void CutOffHold::noteCompared(const KnownMember &peer, quint64 heartbeatThen)
{
    if (m_hold && peer.liveSince >= m_hold->lastCutOff && heartbeatThen >= m_hold->heartbeat)
        m_hold->hasCompared = true;
}

ExpiryHorizon CutOffHold::horizon(MonotonicMs heardAt, bool isAlone, MonotonicMs now) const
{
    const auto until = [](MonotonicMs time) { return time * 1000 + 999; };
    const qint64 heard = isAlone ? ExpiryHorizon().majorityUs : until(heardAt);
    if (m_settings.holdMs == 0)
        return {.majorityUs = heard};
    if (!m_firstTick)
        return {.untilUs = 0, .isHeld = true, .majorityUs = heard};
    if (isHolding(now))
        return {.untilUs = until(m_hold->horizon), .isHeld = true, .majorityUs = heard};
    if (m_hold || isAlone)
        return {.majorityUs = heard};
    return {.untilUs = until(connectedUntil(heardAt)), .majorityUs = heard};
}

qint64 CutOffHold::heldSince(MonotonicMs now) const
{
    if (!m_firstTick)
        return m_expiredUntilAtStart;
    return isHolding(now) ? m_hold->horizonClusterUs : 0;
}

void CutOffHold::noteTick(MonotonicMs now)
{
    m_firstTick = m_firstTick.value_or(now);
    m_noCutUntil = m_noCutUntil.value_or(now);
}

/// Returns the latest time after which this node is known to have been part of a majority. Heartbeats that come
/// through other members do not show that, because they go round in a minority for some time.
MonotonicMs CutOffHold::connectedUntil(MonotonicMs heardAt) const
{
    return std::max(heardAt, *m_noCutUntil);
}

bool CutOffHold::isHolding(MonotonicMs now) const
{
    return m_hold && now - m_hold->since < m_settings.holdMs;
}

/// Returns whether this node has the heartbeats that went to the members that it sees again.
bool CutOffHold::hasCaughtUp(const Membership &members, MonotonicMs now) const
{
    if (m_hold->hasServed && now - m_hold->lastCutOff < catchUpIntervals * m_settings.intervalMs)
        return false;
    return m_hold->hasCompared || std::ranges::none_of(members.all(), [this](const auto &member) {
               return member->isLive() && member->liveSince >= m_hold->lastCutOff;
           });
}

} // namespace nesoi
