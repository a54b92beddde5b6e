// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/checkpoint.h"

#include "store/hash128.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr size_t successors = 2; ///< Number of members that a leader sends checkpoints to.
constexpr MonotonicMs keepInterval = 1000;

/// Returns the time of the latest checkpoint of each leader: this one, and those that it takes into account.
LeaderTimes timesOf(const Checkpoint &checkpoint)
{
    LeaderTimes times = checkpoint.others;
    times[checkpoint.leader] = checkpoint.time;
    return times;
}

/// Removes the earliest times if there are too many.
void limit(LeaderTimes &times)
{
    while (times.size() > Checkpoint::maxOthers)
        times.erase(std::ranges::min_element(times, {}, &LeaderTimes::value_type::second));
}

/// Returns the common checkpoint of two leaders that notified a web-hook without knowing of each other.
Checkpoint unite(const Checkpoint &known, const Checkpoint &other)
{
    Checkpoint both = known;
    both.registration = std::max(known.registration, other.registration);
    both.isAccepted = both.isGivenUp = false;
    both.pendingMs = std::max(known.pendingMs, other.pendingMs);
    for (const auto &[leader, time] : timesOf(other)) {
        HybridTime &latest = leader == known.leader ? both.time : both.others[leader];
        latest = std::max(latest, time);
    }
    limit(both.others);
    return both;
}

} // namespace

void Checkpoint::succeed(const Checkpoint &last)
{
    others = timesOf(last);
    const HybridTime latest = std::max(last.time, others[leader]); // Clocks may have been set back.
    time = std::max(time, HybridTime{latest.ticks + 1});
    others.erase(leader);
    limit(others);
}

bool Checkpoint::includes(const Checkpoint &other) const
{
    LeaderTimes times = timesOf(*this);
    return std::ranges::all_of(timesOf(other), [&](const LeaderTimes::value_type &one) {
        const auto isLater = [&one](const LeaderTimes::value_type &kept) { return kept.second > one.second; };
        const bool mayBeForgotten = others.size() == maxOthers && std::ranges::all_of(others, isLater);
        return times[one.first] >= one.second || mayBeForgotten;
    });
}

QByteArray toText(const LeaderTimes &times)
{
    QByteArray text;
    for (const auto &[leader, time] : times)
        text += leader.toHex() + NodeId{time.ticks}.toHex();
    return text;
}

std::optional<LeaderTimes> parseLeaderTimes(QByteArrayView text)
{
    constexpr qsizetype digits = 16;
    if (text.size() % (2 * digits) != 0 || text.size() > 2 * digits * qsizetype(Checkpoint::maxOthers))
        return std::nullopt;
    LeaderTimes times;
    for (; !text.isEmpty(); text = text.sliced(2 * digits)) {
        bool isLeader = false;
        bool isTime = false;
        const NodeId leader{text.first(digits).toULongLong(&isLeader, 16)};
        const HybridTime time{text.sliced(digits, digits).toULongLong(&isTime, 16)};
        if (!isLeader || !isTime || time > HybridTime::max)
            return std::nullopt;
        times[leader] = time;
    }
    return times;
}

bool Checkpoints::merge(const Checkpoint &checkpoint)
{
    const auto [found, isNew] = m_checkpoints.try_emplace(checkpoint.hook, Entry{checkpoint, 0});
    Entry &entry = found->second;
    if (!isNew && entry.checkpoint.includes(checkpoint))
        return false;
    m_byRevision.erase(entry.revision);
    const bool isSuccessor = checkpoint.includes(entry.checkpoint);
    entry = {isSuccessor ? checkpoint : unite(entry.checkpoint, checkpoint), ++m_revision};
    m_byRevision.emplace(m_revision, checkpoint.hook);
    return true;
}

void Checkpoints::remove(const ResourcePath &hook)
{
    m_byRevision.erase(revisionOf(hook));
    m_checkpoints.erase(hook);
}

const Checkpoint *Checkpoints::find(const ResourcePath &hook) const
{
    const auto found = m_checkpoints.find(hook);
    return found == m_checkpoints.end() ? nullptr : &found->second.checkpoint;
}

