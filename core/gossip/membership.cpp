// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/membership.h"

#include "gossip/level.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr double suspectPhi = 1.5; // Happens once in thirty heartbeats. A probe costs only 40 bytes.
constexpr int minProbes = 9; // With 5 % loss each way, all of them are lost once in a thousand million suspicions.
// Unanswered probes after which a suspect is dead if another member also considers it dead.
constexpr int probesAfterReport = 3;
constexpr int suspicionIntervals = 2;
constexpr int probesPerInterval = 5;
constexpr MonotonicMs lateHeartbeatIntervals = 30; // The last heartbeat of a stopped member has spread by then.

/// Inserts an id into a sorted list, or erases it.
void insertOrErase(std::vector<NodeId> &ids, NodeId id, bool put)
{
    const auto place = std::ranges::lower_bound(ids, id);
    const bool isThere = place != ids.end() && *place == id;
    if (put && !isThere)
        ids.insert(place, id);
    else if (!put && isThere)
        ids.erase(place);
}

} // namespace

QByteArrayView toText(MemberState state)
{
    switch (state) {
    case MemberState::Alive:
        return "alive";
    case MemberState::Suspect:
        return "suspect";
    case MemberState::Dead:
        return "dead";
    case MemberState::Left:
        return "left";
    }
    Q_UNREACHABLE();
}

Membership::Membership(const Settings &settings)
    : m_settings(settings)
    , m_phiSettings(settings.intervalMs)
    , m_suspectDeviations(PhiDetector::deviations(std::min(suspectPhi, settings.phiThreshold)))
    , m_deadDeviations(PhiDetector::deviations(settings.phiThreshold))
{
}

KnownMember *Membership::reportHeartbeat(NodeId id, quint64 generation, quint64 heartbeat, bool down, MonotonicMs now)
{
    KnownMember *member = find(id);
    if (!member) {
        if (down)
            return nullptr;
        if (m_members.size() >= m_settings.maxMembers) {
            ++m_refused;
            return nullptr;
        }
        member = &add(id, now);
    }
    if (generation > member->generation) {
        resetForGeneration(*member, generation, now);
        member->heartbeat = heartbeat;
        if (down)
            setState(*member, MemberState::Dead, now);
        return member;
    }
    if (generation < member->generation || member->state == MemberState::Left)
        return member;
    const bool isNews = heartbeat > member->heartbeat;
    if (down)
        suspectOnReport(*member, heartbeat, now);
    if (down || !isNews)
        return member;
    member->heartbeat = heartbeat;
    if (member->state == MemberState::Dead)
        member->detector = PhiDetector(m_phiSettings, now); // The silence was no gap between heartbeats.
    else
        member->detector.reportHeartbeat(now);
    setState(*member, MemberState::Alive, now);
    if (now - member->liveSince > lateHeartbeatIntervals * m_settings.intervalMs)
        member->mayBePredecessor = false; // It runs beside this node, whichever address it reports.
    return member;
}

KnownMember *Membership::addDead(const RosterEntry &entry, MonotonicMs now)
{
    if (KnownMember *known = find(entry.id)) {
        if (!known->canBeReached() && known->generation <= entry.generation) { // Only a digest has named it.
            known->address = entry.address;
            updateLists(*known);
        }
        return nullptr;
    }
    if (entry.downMs >= m_settings.forgetAfterMs)
        return nullptr;
    KnownMember *member = reportHeartbeat(entry.id, entry.generation, 0, false, now);
    if (!member)
        return nullptr;
    member->address = entry.address;
    member->details.version = entry.version;
    member->level = VersionAndLevel::parse(entry.version).level;
    member->isLevelKnown = !entry.version.isEmpty();
    setState(*member, MemberState::Dead, now - entry.downMs);
    return member;
}

