// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/floors.h"

#include "common/api/instances/hostattributes.h"
#include "resource/canonicaljson.h"
#include "resource/policy.h"
#include "resource/serviceendpoint.h"
#include "resource/statusrecords.h"
#include "resource/token.h"
#include "store/absence.h"
#include "store/hash128.h"
#include "store/keepalive.h"

#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr qint64 floorReviewUs = 1'000'000;
constexpr qint64 recentExpiryUs = 5LL * 60 * 1'000'000;
constexpr qint64 maxHoldUs = 24LL * 3600 * 1'000'000;
/// Fewer than 50 deaths a second cause no growing delay.
constexpr qint64 pausePerDeathUs = 20'000;
constexpr qint64 maxDeathPauseUs = 5'000'000;
/// The record outlasts a hold by this time. A new leader may still take the held hosts for alive.
constexpr qint64 holdRecordGraceUs = 2 * maxDeathPauseUs;

/// Returns the hashes of "ADDRESS:PORT" for the endpoints of a host, except for those that each machine has for itself.
std::vector<quint64> exclusiveAddressesOf(QByteArrayView hostText)
{
    static const QRegularExpression loopback(
        QStringLiteral(R"(\A((::ffff:)?127\.[\d.]+|::1?|0\.0\.0\.0|(.+\.)?localhost\.?)\z)"));
    std::vector<quint64> addresses;
    visitEndpoints(hostText, [&](const ServiceEndpoint &endpoint) {
        if (endpoint.port != 0 && !QString::fromLatin1(endpoint.host).contains(loopback))
            addresses.push_back(hash64Of(endpoint.hostAndPort()));
    });
    return addresses;
}

bool reportsPlannedRestart(QByteArrayView report)
{
    const InstanceState state = stateOfHealthReport(report);
    return state == InstanceState::Restarting || (state == InstanceState::Starting && isInterruptedInstance(report));
}

/// A service may well run while the `nesoi run` beside it waits or was stopped.
bool reportsFailure(QByteArrayView report)
{
    const InstanceState state = stateOfHealthReport(report);
    return state == InstanceState::Stopped ? isUnplannedStop(report) : state != InstanceState::Waiting;
}

} // namespace

int floorOf(const Store &store, const ResourcePath &service)
{
    const PolicyPointer policy = store.policyOf(service);
    return policy ? policy->floor : 0;
}

RecordPointer standInFor(const Record &host)
{
    auto parsed = parseCanonicalObject(host.body(), maxStoredDepth);
    CanonicalObject object = parsed ? *std::move(parsed) : CanonicalObject();
    object.remove("election");
    object.set({"master", JsonMember::Type::Boolean, "false"});
    object.set({host_attribute::held, JsonMember::Type::Boolean, "true"});
    return RecordPointer(Record::create(host.path(), host.time, host.author, host.kind, object.print(),
                                        HybridTime{host.changedAt.ticks - 1}, host.client()));
}

Floors::Floors(const Store &store, ExpiryIndex &index)
    : m_store(store)
    , m_index(index)
{
    for (const RecordPointer &hold : store.liveRecords(ResourceKind::Hold))
        note(*hold);
}

void Floors::note(const Record &changed)
{
    const ResourceKind kind = changed.pathKind();
    if (kind == ResourceKind::Host)
        noteClaims(changed);
    if (kind == ResourceKind::Policy) {
        m_hasNewPolicies = true;
    } else if (kind == ResourceKind::Hold) {
        m_noted.try_emplace(*ResourcePath::services().member(changed.name()));
    } else if (kind == ResourceKind::Token) {
        m_changedTokens.insert(changed.name().toByteArray());
    } else if (kind == ResourceKind::Host || kind == ResourceKind::Maintenance || kind == ResourceKind::Health) {
        const ResourcePath host = kind == ResourceKind::Host ? changed.path() : changed.path().collection();
        const ResourcePath service = host.collection();
        if (m_services.contains(service) || floorOf(m_store, service) > 0)
            m_noted[service].push_back(host);
    }
}

std::vector<RecordPointer> Floors::settle(Now now)
{
    if (std::exchange(m_hasNewPolicies, false))
        readPolicies();
    if (now.steady >= m_nextReview) {
        noteChangedTokens();
        noteCorrectedOrigins();
        for (const auto &[service, time] : m_lastHeld)
            m_noted.try_emplace(service);
    }
    std::vector<RecordPointer> relisted;
    for (auto &[service, hosts] : std::exchange(m_noted, {}))
        settleService(service, std::move(hosts), now, relisted);
    if (now.steady >= m_nextReview)
        m_nextReview = now.steady + floorReviewUs;
    if (m_lastHeld.empty()) {
        m_claims.clear();
        m_claimsFrom = unknown;
    }
    return relisted;
}

