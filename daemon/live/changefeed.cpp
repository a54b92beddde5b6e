// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "live/changefeed.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

/// A completed web-hook has a new Record::sequence, which the Notifier must know.
bool isPassedOn(const Change &change)
{
    return change.isVisible() || (change.kind == Change::Kind::Completed && isHookKind(change.after->pathKind()));
}

} // namespace

ChangeFeed::ChangeFeed(Liveness &liveness, std::vector<CommitListener *> listeners)
    : m_liveness(liveness)
    , m_listeners(std::move(listeners))
{
}

void ChangeFeed::committed(const Commit &commit)
{
    if (std::ranges::all_of(commit.changes, isPassedOn))
        return passOn(commit);
    for (const Change &change : commit.changes) {
        if (change.after->pathKind() == ResourceKind::Hold)
            m_liveness.noteHold(*change.after);
    }
    Commit rest = commit;
    std::erase_if(rest.changes, [](const Change &change) { return !isPassedOn(change); });
    if (!rest.changes.empty())
        passOn(rest);
    for (const Change &change : commit.changes) { // The version that one completes may be in the same commit.
        if (change.kind == Change::Kind::Completed && change.after->pathKind() == ResourcePath::Kind::Host)
            m_liveness.complete(change.after);
    }
}

void ChangeFeed::passOn(const Commit &commit)
{
    const std::lock_guard lock(m_mutex);
    const std::optional<Commit> extended = m_liveness.update(commit);
    publish(extended ? *extended : commit);
}

std::optional<std::chrono::microseconds> ChangeFeed::processExpirations()
{
    if (!m_liveness.isRecovering()) {
        std::unique_lock lock(m_mutex);
        if (const Commit deaths = m_liveness.expire(); !deaths.expired.empty() || !deaths.relisted.empty())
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
