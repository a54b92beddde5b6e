// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "live/liveness.h"

#include "store/keepalive.h"

#include <algorithm>
#include <chrono>
#include <limits>
#include <set>
#include <tuple>
#include <utility>

namespace nesoi
{

namespace
{

/// Maximum time between two calls: other members may have become known, and failed deletions are repeated.
constexpr qint64 checkIntervalUs = 1'000'000;
constexpr qint64 minHorizonPollUs = 1000;
constexpr qint64 maxHorizonPollUs = 100'000;
/// A host dies by the steady clock, but the data file has the cluster's time. That is rounded, and it is corrected
/// while the host ages. So the noted time of a death can be this much before the end of the host's ttl.
constexpr qint64 notedTimeErrorUs = 100'000;
/// Readers wait while hosts expire, and clients' writes while hosts are deleted.
constexpr size_t expireAtOnce = 1000;
constexpr qint64 expirePauseUs = 1000;
constexpr size_t reapAtOnce = 1000;
constexpr qint64 reapPauseUs = 100'000;

bool concernsHost(const Change &change)
{
    return change.isVisible() && change.after->pathKind() == ResourcePath::Kind::Host;
}

/// Returns whether a change takes a host out of service, or puts it back.
bool switchesHost(const Change &change)
{
    const bool wasThere = change.before && !change.before->isTombstone();
    return change.isVisible() && change.after->pathKind() == ResourcePath::Kind::Maintenance
        && wasThere == change.after->isTombstone();
}

bool concernsLiveness(const Change &change)
{
    const ResourceKind kind = change.after->pathKind();
    return concernsHost(change) || switchesHost(change) || kind == ResourceKind::Policy || kind == ResourceKind::Health
        || kind == ResourceKind::Token;
}

/// The Store may have another copy of the same version (Change::Kind::Completed).
bool isCurrentIn(const Store &store, const Record &host)
{
    const RecordPointer current = store.find(host.path());
    return current && current->version() == host.version();
}

} // namespace

Liveness::Liveness(const Store &store, Clocks clocks, Reaper reaper, qint64 notedTime)
    : m_store(store)
    , m_clocks(std::move(clocks))
    , m_reaper(std::move(reaper))
    , m_notedTime(notedTime)
    , m_upSince(m_clocks.upSince())
{
    for (RecordQueue hosts = m_store.hostsOfServices({}).first; !hosts.isEmpty();) {
        const RecordPointer host = hosts.takeFirst();
        // The clock may be behind until other members correct it.
        const qint64 minAge = isMarkedExpired(*host) ? lifetimeOf(host->body()).ttl.value_or(0) : 0;
        m_index.put(host, std::min(renewedAt(*host), steadyNow() - minAge), steadyNow());
    }
    std::ignore = m_index.expire(steadyNow()); // They were reported before the restart.
    std::ignore = m_floors.settle({now(), steadyNow()});
}

// ---- What is known

bool Liveness::isAlive(const ResourcePath &host) const
{
    const std::lock_guard lock(m_mutex);
    return !m_index.isDead(host);
}

bool Liveness::isHeld(const ResourcePath &host) const
{
    const std::lock_guard lock(m_mutex);
    return m_index.isHeld(host);
}

std::optional<qint64> Liveness::heldSince(const ResourcePath &service) const
{
    const std::lock_guard lock(m_mutex);
    return m_floors.heldSince(service);
}

bool Liveness::isInService(const ResourcePath &host) const
{
    return isAlive(host) && !m_store.maintenanceOf(host);
}

std::vector<RecordPointer> Liveness::dead() const
{
    const std::lock_guard lock(m_mutex);
    return m_index.dead();
}

std::vector<RecordPointer> Liveness::dead(const ResourcePath &service) const
{
    const std::lock_guard lock(m_mutex);
    return m_index.dead(service.text() + '/');
}

qsizetype Liveness::deadCount() const
{
    const std::lock_guard lock(m_mutex);
    return m_index.deadCount();
}

qsizetype Liveness::watched() const
{
    const std::lock_guard lock(m_mutex);
    return m_index.size();
}

/// Under m_mutex. Returns when a host was refreshed, by the steady clock.
qint64 Liveness::renewedAt(const Record &host) const
{
    const qint64 writtenAt = host.updatedAt().toMicroseconds();
    const qint64 strict = steadyNow() - std::max<qint64>(now() - writtenAt, 0);
    if (isKeptAlive(host))
        return std::max(strict, m_startedAt);
    if (strict >= m_upSince || isMarkedExpired(host))
        return strict;
    const std::optional<qint64> ttl = lifetimeOf(host.body()).ttl;
    // At the time when the cluster went down, or this node was cut off.
    const bool wasAlive = !ttl || writtenAt + *ttl >= m_notedTime + notedTimeErrorUs;
    return wasAlive ? m_upSince : strict;
}

// ---- What the Writer tells

/// Also adds hosts that were created or came back on another node, and have expired since: the leader may have notified
/// web-hooks of the first, but not of the second.
std::optional<Commit> Liveness::update(const Commit &commit)
{
    if (std::ranges::none_of(commit.changes, concernsLiveness))
        return std::nullopt;
    Commit extended = commit;
    std::unique_lock lock(m_mutex);
    for (const Change &change : commit.changes) {
        if (!concernsHost(change))
            continue;
        const bool wasDead = m_index.isDead(change.after->path());
        const bool isMarked = isMarkedExpired(*change.after);
        if (m_index.put(change.after, renewedAt(*change.after), steadyNow()))
            extended.revived.push_back(change.after);
        else if (wasDead ? !(isMarked && isRefresh(change)) : isMarked)
            extended.expired.push_back(change.after);
    }
    std::erase_if(extended.expired, [this](const RecordPointer &host) {
        return !m_index.isDead(host->path()) || !isCurrentIn(m_store, *host);
    });
    for (const Change &change : commit.changes) {
        const RecordPointer host
            = switchesHost(change) ? m_store.find(change.after->path().collection()) : RecordPointer();
        if (host && !m_index.isDead(host->path()))
            extended.switched.push_back(host);
    }
    applyFloors(extended);
    const std::optional<qint64> next = m_index.next(steadyNow());
    const bool isSooner = next && *next < m_nextCheck;
    lock.unlock();
    if (isSooner)
        m_wake();
    storeDeaths(extended.expired);
    return extended;
}

void Liveness::complete(const RecordPointer &host)
{
    std::unique_lock lock(m_mutex);
    const bool wasAlive = !m_index.isDead(host->path());
    m_index.correct(host, renewedAt(*host));
    lock.unlock();
    if (wasAlive)
        m_wake();
}

void Liveness::noteHold(const Record &hold)
{
    std::unique_lock lock(m_mutex);
    m_floors.note(hold);
    lock.unlock();
    m_wake();
}

/// Under m_mutex. Fills Commit::relisted.
void Liveness::applyFloors(Commit &commit)
{
    for (const Change &change : commit.changes) {
        if (!isRefresh(change))
            m_floors.note(*change.after);
    }
    for (const auto *hosts : {&commit.revived, &commit.expired}) {
        for (const RecordPointer &host : *hosts)
            m_floors.note(*host);
    }
    commit.relisted = m_floors.settle({now(), steadyNow()});
    if (commit.relisted.empty())
        return;
    const std::set<RecordPointer> expired(commit.expired.begin(), commit.expired.end());
    std::erase_if(commit.relisted, [&](const RecordPointer &host) { return expired.contains(host); });
}

/// Ensures that these hosts are still dead after a restart.
void Liveness::storeDeaths(const std::vector<RecordPointer> &hosts) const
{
    if (hosts.empty())
        return;
    const qint64 startedAt = now() - (steadyNow() - m_startedAt);
    std::vector<RecordPointer> marked;
    for (const RecordPointer &host : hosts) {
        if (isKeptAlive(*host))
            marked.push_back(markExpired(*host, startedAt));
    }
    m_reaper.noteTime();
    if (!marked.empty())
        m_reaper.store(std::move(marked));
}

// ---- Looking

void Liveness::missedRefreshes()
{
    const std::lock_guard lock(m_mutex);
    m_recoversAt = steadyNow() + recoveryUs;
}

bool Liveness::isRecovering()
{
    if (!m_reaper.isHealthy())
        missedRefreshes();
    const std::lock_guard lock(m_mutex);
    return steadyNow() < m_recoversAt;
}

std::optional<std::chrono::microseconds> Liveness::timeToNext()
{
    std::unique_lock lock(m_mutex);
    if (m_index.size() == 0 && !m_floors.isBusy()) {
        m_nextCheck = std::numeric_limits<qint64>::max();
        return std::nullopt;
    }
    const qint64 now = steadyNow();
    qint64 next = m_index.next(std::min(now, m_horizon.untilUs)).value_or(now + checkIntervalUs);
    const bool waitsForHorizon = next <= now && next > m_horizon.untilUs;
    if (waitsForHorizon)
        next = now + std::clamp((now - next) / 2, minHorizonPollUs, maxHorizonPollUs);
    if (m_horizon.isHeld)
        next = std::min(next, now + maxHorizonPollUs);
    if (m_hasMoreToReap)
        next = std::min(next, now + reapPauseUs);
    if (m_hasMoreToExpire)
        next = now + expirePauseUs;
    m_nextCheck = std::clamp(next, std::min(m_recoversAt, now + checkIntervalUs), now + checkIntervalUs);
    const std::chrono::microseconds time(std::max<qint64>(m_nextCheck - now, 0));
    const bool advances = waitsForHorizon && !m_horizon.isHeld && now >= m_recoversAt;
    lock.unlock();
    if (advances)
        m_clocks.advanceHorizon();
    return time;
}

Commit Liveness::expire()
{
    std::unique_lock lock(m_mutex);
    m_horizon = m_clocks.horizon();
    if (!m_horizon.isHeld) // Members that are cut off, too, have missed the same heartbeats.
        correctUpSince();
    const qint64 until = std::min(steadyNow(), m_horizon.untilUs);
    Commit commit{.expired = m_index.expire(until, expireAtOnce, std::bind_front(&Floors::endOfPause, &m_floors))};
    m_hasMoreToExpire = commit.expired.size() >= expireAtOnce;
    // If a host was just written or dropped, its commit follows.
    std::erase_if(commit.expired, [this](const RecordPointer &record) {
        const bool isCurrent = isCurrentIn(m_store, *record);
        if (!isCurrent)
            m_index.remove(record->path());
        return !isCurrent;
    });
    applyFloors(commit);
    m_floors.pauseAfter(commit.expired, until);
    lock.unlock();
    storeDeaths(commit.expired);
    return commit;
}

/// Under m_mutex. If another member was up before this node, hosts could refresh themselves there.
void Liveness::correctUpSince()
{
    const qint64 upSince = m_clocks.upSince();
    if (upSince >= m_upSince)
        return;
    m_upSince = upSince;
    m_index.correct([this](const Record &host) { return renewedAt(host); });
}

void Liveness::reap()
{
    std::vector<RecordPointer> due;
    std::vector<WriteRequest> holds;
    {
        const std::lock_guard lock(m_mutex);
        m_hasMoreToReap = false;
        if (m_horizon.isHeld || m_hasMoreToExpire)
            return;
        due = m_index.toBeReaped(std::min({steadyNow(), m_horizon.untilUs, m_horizon.reapUntilUs}), reapAtOnce);
        holds = m_floors.dueWrites({now(), steadyNow()});
        m_hasMoreToReap = due.size() == reapAtOnce;
        std::erase_if(due, [this](const RecordPointer &record) {
            const ResourcePath path = record->path();
            const bool isGone = !m_store.find(path);
            if (isGone)
                m_index.remove(path);
            return isGone;
        });
    }
    if ((due.empty() && holds.empty()) || !m_reaper.isLeader())
        return;
    for (WriteRequest &hold : holds)
        m_reaper.write(std::move(hold));
    for (const RecordPointer &record : due) { // Not under a lock, because the thread that writes may wait for it.
        WriteRequest request{.operation = WriteRequest::Operation::Reap, .document = {record->path(), QByteArray()}};
        request.precondition.ifMatch = EntityTagList::parse(entityTag(*record));
        m_reaper.write(std::move(request));
    }
}

} // namespace nesoi
