// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "turns/latecomers.h"

#include "instances/oldclients.h"
#include "instances/watchedhost.h"
#include "store/recordfields.h"
#include "turns/queueorder.h"

#include <QByteArrayList>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <cstdlib>

namespace nesoi
{

namespace
{

constexpr qint64 queueReadingPause = 1'000'000;
/// After a longer break, a host may have waited and left for its restart unseen.
constexpr qint64 maxQueueBreak = std::chrono::microseconds(TurnPlace::gatheringTime).count();
/// The last word of the rules if the rollout sets no timeout. Compat(0.5.0): Its nodes neither write nor read it.
constexpr const char *defaultTimeoutMark = "default";

bool isWithinPatience(TurnPlace place, std::chrono::milliseconds startTimeout, qint64 elapsed)
{
    place.startTimeout = startTimeout;
    return std::chrono::microseconds(std::abs(elapsed)) < place.patience();
}

} // namespace

QByteArray withLatecomerRules(const QByteArray &fields, const Rollout &rollout)
{
    if (rollout.waves.isEmpty() || rollout.waves.isUrgent || !rollout.maxUnavailable)
        return fields;
    const qint64 timeout = rollout.timeout.value_or(Rollout::defaultTimeout);
    const qint64 bake = std::max(std::min(rollout.bake, timeout), TurnBudget::settleTime);
    QByteArrayList rules{toByteArray(rollout.waves.labels), toByteArray(rollout.maxUnavailable->toText()),
                         QByteArray::number(timeout / 1000), QByteArray::number(bake / 1000)};
    if (!rollout.timeout)
        rules.append(defaultTimeoutMark);
    return withRecordField(fields, RecordTag::Waves, rules.join(' '));
}

std::chrono::milliseconds Latecomers::Queue::timeoutOf(const Instance &instance) const
{
    return hasDefaultTimeout ? std::chrono::milliseconds(instance.startTimeout() / 1000) : common.timeout;
}

Latecomers::Latecomers(const Store &store, IsHostAlive isAlive)
    : m_store(store)
    , m_isAlive(std::move(isAlive))
    , m_services(store, m_isAlive)
{
}

std::optional<TurnPlace> Latecomers::placeOf(const ResourcePath &application, const ResourcePath &host, qint64 now)
{
    const RecordPointer record = m_store.find(application);
    if (!record)
        return std::nullopt;
    const auto isStale = [now](const auto &entry) { return std::abs(now - entry.second.readAt) > maxQueueBreak; };
    if (const auto known = m_queues.find(application);
        known == m_queues.end() || isStale(*known) || known->second.version != record->version()) {
        std::erase_if(m_queues, isStale);
        m_queues[application] = beginQueue(*record);
    }
    Queue &queue = m_queues.at(application);
    const RecordPointer rollout = m_store.find(application.part(ResourceKind::Rollout));
    if (std::exchange(queue.rollout, rollout) != rollout || std::abs(now - queue.readAt) >= queueReadingPause)
        readHosts(queue, record, now);

    TurnPlace place = queue.common;
    if (const std::optional<Instance> instance = instanceAt(m_store, m_isAlive, host, now))
        place.timeout = queue.timeoutOf(*instance);
    const auto member = queue.members.find(host.text());
    if (member == queue.members.end() || !member->second.group)
        return place;
    const Group &group = *member->second.group;
    place.refusedBy = group.refusedBy;
    place.startTimeout = group.timeout;
    if (const std::optional<size_t> waiters = member->second.waitersAhead)
        place.batchesAhead
            = (*waiters + group.changing + queue.strangers[host.collection()]) / queue.limit.batchOf(group.size);
    return place;
}

std::optional<TurnPlace> Latecomers::placeInService(const ResourcePath &application, const ResourcePath &host,
                                                    qint64 now)
{
    const RecordPointer record = m_store.find(application);
    if (!record)
        return std::nullopt;
    TurnPlace place = m_services.placeOf(*record, host, now);
    const std::optional<TurnPlace> inSite = hasLatecomerRules(*record) ? placeOf(application, host, now) : std::nullopt;
    if (!inSite || (!inSite->batchesAhead && place.batchesAhead)) // A second trial
        return place;
    place.timeout = inSite->timeout;
    place.bake = std::max(place.bake, inSite->bake);
    place.refusedBy = inSite->refusedBy;
    if (place.batchesAhead)
        place.batchesAhead = std::max(place.batchesAhead, inSite->batchesAhead);
    return place;
}

Latecomers::Queue Latecomers::beginQueue(const Record &application) const
{
    // A latecomer stays one through a change of other patches, which may have no waves.
    constexpr QByteArrayView cautiousRules = " 1 60000 30000 default";
    const QByteArrayView stored = recordFieldIn(application.fields(), RecordTag::Waves);
    const QByteArrayList rules = (stored.isEmpty() ? cautiousRules : stored).toByteArray().split(' ');
    Queue queue{.version = application.version(),
                .common = {.version = application.time.toUpdatedAt().toStdString(),
                           .timeout = std::chrono::milliseconds(rules.value(2).toUInt()),
                           .bake = std::chrono::milliseconds(rules.value(3).toUInt())},
                .labels = WaveLabels::parse(asStd(rules.value(0))),
                .limit = InstanceShare::parse(asStd(rules.value(1))).value_or(InstanceShare()),
                .hasDefaultTimeout = rules.value(4) == defaultTimeoutMark};
    // Another node may have given these hosts their turn.
    for (const RecordPointer &deleted : guessRestarts(m_store, application.time))
        queue.members.emplace(deleted->path().text(),
                              Member{.path = deleted->path(), .seenAt = deleted->time.toMicroseconds()});
    return queue;
}

void Latecomers::readHosts(Queue &queue, const RecordPointer &application, qint64 now)
{
    const ResourcePath path = application->path();
    const RecordPointer &rollout = queue.rollout;
    queue.common.isPaused = rollout && rolloutBaseOf(rollout->body()) == queue.version
        && !isRolloutSettled(*rollout, application, turnsIn(m_store.find(path.part(ResourceKind::Turns))));
    queue.readAt = now;
    for (Instance &instance : instancesOf(m_store, m_isAlive, path, {.now = now, .readsUse = false}))
        readMember(queue, *application, instance);
    std::erase_if(queue.members, [&](const auto &entry) {
        return !isWithinPatience(queue.common, entry.second.timeout, now - entry.second.seenAt);
    });
    for (auto &[name, group] : queue.groups)
        group = {};
    queue.strangers.clear();
    // An instance must be next in its site and in its service. In different orders, each would wait for another.
    std::vector<Member *> members = inQueueOrder(queue.members, now);
    std::ranges::stable_sort(members, {}, [](const Member *one) { return one->rankInService.value_or(SIZE_MAX); });
    for (Member *member : members)
        count(queue, *member);
}

void Latecomers::readMember(Queue &queue, const Record &application, Instance &instance)
{
    const ResourcePath path = application.path();
    const auto known = queue.members.find(instance.path.text());
    Member member = known == queue.members.end() ? Member{instance.path} : known->second;
    if (instance.state == InstanceState::Stopped || !instance.checkTrust(m_store, path, member.writer)) {
        queue.members.erase(instance.path.text());
        return;
    }
    const std::pair changedAt(instance.host ? instance.host->changedAt : HybridTime(),
                              instance.report ? instance.report->time : HybridTime());
    if (!member.group || member.changedAt != changedAt) {
        if (!instance.readUse(path) || !instance.use)
            return;
        member = parseMember(queue, application, instance);
        member.changedAt = changedAt;
    }
    if (!instance.host && instance.state != InstanceState::Restarting && !member.isTrying)
        return;
    member.hasHost = bool(instance.host);
    member.isAlive = instance.isAlive();
    member.seenAt = instance.host ? queue.readAt : instance.since;
    member.timeout = queue.timeoutOf(instance);
    member.rankInService = m_services.rankOf(instance.path, queue.readAt);
    queue.members.insert_or_assign(member.path.text(), member);
}

Latecomers::Member Latecomers::parseMember(Queue &queue, const Record &application, const Instance &instance)
{
    const std::string_view used = asStd(instance.use->usedVersion);
    return {.path = instance.path,
            .group = &queue.groups[{instance.path.collection(), instance.siteAmong(queue.labels)}],
            .lateState = instance.use->lateState,
            .isTrying = instance.versions.lateState == LateState::Trying,
            .hasStoredVersion = used == queue.common.version,
            .hasLaterVersion = used > queue.common.version,
            .hasRefused = instance.versions.blames(application),
            .cannotWrite = instance.versions.cannotWrite(application)};
}

/// Call it in the order of the queue.
void Latecomers::count(Queue &queue, Member &member)
{
    const ResourcePath &host = member.path;
    member.waitersAhead.reset();
    if (!member.group) {
        ++queue.strangers[host.collection()];
        return;
    }
    Group &group = *member.group;
    const bool isDeleted = !member.hasHost || member.seenAt != queue.readAt;
    const bool isChanging
        = member.lateState == LateState::Trying || (isDeleted && (member.hasRefused || !member.hasStoredVersion));
    if (!isChanging && (isDeleted || !member.isAlive))
        return;
    ++group.size;
    group.timeout = std::max(group.timeout, member.timeout);
    const bool hasMissedRollback
        = !member.hasRefused && !member.cannotWrite && !member.lateState && member.hasLaterVersion;
    if (member.hasRefused)
        group.refusedBy = host.text().toStdString();
    if (isChanging || hasMissedRollback)
        ++group.changing;
    else if (member.lateState && !member.hasRefused)
        member.waitersAhead = group.waiting++;
}

} // namespace nesoi