quint64 Checkpoints::revisionOf(const ResourcePath &hook) const
{
    const auto found = m_checkpoints.find(hook);
    return found == m_checkpoints.end() ? 0 : found->second.revision;
}

std::vector<Checkpoint> Checkpoints::since(quint64 revision, size_t max) const
{
    std::vector<Checkpoint> changed;
    for (auto entry = m_byRevision.upper_bound(revision); entry != m_byRevision.end() && changed.size() < max; ++entry)
        changed.push_back(m_checkpoints.at(entry->second).checkpoint);
    return changed;
}

std::vector<Member> CheckpointSchedule::liveOthers(std::vector<Member> members, NodeId self)
{
    std::erase_if(members, [self](const Member &member) {
        return member.id == self || member.state != MemberState::Alive || member.address.port == 0;
    });
    std::ranges::stable_sort(members, std::ranges::greater(), &Member::priority);
    return members;
}

std::vector<CheckpointSchedule::Transfer> CheckpointSchedule::transfers(const Checkpoints &checkpoints,
                                                                        const std::vector<Member> &others, NodeId self,
                                                                        NodeId leader)
{
    const bool isLeader = leader == self;
    std::vector<Transfer> transfers;
    for (size_t rank = 0; rank < others.size(); ++rank) {
        if (isLeader ? rank >= successors : others[rank].id != leader)
            continue;
        if (auto transfer = transferTo(others[rank], checkpoints))
            transfers.push_back(*std::move(transfer));
    }
    return transfers;
}

/// Returns the next transfer to a member, if one is needed.
std::optional<CheckpointSchedule::Transfer> CheckpointSchedule::transferTo(const Member &member,
                                                                           const Checkpoints &checkpoints)
{
    Progress &progress = m_progress[member.id];
    if (progress.generation != member.generation || progress.address != member.address)
        progress = {.generation = member.generation, .address = member.address};
    if (progress.inFlight != 0 || progress.revision == checkpoints.revision())
        return std::nullopt;
    Transfer transfer{member, checkpoints.since(progress.revision, maxTransfer), checkpoints.revision(), 0};
    const std::vector<Checkpoint> &changed = transfer.checkpoints;
    if (changed.empty()) { // The checkpoints that changed were removed.
        progress.revision = transfer.revision;
        return std::nullopt;
    }
    if (changed.size() == maxTransfer)
        transfer.revision = checkpoints.revisionOf(changed.back().hook);
    transfer.number = progress.inFlight = ++m_lastTransfer;
    return transfer;
}

void CheckpointSchedule::ended(const Transfer &transfer, bool hasSucceeded)
{
    const auto progress = m_progress.find(transfer.to.id);
    if (progress == m_progress.end() || progress->second.inFlight != transfer.number)
        return;
    progress->second.inFlight = 0;
    if (hasSucceeded)
        progress->second.revision = transfer.revision;
}

bool CheckpointSchedule::isSending() const
{
    return std::ranges::any_of(m_progress, [](const auto &entry) { return entry.second.inFlight != 0; });
}

std::vector<Checkpoint> CheckpointSchedule::toKeep(const Checkpoints &checkpoints)
{
    return checkpoints.since(std::exchange(m_keptRevision, checkpoints.revision()));
}

std::vector<Checkpoint> CheckpointSchedule::toKeepInTime(const Checkpoints &checkpoints, MonotonicMs now)
{
    if (m_keptRevision == checkpoints.revision() || now - m_keptAt < keepInterval)
        return {};
    m_keptAt = now;
    return toKeep(checkpoints);
}

quint64 subjectState(const Store &store, const ResourcePath &subject, std::span<const RecordPointer> dead)
{
    quint64 state = store.changesOf(subject);
    if (subject.kind() != ResourcePath::Kind::Service)
        return state;
    const QByteArray prefix = subject.text() + '/';
    for (const RecordPointer &host : dead) {
        if (!host->pathText().startsWith(prefix))
            continue;
        Hash128 hash;
        hash.absorb(host->pathText());
        hash.absorb(host->changedAt.ticks);
        state += hash.low;
    }
    return state;
}

} // namespace nesoi
