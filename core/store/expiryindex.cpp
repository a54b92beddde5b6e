// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/expiryindex.h"

#include "resource/canonicaljson.h"
#include "store/keepalive.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// Longer than any real lifetime, and short enough that a time plus two of these does not overflow.
constexpr double longest = 1e18;

std::optional<qint64> microseconds(QByteArrayView hostText, QByteArrayView key)
{
    const QByteArrayView text = topLevelMember(hostText, key);
    bool isNumber = false;
    const double seconds = text.isNull() ? 0 : text.toDouble(&isNumber);
    if (!isNumber || !(seconds > 0))
        return std::nullopt;
    return qint64(std::clamp(seconds * 1e6, 1.0, longest));
}

} // namespace

Lifetime lifetimeOf(QByteArrayView hostText)
{
    Lifetime life{.ttl = microseconds(hostText, "ttl"), .reap = std::nullopt};
    if (life.ttl)
        life.reap = microseconds(hostText, "reap");
    return life;
}

qint64 endOfTtl(const Record &host)
{
    return host.updatedAt().toMicroseconds() + lifetimeOf(host.body()).ttl.value_or(0);
}

bool ExpiryIndex::put(const RecordPointer &host, qint64 renewedAt, qint64 now)
{
    const ResourcePath path = host->path();
    auto known = m_hosts.find(path.text());
    const bool wasDead = known != m_hosts.end() && known->isDead;
    const bool isSameText = known != m_hosts.end() && repeatSameRefresh(*host, *known->record);
    const Lifetime life = isSameText ? Lifetime{known->ttl, known->reap} : lifetimeOf(host->body());
    if (!life.ttl) {
        remove(path);
        return wasDead && !host->isTombstone();
    }
    Host next{.record = host, .ttl = *life.ttl, .reap = life.reap, .renewedAt = renewedAt};
    next.wasSeenAlive = next.diesAt() > now;
    if (known == m_hosts.end()) {
        next.isDead = !next.wasSeenAlive && isMarkedExpired(*host);
    } else if (wasDead && (!next.wasSeenAlive || isMarkedExpired(*host))) {
        next.isDead = true;
        next.lateAt = known->lateAt;
        next.isHeld = known->isHeld;
    }
    if (known != m_hosts.end())
        unschedule(path.text(), *known);
    else
        known = m_hosts.insert(path.text(), {});
    *known = next;
    schedule(known.key(), next); // Both share the text.
    return wasDead && !next.isDead;
}

void ExpiryIndex::remove(const ResourcePath &host)
{
    const auto known = m_hosts.find(host.text());
    if (known == m_hosts.end())
        return;
    unschedule(host.text(), *known);
    m_hosts.erase(known);
}

std::vector<RecordPointer> ExpiryIndex::expire(qint64 now, size_t max, const NotBefore &notBefore)
{
    std::vector<RecordPointer> died;
    while (!m_deaths.empty() && m_deaths.begin()->first <= now) {
        const auto host = m_hosts.find(m_deaths.begin()->second);
        const bool hasWaited = host->lateAt != never;
        if ((hasWaited ? died.size() / 5 : died.size()) >= max)
            break;
        unschedule(host.key(), *host);
        host->lateAt = notBefore && !hasWaited ? notBefore(*host->record) : never;
        if (host->lateAt <= now) {
            host->isDead = true;
            host->lateAt = host->wasSeenAlive ? now : never;
            died.push_back(host->record);
        }
        schedule(host.key(), *host);
    }
    return died;
}

RecordPointer ExpiryIndex::setHeld(const ResourcePath &host, bool isHeld)
{
    const auto known = m_hosts.find(host.text());
    if (known == m_hosts.end() || !known->isDead || known->isHeld == isHeld)
        return {};
    unschedule(known.key(), *known);
    known->isHeld = isHeld;
    schedule(known.key(), *known);
    return known->record;
}

std::vector<RecordPointer> ExpiryIndex::toBeReaped(qint64 now, size_t max) const
{
    std::vector<RecordPointer> records;
    for (const auto &[at, text] : m_reaps) {
        if (at > now || records.size() == max)
            break;
        records.push_back(m_hosts.constFind(text)->record);
    }
    return records;
}

std::optional<qint64> ExpiryIndex::next(qint64 now) const
{
    std::optional<qint64> next;
    if (!m_deaths.empty())
        next = m_deaths.begin()->first;
    if (const auto reap = m_reaps.lower_bound({now + 1, QByteArray()}); reap != m_reaps.end())
        next = next ? std::min(*next, reap->first) : reap->first;
    return next;
}

void ExpiryIndex::correct(const RenewedAt &renewedAt)
{
    for (auto host = m_hosts.begin(); host != m_hosts.end(); ++host)
        advance(host.key(), *host, renewedAt(*host->record));
}

void ExpiryIndex::correct(const RecordPointer &host, qint64 renewedAt)
{
    const auto known = m_hosts.find(host->pathText().toByteArray());
    if (known == m_hosts.end() || known->record->version() != host->version())
        return;
    known->record = host;
    advance(known.key(), *known, renewedAt);
}

bool ExpiryIndex::isDead(const ResourcePath &host) const
{
    const auto known = m_hosts.constFind(host.text());
    return known != m_hosts.constEnd() && known->isDead;
}

bool ExpiryIndex::isHeld(const ResourcePath &host) const
{
    const auto known = m_hosts.constFind(host.text());
    return known != m_hosts.constEnd() && known->isHeld;
}

std::optional<qint64> ExpiryIndex::diedAt(const ResourcePath &host) const
{
    const auto known = m_hosts.constFind(host.text());
    return known != m_hosts.constEnd() && known->isDead ? std::optional(known->endsAt()) : std::nullopt;
}

std::vector<RecordPointer> ExpiryIndex::dead(const QByteArray &prefix) const
{
    std::vector<RecordPointer> records;
    for (auto path = m_dead.lower_bound(prefix); path != m_dead.end() && path->startsWith(prefix); ++path)
        records.push_back(m_hosts.constFind(*path)->record);
    return records;
}

/// Makes a host's renewal earlier, but never later.
void ExpiryIndex::advance(const QByteArray &path, Host &host, qint64 renewedAt)
{
    if (renewedAt >= host.renewedAt)
        return;
    unschedule(path, host);
    host.wasSeenAlive = host.wasSeenAlive && renewedAt + host.ttl > host.renewedAt;
    host.renewedAt = renewedAt;
    schedule(path, host);
}

void ExpiryIndex::schedule(const QByteArray &path, const Host &host)
{
    if (host.isDead)
        m_dead.insert(path);
    else
        m_deaths.emplace(host.endsAt(), path);
    if (host.isDead && host.reap && !host.isHeld)
        m_reaps.emplace(host.diesAt() + *host.reap, path);
}

void ExpiryIndex::unschedule(const QByteArray &path, const Host &host)
{
    if (host.isDead)
        m_dead.erase(path);
    else
        m_deaths.erase({host.endsAt(), path});
    if (host.isDead && host.reap)
        m_reaps.erase({host.diesAt() + *host.reap, path});
}

} // namespace nesoi
