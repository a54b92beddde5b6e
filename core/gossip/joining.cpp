// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/joining.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

/// Returns whether a member is known to have the cluster's data.
bool holdsData(const KnownMember &member)
{
    if (member.details.revision == 0 || member.data != DataState::Complete)
        return false;
    // Compat(0.1.0): A member of level 0 only shows whether it is ready.
    return member.level > 0 || member.details.priority != minPriority || member.comparedHeartbeat;
}

/// Returns how much of the cluster's data a node has at its start.
DataState dataStateOf(Joining::DataFile file)
{
    if (file.isMarked)
        return DataState::Complete;
    return file.hasRecords ? DataState::Partial : DataState::None; // An earlier start may have copied a part.
}

} // namespace

Joining::Joining(BeginAlone beginAlone, DataFile file)
    : m_beginAlone(beginAlone)
    , m_state(dataStateOf(file))
    , m_isComplete(m_state == DataState::Complete)
{
}

/// Begins a new cluster if nothing shows that one exists. That needs no patience if all members propose it. A proposal
/// lists the members that its sender knows, so none of them waits for a silent seed then.
Joining::Decision Joining::advance(const Membership &members, const Facts &facts)
{
    Decision decision;
    if (m_isComplete)
        return decision;
    const auto showsCluster
        = [](const auto &member) { return holdsData(*member) || member->data == DataState::Partial; };
    if (facts.hasRecords || std::ranges::any_of(members.all(), showsCluster))
        decision.publishesState = noteClusterFound();
    const bool isAllowed = mayBegin(members);
    const bool proposes = isAllowed && facts.areSeedsKnown;
    decision.sendsProposal = !std::exchange(m_proposesCluster, proposes) && proposes;
    const auto agrees = [](const auto &member) { return member->proposesCluster; };
    decision.beginsCluster
        = isAllowed && (facts.runningMs >= patience || (proposes && std::ranges::all_of(members.all(), agrees)));
    m_isComplete = decision.beginsCluster;
    return decision;
}

bool Joining::noteSender(const KnownMember &sender)
{
    return holdsData(sender) && noteClusterFound();
}

bool Joining::mayCompareWith(const KnownMember &member, const Membership &members, MonotonicMs runningMs) const
{
    if (hasData() || holdsData(member))
        return true;
    // Compat(0.1.0): A member of level 0 that has no other peer is not ready before this node is, even with the data.
    return member.details.revision != 0 && member.level == 0 && runningMs >= patience
        && std::ranges::none_of(members.all(), [](const auto &other) { return other->isLive() && holdsData(*other); });
}

bool Joining::takeDataToMark()
{
    return m_isComplete && !hasData() && !std::exchange(m_isMarking, true);
}

bool Joining::marked(bool isOnDisk)
{
    m_isMarking = false;
    if (!isOnDisk || !m_isComplete)
        return false;
    m_state = DataState::Complete;
    return true;
}

/// Records that the node lacks data that exists. Returns whether state() has changed.
bool Joining::noteClusterFound()
{
    if (m_isComplete || m_state != DataState::None)
        return false;
    m_state = DataState::Partial;
    m_proposesCluster = false;
    return true;
}

/// Returns whether --begin-alone allows a new cluster, given the data of this node and of the live members.
bool Joining::mayBegin(const Membership &members) const
{
    const auto isNoObstacle = [this](DataState data) {
        return data == DataState::None || (m_beginAlone == BeginAlone::Always && data == DataState::Partial);
    };
    return m_beginAlone != BeginAlone::Never && isNoObstacle(m_state)
        && std::ranges::all_of(members.all(),
                               [&](const auto &member) { return !member->isLive() || isNoObstacle(member->data); });
}

} // namespace nesoi
