// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/fetchhealth.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr MonotonicMs minFetchPatienceMs = 8000; // Two timeouts in a row are further apart.
constexpr MonotonicMs fetchPatienceIntervals = 16;
constexpr int enoughFailedPeers = 5; // Trying all members of a large cluster would take minutes.

} // namespace

FetchHealth::FetchHealth(int intervalMs)
    : m_patienceMs(std::max(minFetchPatienceMs, fetchPatienceIntervals * intervalMs))
{
}

void FetchHealth::noteFailure(NodeId peer, MonotonicMs now)
{
    m_failedAt[peer] = now;
    m_failures = Failures{.first = m_failures ? m_failures->first : now, .last = now};
}

void FetchHealth::noteFinished(NodeId peer, bool isComplete)
{
    m_failedAt.erase(peer);
    if (isComplete) {
        m_failures.reset();
        m_isBehind = false;
    }
}

void FetchHealth::update(const Membership &members, const Facts &facts, MonotonicMs now)
{
    std::erase_if(m_failedAt, [&members](const auto &failed) { return members.find(failed.first) == nullptr; });
    if (!m_failures && !m_isBehind)
        return;
    int ready = 0;
    int failed = 0;
    bool hasBetterPeer = false;
    for (const NodeId peer : members.peers()) {
        const KnownMember &member = *members.find(peer);
        if (!member.canLead())
            continue;
        ++ready;
        if (m_failures && failedAt(peer) >= m_failures->first)
            ++failed;
        hasBetterPeer = hasBetterPeer || peer == facts.leader || member.comparedAt > now - m_patienceMs / 2;
    }
    if (facts.isCutOff || ready == 0) {
        m_failures.reset();
        m_isBehind = false;
    } else if (!m_isBehind && m_failures && hasBetterPeer && failed >= std::min(ready, enoughFailedPeers)) {
        m_isBehind = facts.hasWaited || m_failures->last - m_failures->first >= m_patienceMs;
    }
}

std::optional<MonotonicMs> FetchHealth::failedAt(NodeId peer) const
{
    const auto failed = m_failedAt.find(peer);
    return failed == m_failedAt.end() ? std::nullopt : std::optional(failed->second);
}

} // namespace nesoi