void Floors::readPolicies()
{
    const auto hasFloor = [](const RecordPointer &policy) { return !topLevelMember(policy->body(), "floor").isNull(); };
    if (m_services.isEmpty() && std::ranges::none_of(m_store.members(ResourcePath::policies(), {}).records, hasFloor))
        return;
    ResourcePath path = ResourcePath::services();
    for (RecordQueue hosts = m_store.hostsOfServices({}).first; !hosts.isEmpty();) {
        const ResourcePath previous = std::exchange(path, hosts.takeFirst()->path().collection());
        if (path != previous && (m_services.contains(path) || floorOf(m_store, path) > 0))
            m_noted.try_emplace(path);
    }
}

void Floors::noteChangedTokens()
{
    if (m_changedTokens.isEmpty())
        return;
    for (const auto &[servicePath, service] : m_services.asKeyValueRange()) {
        for (const auto &[path, host] : service.hosts) {
            const RecordPointer dead = host.diedAt == never ? RecordPointer() : m_store.find(path);
            if (dead && m_changedTokens.contains(tokenNameOf(dead->client()).toByteArray()))
                m_noted[servicePath].push_back(path);
        }
    }
    m_changedTokens.clear();
}

/// A new node copies the history after the hosts, so it may learn only during a hold how old they are.
void Floors::noteCorrectedOrigins()
{
    const quint64 corrections = m_store.originCorrections();
    if (std::exchange(m_originCorrections, corrections) == corrections)
        return;
    m_claims.clear();
    m_claimsFrom = unknown;
    for (const auto &[path, service] : m_services.asKeyValueRange()) {
        for (const auto &[hostPath, host] : service.hosts) {
            const RecordPointer record = m_store.findIncludingTombstone(hostPath);
            if (record && host.registeredAt != m_store.originOf(*record).registeredAt)
                m_noted[path].push_back(hostPath);
        }
    }
}

/// hosts: those that have changed.
void Floors::settleService(const ResourcePath &path, std::vector<ResourcePath> hosts, Now now,
                           std::vector<RecordPointer> &relisted)
{
    Service &service = m_services[path];
    if (service.percent == 0 && m_store.holds(path)) {
        for (const RecordPointer &host : m_store.members(path, {}).records)
            hosts.push_back(host->path());
        for (const RecordPointer &report : m_store.liveRecords(ResourceKind::Health, path.text() + '/'))
            hosts.push_back(report->path().collection());
    }
    service.percent = floorOf(m_store, path);
    for (const ResourcePath &host : hosts)
        service.replace(host, examine(host, now));
    const std::optional<Hold> hold = service.chooseHold(storedHold(path), now.cluster);
    const bool holdsFailing = hold && service.isBelow(*hold, now.cluster, 2);
    // A review finds the addresses that other services have taken.
    if (hold != service.hold || holdsFailing != service.holdsFailing || (hold && now.steady >= m_nextReview)) {
        for (const auto &[host, counted] : service.hosts)
            hosts.push_back(host);
    }
    service.hold = hold;
    service.holdsFailing = holdsFailing;
    if (hold)
        readClaims(std::min(hold->from, service.lapses.empty() ? unknown : service.lapses.front() - recentExpiryUs));
    for (const ResourcePath &host : hosts) {
        if (RecordPointer record = m_index.setHeld(host, shouldHold(service, host, now.cluster)))
            relisted.push_back(std::move(record));
    }

    if (hold)
        m_lastHeld[path] = now.steady;
    else if (m_store.find(ResourcePath::holdOf(path)))
        m_lastHeld.try_emplace(path, now.steady);
    else
        m_lastHeld.erase(path);
    if (service.percent == 0 || !m_store.holds(path))
        m_services.remove(path);
}