/// Handles the report of another member that a member is dead. If the reporting member has equally recent heartbeats,
/// the member becomes suspect and is probed.
void Membership::suspectOnReport(KnownMember &member, quint64 heartbeat, MonotonicMs now)
{
    if (heartbeat < member.heartbeat)
        return;
    member.heartbeat = heartbeat; // Late heartbeats of a dead member are no sign of life.
    if (!member.isLive())
        return;
    setState(member, MemberState::Suspect, now);
    member.isReportedDead = true;
}

void Membership::suspect(KnownMember &member, MonotonicMs now)
{
    if (member.state == MemberState::Alive)
        setState(member, MemberState::Suspect, now);
}

bool Membership::updateDetails(const MemberDetails &details, MonotonicMs now)
{
    KnownMember *member = reportHeartbeat(details.id, details.generation, 0, details.left, now);
    if (!member || details.generation != member->generation || details.revision <= member->details.revision)
        return false;
    member->details = details;
    const VersionAndLevel told = VersionAndLevel::parse(details.version);
    member->level = told.level;
    member->isLevelKnown = member->isLevelKnown || !details.version.isEmpty(); // A removal may have none.
    member->data = told.data;
    if (details.isAdvertised || !member->hasSourceAddress)
        member->address = details.address;
    else
        member->address.port = details.address.port;
    updateLists(*member);
    if (details.left)
        setState(*member, MemberState::Left, now);
    return true;
}

void Membership::updateAddress(KnownMember &member, const NetworkAddress &source)
{
    if (member.details.isAdvertised)
        return;
    member.hasSourceAddress = true;
    NetworkAddress address = source;
    if (member.details.revision != 0)
        address.port = member.details.address.port;
    if (member.address == address)
        return;
    member.address = address;
    updateLists(member);
}

void Membership::advance(MonotonicMs now)
{
    while (!m_due.empty() && m_due.begin()->first <= now) {
        KnownMember &member = *find(m_due.begin()->second);
        if (!member.isLive() && member.downMs(now) >= m_settings.forgetAfterMs)
            forget(member);
        else
            updateState(member, now);
    }
}

/// Updates the state of a member by the time since its last heartbeat, and schedules the next update.
void Membership::updateState(KnownMember &member, MonotonicMs now)
{
    if (member.state == MemberState::Alive && now >= member.detector.reaches(m_suspectDeviations))
        setState(member, MemberState::Suspect, now);
    if (member.state == MemberState::Suspect && isConfirmedDead(member, now)) {
        setState(member, MemberState::Dead, now);
        member.wasSeenDying = true;
        m_died.push_back(member.id);
    }
    if (member.state == MemberState::Alive)
        schedule(member, member.detector.reaches(m_suspectDeviations)); // Further heartbeats can only delay this.
    else if (member.state == MemberState::Suspect)
        schedule(member, now + 1);
    else
        schedule(member, std::max(member.since + member.keptMs + m_settings.forgetAfterMs, now + 1));
}

/// Returns whether a suspect is dead.
bool Membership::isConfirmedDead(const KnownMember &member, MonotonicMs now) const
{
    if (member.isReportedDead && member.probes >= probesAfterReport)
        return true;
    return member.probes >= minProbes && now - member.since >= suspicionIntervals * m_settings.intervalMs
        && now >= member.detector.reaches(m_deadDeviations);
}

std::vector<KnownMember *> Membership::takeDueProbes(MonotonicMs now, size_t max)
{
    std::vector<KnownMember *> due;
    for (const NodeId id : m_suspects) {
        if (due.size() == max)
            break;
        KnownMember &member = *find(id);
        if (member.probes > 0 && now - member.lastProbe < probeInterval())
            continue;
        member.lastProbe = now;
        ++member.probes;
        due.push_back(&member);
    }
    return due;
}

MonotonicMs Membership::probeInterval() const
{
    return m_settings.intervalMs / probesPerInterval;
}

std::vector<NodeId> Membership::takeDied()
{
    return std::exchange(m_died, {});
}

