// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "live/changefeed.h"

#include <utility>

namespace nesoi
{

ChangeFeed::ChangeFeed(Liveness &liveness, std::vector<CommitListener *> listeners)
    : m_liveness(liveness)
    , m_listeners(std::move(listeners))
{
}

void ChangeFeed::committed(const Commit &commit)
{
    const std::lock_guard lock(m_mutex);
    const std::optional<Commit> extended = m_liveness.update(commit);
    publish(extended ? *extended : commit);
}

std::optional<std::chrono::microseconds> ChangeFeed::processExpirations()
{
    if (!m_liveness.isRecovering()) {
        std::unique_lock lock(m_mutex);
        if (const Commit deaths{.expired = m_liveness.expire()}; !deaths.expired.empty())
            publish(deaths);
        lock.unlock(); // Deletions come back as commits.
        m_liveness.reap();
    }
    return m_liveness.timeToNext();
}

void ChangeFeed::publish(const Commit &commit)
{
    for (CommitListener *listener : m_listeners)
        listener->committed(commit);
}

} // namespace nesoi