/// Returns nothing if the host counts on neither side. A report counts until the leader deletes it, so nodes agree.
std::optional<Floors::Host> Floors::examine(const ResourcePath &path, Now now) const
{
    const RecordPointer record = m_store.findIncludingTombstone(path);
    if (!record || m_store.maintenanceOf(path))
        return std::nullopt;
    const RecordPointer report = m_store.find(path.part(ResourceKind::Health));
    const bool hasReport = report && isNewerThanHost(*report, record);
    Host host{.registeredAt = m_store.originOf(*record).registeredAt};
    if (record->isTombstone()) {
        host.presence = Presence::Restarting;
        return hasReport && reportsPlannedRestart(report->body()) ? std::optional(host) : std::nullopt;
    }
    if (const std::optional<qint64> diedAt = m_index.diedAt(path)) {
        const QByteArray refusal(findTokenRefusal(m_store, *record));
        host.presence = hasReport && reportsFailure(report->body()) ? Presence::Failing : Presence::Silent;
        host.diedAt = *diedAt - now.steady + now.cluster;
        host.updatedAt = record->updatedAt();
        host.ttlEndsAt = endOfTtl(*record);
        host.hasLapsedToken = refusal == "expired" || refusal == "rotated";
        host.addresses = exclusiveAddressesOf(record->body());
    }
    return host;
}

bool Floors::shouldHold(const Service &service, const ResourcePath &path, qint64 now) const
{
    const auto found = service.hold ? service.hosts.find(path) : service.hosts.end();
    const Host *host = found == service.hosts.end() ? nullptr : &found->second;
    if (!host || !host->hasDiedIn(*service.hold, now))
        return false;
    const auto isTaken = [&](quint64 address) {
        const auto claim = m_claims.constFind(address);
        return claim != m_claims.constEnd() && claim->second != hash64Of(path.collection().text())
            && claim->first > host->ttlEndsAt;
    };
    if (std::ranges::any_of(host->addresses, isTaken))
        return false;
    if (host->presence == Presence::Failing)
        return service.holdsFailing;
    // A crash loop must not fill the list during a hold.
    const qint64 start = host->registeredAt.toMicroseconds();
    return host->hasLapsedToken || start < service.hold->since || host->ttlEndsAt - start > recentExpiryUs;
}

void Floors::readClaims(qint64 from)
{
    if (from >= m_claimsFrom)
        return;
    m_claimsFrom = from;
    for (const auto &records : {m_store.liveRecords(ResourceKind::Host), m_store.tombstones()}) {
        for (const RecordPointer &record : records) {
            if (record->pathKind() == ResourceKind::Host)
                noteClaims(*record);
        }
    }
}

void Floors::noteClaims(const Record &host)
{
    if (host.changedAt.toMicroseconds() < m_claimsFrom)
        return;
    const HostOrigin origin = m_store.originOf(host);
    const std::pair claim(origin.endpointsAt.toMicroseconds(), hash64Of(host.path().collection().text()));
    for (const quint64 address : exclusiveAddressesOf(origin.endpoints)) {
        if (auto &latest = m_claims[address]; claim.first > latest.first)
            latest = claim;
    }
}

void Floors::pauseAfter(const std::vector<RecordPointer> &died, qint64 steady)
{
    for (const RecordPointer &host : died) {
        if (const auto service = m_services.find(host->path().collection()); service != m_services.end())
            service->pausedUntil
                = std::min(std::max(service->pausedUntil, steady) + pausePerDeathUs, steady + maxDeathPauseUs);
    }
}

qint64 Floors::endOfPause(const Record &host) const
{
    const auto service = m_services.constFind(host.path().collection());
    return service == m_services.constEnd() ? never : service->pausedUntil;
}

std::optional<qint64> Floors::heldSince(const ResourcePath &service) const
{
    const auto found = m_services.constFind(service);
    return found != m_services.constEnd() && found->hold ? std::optional(found->hold->since) : std::nullopt;
}

// ---- Counting

bool Floors::Host::hasDiedIn(const Hold &hold, qint64 now) const
{
    return diedAt >= (hasLapsedToken ? now - maxHoldUs : hold.from);
}

void Floors::Service::replace(const ResourcePath &path, const std::optional<Host> &host)
{
    auto known = hosts.extract(path);
    const Host before = known ? std::move(known.mapped()) : Host();
    if (auto &times = before.hasLapsedToken ? lapses : deaths; before.diedAt != never)
        times.erase(std::ranges::lower_bound(times, before.diedAt));
    restarting -= before.presence == Presence::Restarting ? 1 : 0;
    if (!host)
        return;
    hosts.emplace(path, *host);
    if (auto &times = host->hasLapsedToken ? lapses : deaths; host->diedAt != never)
        times.insert(std::ranges::upper_bound(times, host->diedAt), host->diedAt);
    restarting += host->presence == Presence::Restarting ? 1 : 0;
    const bool arrivesDead = known.empty() && host->diedAt != never;
    limit.size = std::max(limit.size, arrivesDead ? unknown : present());
}

