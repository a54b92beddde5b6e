// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/format4hooks.h"

#include "resource/canonicaljson.h"
#include "store/entitytag.h"
#include "store/expiryindex.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <iterator>
#include <limits>
#include <utility>

#include <zlib.h>

namespace nesoi::format4
{

namespace
{

using namespace Qt::StringLiterals;

/// All nodes use it as the leader of what was delivered, so their checkpoints do not contradict each other.
constexpr NodeId formerLeader{4};
/// A leader has noticed the death of a host after this time at the latest.
constexpr qint64 deathMarginUs = 2'000'000;

/// Returns whether the subject is as it was when the web-hook was registered. `_seen` was its entity tag then.
bool isUnchangedSince(const Record &hook, const Store &store)
{
    const QByteArray seen = topLevelMember(hook.body(), "_seen").toByteArray().replace('\\', "").replace('"', "");
    const ResourcePath subject = hook.path().subject();
    if (subject.kind() == ResourceKind::Service)
        return store.membersTag(subject).endsWith(seen + '"') && !seen.isEmpty();
    const RecordPointer application = store.find(subject);
    return application ? entityTag(*application) == '"' + seen + '"' : seen.isEmpty();
}

} // namespace

HookRegisters::HookRegisters(Database &database, NodeId node)
    : m_database(database)
    , m_node(node)
{
    Statement row(database.handle(), "SELECT body, checksum FROM hook_register");
    while (row.step() == SQLITE_ROW) {
        const QByteArray json = row.bytes(0).toByteArray();
        if (qint64(crc32(0, reinterpret_cast<const Bytef *>(json.constData()), uInt(json.size()))) == row.integer(1))
            addRegister(json);
    }
}

void HookRegisters::addRegister(const QByteArray &json)
{
    const QJsonObject object = QJsonDocument::fromJson(json).object();
    const qint64 ms = std::clamp<qint64>(object["sequence"_L1].toInteger(), 0, HybridTime::max.toMicroseconds() / 1000);
    m_lastTime = std::max(m_lastTime, ms * 1000);
    Counters &counters = m_registers.emplace_back();
    const QJsonObject seen = object["seen"_L1].toObject();
    for (auto entry = seen.begin(); entry != seen.end(); ++entry)
        counters[NodeId{entry.key().toULongLong(nullptr, 16)}] = entry->toInteger();
    const QJsonArray hooks = object["owed"_L1].toArray();
    for (const auto &value : hooks) {
        const QJsonObject hook = value.toObject();
        const Pending pending{std::max<qint64>(hook["age_ms"_L1].toInteger(), 0), hook["failing"_L1].toBool()};
        const QByteArray path = hook["hook"_L1].toString().toUtf8();
        if (!pending.isGivenUp || !m_pending.contains(path))
            m_pending.insert(path, pending);
    }
}

void HookRegisters::add(const RecordPointer &record)
{
    if (m_last && m_last->pathText() == record->pathText())
        return;
    if (m_last && m_last->path().subject() != record->path().subject())
        finishSubject();
    m_last = record;
    if (record->pathKind() != ResourceKind::Hook)
        m_watched.push_back(record);
    else if (!record->isTombstone())
        m_hooks.push_back(record);
}

std::vector<Checkpoint> HookRegisters::finish()
{
    finishSubject();
    return std::move(m_checkpoints);
}

void HookRegisters::finishSubject()
{
    if (!m_hooks.empty()) {
        for (const RecordPointer &record : m_watched)
            m_store.apply(record);
        const Counters changes = countersOf(m_watched);
        for (const RecordPointer &hook : m_hooks)
            m_checkpoints.push_back(checkpointOf(hook, changes));
    }
    m_hooks.clear();
    m_watched.clear();
}

/// Returns the highest counter among the records for each node that has accepted some of them.
HookRegisters::Counters HookRegisters::countersOf(const std::vector<RecordPointer> &records) const
{
    Counters counters;
    Statement row(m_database.handle(), "SELECT version FROM log WHERE seq = ?1");
    for (const RecordPointer &record : records) {
        row.bind(1, qint64(record->sequence));
        qint64 &highest = counters[record->author];
        highest = std::max(highest, row.step() == SQLITE_ROW ? row.integer(0) : std::numeric_limits<qint64>::max());
        row.reset();
    }
    return counters;
}

/// Returns whether one leader knew all of these writes.
bool HookRegisters::isDelivered(const Counters &counters) const
{
    return std::ranges::any_of(m_registers, [&counters](const Counters &known) {
        return std::ranges::all_of(counters, [&known](const Counters::value_type &counter) {
            const auto found = known.find(counter.first);
            return found != known.end() && found->second >= counter.second;
        });
    });
}

/// changes: countersOf() the subject.
Checkpoint HookRegisters::checkpointOf(const RecordPointer &hook, const Counters &changes) const
{
    Counters all = countersOf({hook});
    const bool isKnown = isDelivered(all);
    for (const auto &[node, counter] : changes)
        all[node] = std::max(all[node], counter);
    const auto isLater = [&hook](const RecordPointer &record) { return record->time > hook->time; };
    const bool isUpToDate
        = isKnown ? isDelivered(all) : isUnchangedSince(*hook, m_store) && std::ranges::none_of(m_watched, isLater);

    const qint64 knownUntil = std::max(hook->time.toMicroseconds(), isKnown ? m_lastTime - deathMarginUs : 0);
    std::vector<RecordPointer> dead;
    std::ranges::copy_if(m_watched, std::back_inserter(dead), [knownUntil](const RecordPointer &record) {
        const auto ttl = record->pathKind() == ResourceKind::Host ? lifetimeOf(record->body()).ttl : std::nullopt;
        return ttl && record->time.toMicroseconds() + *ttl <= knownUntil;
    });

    const ResourcePath path = hook->path();
    const Pending pending = m_pending.value(path.text());
    const bool isGivenUp = isUpToDate && pending.isGivenUp;
    const bool isAccepted = isUpToDate && !m_pending.contains(path.text());
    return {.hook = path,
            .registration = hook->version(),
            .state = subjectState(m_store, path.subject(), dead),
            .isAccepted = isAccepted,
            .isGivenUp = isGivenUp,
            .pendingMs = pending.isGivenUp && !isGivenUp ? 0 : pending.ms,
            .time = std::max(hook->time, HybridTime::fromMicroseconds(m_lastTime)),
            // No checkpoint of another node takes this one into account. So what is pending stays pending.
            .leader = isAccepted || isGivenUp ? formerLeader : m_node};
}

} // namespace nesoi::format4