void Membership::discountPause(MonotonicMs silence)
{
    for (const auto &member : m_members) {
        member->detector.discountPause(silence);
        if (member->state == MemberState::Suspect)
            member->since += silence;
    }
}

KnownMember *Membership::find(NodeId id)
{
    return const_cast<KnownMember *>(std::as_const(*this).find(id));
}

const KnownMember *Membership::find(NodeId id) const
{
    const auto place = std::ranges::lower_bound(m_ids, id);
    return place == m_ids.end() || *place != id ? nullptr : m_members[static_cast<size_t>(place - m_ids.begin())].get();
}

std::span<const std::unique_ptr<KnownMember>> Membership::within(const IdRange &range) const
{
    const auto first = std::ranges::lower_bound(m_ids, range.first);
    const auto last = std::ranges::upper_bound(m_ids, range.last);
    return all().subspan(static_cast<size_t>(first - m_ids.begin()), static_cast<size_t>(last - first));
}

KnownMember &Membership::add(NodeId id, MonotonicMs now)
{
    const auto place = std::ranges::lower_bound(m_ids, id) - m_ids.begin();
    m_ids.insert(m_ids.begin() + place, id);
    auto member = std::make_unique<KnownMember>(KnownMember{.id = id, .detector = PhiDetector(m_phiSettings, now)});
    KnownMember &added = **m_members.insert(m_members.begin() + place, std::move(member));
    added.since = now;
    added.knownSince = now;
    schedule(added, now);
    return added;
}

void Membership::forget(KnownMember &member)
{
    m_due.erase({member.nextCheck, member.id});
    insertOrErase(m_lost, member.id, false);
    const auto place = std::ranges::lower_bound(m_ids, member.id) - m_ids.begin();
    m_ids.erase(m_ids.begin() + place);
    m_members.erase(m_members.begin() + place);
    ++m_revision;
}

void Membership::setState(KnownMember &member, MemberState state, MonotonicMs now)
{
    if (member.state == state)
        return;
    const bool wasLive = member.isLive();
    member.state = state;
    member.since = now;
    member.keptMs = 0;
    if (!wasLive)
        member.liveSince = now;
    member.probes = 0;
    member.isReportedDead = false;
    schedule(member, now);
    if (state == MemberState::Suspect)
        m_suspects.insert(member.id);
    else
        m_suspects.erase(member.id);
    if (member.isLive() != wasLive) // Suspects are live, so suspicion alone changes neither peers nor votes.
        updateLists(member);
}

void Membership::resetForGeneration(KnownMember &member, quint64 generation, MonotonicMs now)
{
    setState(member, MemberState::Alive, now);
    KnownMember another{.id = member.id, .generation = generation, .detector = PhiDetector(m_phiSettings, now)};
    // Most nodes come back at the same address. Otherwise the details will correct it.
    another.address = member.address;
    another.clock = member.clock; // The clock of the machine, which has not been restarted.
    another.level = member.level; // A restart must not turn features off.
    another.isLevelKnown = member.isLevelKnown;
    another.mayBePredecessor = member.mayBePredecessor;
    another.firstRun = member.firstRun;
    another.knownSince = member.knownSince;
    another.since = now;
    another.liveSince = now;
    another.nextCheck = member.nextCheck;
    member = std::move(another);
    updateLists(member);
}

void Membership::schedule(KnownMember &member, MonotonicMs at)
{
    auto entry = m_due.extract({member.nextCheck, member.id});
    member.nextCheck = at;
    if (entry.empty()) {
        m_due.insert({at, member.id});
        return;
    }
    entry.value().first = at;
    m_due.insert(std::move(entry));
}

/// Updates peers() and lost() after a change of the member, and the revision.
void Membership::updateLists(const KnownMember &member)
{
    insertOrErase(m_peers, member.id, member.canBeReached() && member.isLive());
    insertOrErase(m_lost, member.id, member.canBeReached() && member.state == MemberState::Dead);
    ++m_revision;
}

} // namespace nesoi
