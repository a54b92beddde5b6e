// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/hostfollower.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

HostFollower::HostFollower(const ServiceIndex &index, QByteArray service, ServiceIndex::Stamp since)
    : m_index(index)
    , m_service(std::move(service))
    , m_stamp(since)
{
}

bool HostFollower::advance(qsizetype &budget, const Receiver &receiver)
{
    constexpr qsizetype bytesPerStep = 64;
    for (bool hasFetched = false;; budget -= bytesPerStep) {
        const bool isIdle = m_pending.empty() && !m_reportsAll;
        if (isIdle && hasFetched) {
            m_pending.shrink_to_fit();
            return true;
        }
        if (isIdle) {
            fetchChanges(receiver);
            hasFetched = true;
        } else if (budget <= 0) {
            return false;
        } else if (m_pending.empty()) {
            fetchPage(receiver);
        } else {
            const ServiceIndex::Host &host = m_pending.back();
            if (m_reportsAll)
                receiver.removeBetween(std::exchange(m_lastName, host.name), host.name);
            budget -= receiver.update(host);
            m_pending.pop_back();
        }
    }
}

void HostFollower::fetchChanges(const Receiver &receiver)
{
    constexpr qsizetype maxChanges = 4096;
    if (m_index.stampOf(m_service) == m_stamp)
        return;
    ServiceIndex::HostChanges changes = m_index.changesSince(m_service, m_stamp, maxChanges);
    m_stamp = changes.summary.stamp;
    m_pending = std::move(changes.hosts);
    // With the stamp 0, the receiver must have no host. It would not hear of the deletion of one that is newer.
    m_reportsAll = changes.isWhole && m_stamp != 0;
    if (m_stamp == 0)
        receiver.removeBetween({}, {});
}

void HostFollower::fetchPage(const Receiver &receiver)
{
    constexpr qsizetype pageSize = 128;
    m_pending = m_index.hostsAfter(m_service, m_lastName, pageSize);
    std::ranges::reverse(m_pending);
    m_reportsAll = !m_pending.empty();
    if (!m_reportsAll)
        receiver.removeBetween(std::exchange(m_lastName, {}), {});
}

} // namespace nesoi
