// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "keepalivechecker.h"

#include "simulatednode.h"
#include "store/keepalive.h"
#include "store/version.h"

#include <algorithm>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime timeToStore = second;

bool haveSameText(const Record &one, const Record &other)
{
    return textHashOf(one.path(), one.body()) == textHashOf(other.path(), other.body());
}

} // namespace

KeepAliveChecker::KeepAliveChecker(const Timeline &timeline, WriteChecker &writeChecker)
    : m_timeline(timeline)
    , m_writeChecker(writeChecker)
{
}

void KeepAliveChecker::accepted(const Record &keepAlive, const RecordPointer &put)
{
    m_puts[fingerprintOf(keepAlive).low] = put;
}

void KeepAliveChecker::committed(const SimulatedNode &node, const Commit &commit)
{
    for (const Change &change : commit.changes) {
        checkChange(node, change);
        // The tombstone replaces the record of the expiry. WriteChecker decides what may return when it is dropped.
        if (change.kind == Change::Kind::Deleted)
            m_deaths[node.number()].erase(change.after->path());
    }
    // If a keep-alive overtakes the record of an expiry, that is not stored.
    for (const RecordPointer &host : commit.revived) {
        auto &deaths = m_deaths[node.number()];
        if (const auto death = deaths.find(host->path());
            death != deaths.end() && !death->second.isStored && death->second.life == node.life())
            deaths.erase(death);
    }
    for (const RecordPointer &host : commit.expired) {
        if (isKeptAlive(*host) && node.level() != oldLevel)
            m_deaths[node.number()][host->path()] = {.host = host, .at = m_timeline.now(), .life = node.life()};
    }
}

VirtualTime KeepAliveChecker::lastDeathAt() const
{
    VirtualTime last = 0;
    for (const auto &[node, deaths] : m_deaths) {
        for (const auto &[path, death] : deaths)
            last = std::max(last, death.at);
    }
    return last;
}

void KeepAliveChecker::checkChange(const SimulatedNode &node, const Change &change)
{
    const auto found = m_puts.find(fingerprintOf(*change.after).low);
    if (found == m_puts.end())
        return;
    const Record &put = *found->second;
    const QByteArray what = node.name() + ": the keep-alive of " + WriteChecker::toText(put);
    if (!haveSameText(*change.after, put))
        m_writeChecker.violated(what + " has another text");
    if (change.before && supersedes(*change.before, put) && !haveSameText(*change.before, put))
        m_writeChecker.violated(what + " undoes " + WriteChecker::toText(*change.before));
}

void KeepAliveChecker::check(const SimulatedNode &node)
{
    const Liveness &liveness = node.live().liveness();
    if (m_steadyHost && !liveness.isAlive(*m_steadyHost)) {
        const RecordPointer host = node.store().find(*m_steadyHost);
        if (host && host->isRefresh())
            m_writeChecker.violated(node.name() + " considers " + WriteChecker::toText(*host) + " dead, which lives");
    }
    for (auto &[path, death] : m_deaths[node.number()]) {
        if (death.life == node.life()) {
            death.isStored |= node.fastSince() <= death.at && m_timeline.now() > death.at + timeToStore;
            continue;
        }
        const RecordPointer host = node.store().find(path);
        const bool hasNoLaterHeartbeat = host && host->version() <= death.host->version();
        if (death.isStored && node.fileReplacedAt() < death.at && hasNoLaterHeartbeat && liveness.isAlive(path)
            && node.live().heardAt(path) == node.startedAt())
            m_writeChecker.violated(node.name() + " revives " + WriteChecker::toText(*host) + " by a restart");
    }
}

} // namespace nesoi::simulation