/// A planned restart does not break the floor, unless it leaves no live host.
bool Floors::Service::isBelow(const Hold &candidate, qint64 now, int divisor) const
{
    const qint64 dead = (deaths.end() - std::ranges::lower_bound(deaths, candidate.from))
        + (lapses.end() - std::ranges::lower_bound(lapses, now - maxHoldUs));
    const qint64 live = present() > restarting ? present() : 0;
    return dead > 0 && candidate.since > now - maxHoldUs
        && isBelowFloor(live * divisor, std::min(candidate.size, present() + dead), percent);
}

/// A life ends with its last heartbeat. By their ttl, the hosts of a crash loop would overlap.
qint64 Floors::Service::measureSize(const Hold &candidate, qint64 now) const
{
    std::vector<std::pair<HybridTime, bool>> events; // With whether a life ends.
    for (const auto &[path, host] : hosts) {
        const bool hasDied = host.hasDiedIn(candidate, now);
        if (hasDied || host.diedAt == never)
            events.emplace_back(host.registeredAt, false);
        if (hasDied)
            events.emplace_back(host.updatedAt, true);
    }
    std::ranges::sort(events);
    qint64 alive = 0;
    qint64 size = 0;
    for (const auto &[time, isEnd] : events) {
        alive += isEnd ? -1 : 1;
        size = std::max(size, alive);
    }
    return size;
}

/// Prefers the leader's hold, so that all nodes list the same hosts. Without it, a node keeps its own.
std::optional<Floors::Hold> Floors::Service::chooseHold(const std::optional<Hold> &stored, qint64 now)
{
    for (const std::optional<Hold> &known : {stored, hold}) {
        if (known && isBelow(*known, now))
            return known;
    }
    const bool hasRecentDeath = !deaths.empty() && deaths.back() >= now - recentExpiryUs;
    const qint64 since = std::max(hasRecentDeath ? deaths.back() : never, lapses.empty() ? never : lapses.back());
    if (since == never)
        return std::nullopt;
    Hold fresh{since, since - recentExpiryUs, since >= limit.since ? limit.size : unknown};
    if (!isBelow(fresh, now))
        return std::nullopt;
    fresh.size = measureSize(fresh, now);
    limit = fresh;
    return isBelow(fresh, now) ? std::optional(fresh) : std::nullopt;
}

// ---- The record of a hold

std::optional<Floors::Hold> Floors::storedHold(const ResourcePath &service) const
{
    const RecordPointer record = m_store.find(ResourcePath::holdOf(service));
    if (!record)
        return std::nullopt;
    const auto number
        = [&](QByteArrayView key) { return std::max(topLevelMember(record->body(), key).toLongLong(), 0LL); };
    // Compat(0.4.0): Its leader stores no size.
    return Hold{number("since_us"), number("from_us"), number("size") > 0 ? number("size") : unknown};
}

/// A host dies late if the nodes were down or could not write. After a restart, only the end of its ttl is known.
Floors::Hold Floors::holdToStore(const Service &service) const
{
    const Hold own = service.hold.value_or(Hold());
    Hold hold = own;
    for (const auto &[path, counted] : service.hosts) {
        const RecordPointer host = counted.diedAt >= own.since - recentExpiryUs ? m_store.find(path) : RecordPointer();
        if (host && !isKeptAlive(*host) && endOfTtl(*host) < own.from)
            hold.from = std::min(hold.from, endOfTtl(*host) - floorReviewUs); // Clocks round.
    }
    return hold;
}

std::vector<WriteRequest> Floors::dueWrites(Now now)
{
    std::vector<WriteRequest> writes;
    if (now.steady < m_nextWrites)
        return writes;
    m_nextWrites = now.steady + floorReviewUs;
    for (const auto &[path, lastHeld] : m_lastHeld) {
        const ResourcePath record = ResourcePath::holdOf(path);
        if (!heldSince(path)) {
            if (now.steady - lastHeld >= holdRecordGraceUs)
                writes.push_back({.operation = WriteRequest::Operation::Reap, .document = {record, {}}});
        } else if (const Hold hold = holdToStore(m_services[path]); hold != storedHold(path)) {
            CanonicalObject object;
            object.set({"since_us", JsonMember::Type::Number, QByteArray::number(hold.since)});
            object.set({"from_us", JsonMember::Type::Number, QByteArray::number(hold.from)});
            object.set({"size", JsonMember::Type::Number, QByteArray::number(hold.size)});
            writes.push_back({.document = printDocument(record, std::move(object)), .client = "nesoi"});
        }
    }
    return writes;
}

} // namespace nesoi
