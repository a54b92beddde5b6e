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
    Host *known = find(host->pathText());
    const bool wasDead = known && known->isDead;
    const bool isSameText = known && repeatSameRefresh(*host, *known->record);
    const Lifetime life = isSameText ? Lifetime{known->ttl, known->reap} : lifetimeOf(host->body());
    if (!life.ttl) {
        if (known)
            remove(host->path());
        return wasDead && !host->isTombstone();
    }
    Host next{.record = host, .ttl = *life.ttl, .reap = life.reap.value_or(0), .renewedAt = renewedAt};
    next.wasSeenAlive = next.diesAt() > now;
    if (!known) {
        next.isDead = !next.wasSeenAlive && isMarkedExpired(*host);
    } else if (wasDead && (!next.wasSeenAlive || isMarkedExpired(*host))) {
        next.isDead = true;
        next.lateAt = known->lateAt;
        next.isHeld = known->isHeld;
    }
    if (known) {
        unschedule(*known);
        *known = std::move(next);
    } else {
        known = &m_hosts.insert(Entry{std::move(next)}).first->host;
    }
    schedule(*known);
    return wasDead && !known->isDead;
}

void ExpiryIndex::remove(const ResourcePath &host)
{
    const auto known = m_hosts.find(QByteArrayView(host.text()));
    if (known == m_hosts.end())
        return;
    unschedule(known->host);
    m_hosts.erase(known);
}

std::vector<RecordPointer> ExpiryIndex::expire(qint64 now, size_t max, const NotBefore &notBefore)
{
    std::vector<RecordPointer> died;
    while (!m_deaths.isEmpty() && m_deaths.begin()->at <= now) {
        Host &host = *m_deaths.begin()->host;
        const bool hasWaited = host.lateAt != never;
        if ((hasWaited ? died.size() / 5 : died.size()) >= max)
            break;
        unschedule(host);
        host.lateAt = notBefore && !hasWaited ? notBefore(*host.record) : never;
        if (host.lateAt <= now) {
            host.isDead = true;
            host.lateAt = host.wasSeenAlive ? now : never;
            died.push_back(host.record);
        }
        schedule(host);
    }
    return died;
}

RecordPointer ExpiryIndex::setHeld(const ResourcePath &host, bool isHeld)
{
    Host *known = find(host.text());
    if (!known || !known->isDead || known->isHeld == isHeld)
        return {};
    unschedule(*known);
    known->isHeld = isHeld;
    schedule(*known);
    return known->record;
}

std::vector<RecordPointer> ExpiryIndex::toBeReaped(qint64 now, size_t max) const
{
    std::vector<RecordPointer> records;
    for (const auto &[at, host] : m_reaps) {
        if (at > now || records.size() == max)
            break;
        records.push_back(host->record);
    }
    return records;
}

std::optional<qint64> ExpiryIndex::next(qint64 now) const
{
    std::optional<qint64> next;
    if (!m_deaths.isEmpty())
        next = m_deaths.begin()->at;
    const auto reap = m_reaps.partitionPoint([now](const Moment &moment) { return moment.at <= now; });
    if (reap != m_reaps.end())
        next = next ? std::min(*next, reap->at) : reap->at;
    return next;
}

void ExpiryIndex::correct(const RenewedAt &renewedAt)
{
    for (const Entry &entry : m_hosts)
        advance(entry.host, renewedAt(*entry.host.record));
}

void ExpiryIndex::correct(const RecordPointer &host, qint64 renewedAt)
{
    Host *known = find(host->pathText());
    if (!known || known->record->version() != host->version())
        return;
    known->record = host;
    advance(*known, renewedAt);
}

bool ExpiryIndex::isDead(const ResourcePath &host) const
{
    const Host *known = find(host.text());
    return known && known->isDead;
}

bool ExpiryIndex::isHeld(const ResourcePath &host) const
{
    const Host *known = find(host.text());
    return known && known->isHeld;
}

std::optional<qint64> ExpiryIndex::diedAt(const ResourcePath &host) const
{
    const Host *known = find(host.text());
    return known && known->isDead ? std::optional(known->endsAt()) : std::nullopt;
}

std::vector<RecordPointer> ExpiryIndex::dead(const QByteArray &prefix) const
{
    std::vector<RecordPointer> records;
    auto host
        = m_dead.partitionPoint([&](const Host *one) { return one->record->pathText() < QByteArrayView(prefix); });
    for (; host != m_dead.end() && (*host)->record->pathText().startsWith(prefix); ++host)
        records.push_back((*host)->record);
    return records;
}

ExpiryIndex::Host *ExpiryIndex::find(QByteArrayView path) const
{
    const auto known = m_hosts.find(path);
    return known == m_hosts.end() ? nullptr : &known->host;
}

/// Makes a host's renewal earlier, but never later.
void ExpiryIndex::advance(Host &host, qint64 renewedAt)
{
    if (renewedAt >= host.renewedAt)
        return;
    unschedule(host);
    host.wasSeenAlive = host.wasSeenAlive && renewedAt + host.ttl > host.renewedAt;
    host.renewedAt = renewedAt;
    schedule(host);
}

void ExpiryIndex::schedule(Host &host)
{
    if (host.isDead)
        m_dead.insert(&host);
    else
        m_deaths.insert({host.endsAt(), &host});
    if (host.isDead && host.reap > 0 && !host.isHeld)
        m_reaps.insert({host.diesAt() + host.reap, &host});
}

void ExpiryIndex::unschedule(Host &host)
{
    if (host.isDead)
        m_dead.erase(&host);
    else
        m_deaths.erase(Moment{host.endsAt(), &host});
    if (host.isDead && host.reap > 0 && !host.isHeld)
        m_reaps.erase(Moment{host.diesAt() + host.reap, &host});
}

} // namespace nesoi
