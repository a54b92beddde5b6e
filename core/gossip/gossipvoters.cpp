// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// How the declared voters change, and how they reach all nodes (docs/internals/voters.md).

#include "gossip/gossipnode_p.h"
#include "gossip/wirecodec.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr size_t votersFanout = 8; // Other members hear of a change in their next round.
constexpr int notesPerInterval = 5;
constexpr MonotonicMs recentComparisonIntervals = 30;

Problem badVoters(QByteArray detail)
{
    return {409, "bad-voters", std::move(detail)};
}

/// A member that never leads because of its setting shows its readiness by keeping up with the data and the voters.
bool canBecomeVoter(const KnownMember &member, const Voters &voters, MonotonicMs comparedSince)
{
    const bool keepsUp = member.comparedAt >= comparedSince
        && (!voters.wasEverDeclared() || member.voters == KnownMember::VotersState::Confirmed);
    return member.isLive() && member.details.revision != 0 && member.data == DataState::Complete
        && member.level >= votersLevel && (member.canLead() || keepsUp);
}

} // namespace

// ---- Changes

std::optional<Problem> GossipNode::declareVoters(std::vector<NodeId> ids, VoterChange change, MonotonicMs now)
{
    d->setTime(now);
    std::ranges::sort(ids);
    ids.erase(std::ranges::unique(ids).begin(), ids.end());
    const bool overrides = change == VoterChange::Forced && (isCutOff() || d->voters.isChanging());
    if (d->hasLeft || !hasData() || !d->isHealthy)
        return Problem{503, "not-ready", "This node cannot change the voters now: ask one that is ready."};
    if (isCutOff() && !overrides)
        return Problem{409, "no-majority",
                       "This node sees no majority: ask another one, or start the missing nodes. If most voters are "
                       "lost for good, make sure that they stay off, and use --force (?force=true)."};
    // Compat(0.1.0): Its data file names no members that one could remove. A list would undo the voters of the others.
    if (overrides && ids.empty() && d->past == Roster::Past::Unnamed) {
        d->past = Roster::Past::Named;
        d->hasVotersToSave = true;
        return std::nullopt;
    }
    const bool allowsOldMembers = ids.empty() || (overrides && d->voters.isDeclared());
    if (auto problem = checkLevel(members(now), allowsOldMembers ? 0 : votersLevel, "Declaring voters"))
        return problem;
    if (ids == d->voters.latest() && !overrides)
        return std::nullopt;
    if (d->voters.isChanging() && !overrides)
        return Problem{409, "voters-changing",
                       "The last change of the voters is not complete: repeat this in a few seconds. If it stays so, "
                       "see nesoi status."};
    if (auto problem = ids.empty() ? std::nullopt : d->checkNewVoters(ids, change))
        return problem;

    const auto timeMs = static_cast<quint64>(std::max<qint64>(d->clusterTimeUs(), 0) / 1000);
    const Voters proposed = d->voters.proposing(std::move(ids), timeMs);
    if ((proposed.isDeclared() || !overrides) && !d->isMajority(proposed.completed(), &KnownMember::isLive))
        return badVoters("The live nodes would be no majority after this change: start or remove the dead ones first.");
    d->setVoters(overrides ? proposed.completed() : proposed);
    return std::nullopt;
}

std::optional<Problem> GossipNode::Private::checkNewVoters(const std::vector<NodeId> &ids, VoterChange change) const
{
    const MonotonicMs lately = now - recentComparisonIntervals * settings.intervalMs;
    const auto others
        = std::ranges::count_if(members.all(), [&](const auto &one) { return canBecomeVoter(*one, voters, lately); });
    const bool areLastNodes = change == VoterChange::Forced && voters.wasEverDeclared() && std::ssize(ids) > others;
    if (ids.size() < VoterList::minSize && !areLastNodes)
        return badVoters("A cluster needs at least three voters, not " + QByteArray::number(ids.size())
                         + ": start or name more nodes.");
    if (ids.size() > VoterList::maxSize)
        return badVoters("A cluster can have at most nine voters: name three or five of its nodes.");
    for (const NodeId id : ids) {
        const KnownMember *member = members.find(id);
        if (id != self.id && !voters.contains(id) && (!member || !canBecomeVoter(*member, voters, lately)))
            return badVoters("Node " + id.toHex()
                             + " is not ready, or runs an older release: see nesoi status, or name other nodes.");
    }
    return std::nullopt;
}

const Voters &GossipNode::voters() const
{
    return d->voters;
}

bool GossipNode::areVotersChanging() const
{
    return d->voters.isChanging() || d->voters != d->savedVoters
        || (d->voters.isDeclared() && !isCutOff() && !d->areVotersConfirmed());
}

void GossipNode::Private::setVoters(Voters next)
{
    if (next == voters)
        return;
    voters = std::move(next);
    hasVotersToSave = true;
    for (const auto &member : members.all())
        member->voters = std::min(member->voters, KnownMember::VotersState::Unconfirmed);
}

bool GossipNode::takeVotersToSave()
{
    return std::exchange(d->hasVotersToSave, false);
}

void GossipNode::votersSaved(const Voters &voters)
{
    if (voters == d->savedVoters)
        return;
    d->savedVoters = voters;
    size_t others = 0;
    for (const NodeId peer : d->randomPeers(d->members.peers().size())) {
        if (d->voters.contains(peer) || ++others <= votersFanout)
            d->sendVoters(*d->members.find(peer), false);
    }
    d->completeVoterChange();
}

bool GossipNode::Private::areVotersConfirmed() const
{
    const auto hasConfirmed = [](const KnownMember &one) { return one.voters == KnownMember::VotersState::Confirmed; };
    return voters == savedVoters && isMajority(voters, hasConfirmed);
}

void GossipNode::Private::completeVoterChange()
{
    if (voters.isChanging() && areVotersConfirmed())
        setVoters(voters.completed());
}

// ---- Notes

/// Sends the lists to each member that is heard, until it has confirmed them. An idle cluster sends nothing.
void GossipNode::Private::exchangeVoters(const Message &message, KnownMember &sender)
{
    using enum KnownMember::VotersState;
    // Compat(0.4.0): Tests run nodes of lower levels, which skip notes.
    if (self.level < votersLevel)
        return;
    if (const std::optional<VotersNote> &note = message.voters) {
        setVoters(voters.merge(note->voters));
        sender.voters = note->isSaved && note->voters == voters ? Confirmed : Unconfirmed;
        completeVoterChange();
        if (note->wantsReply)
            sendVoters(sender, false);
    } else if (((voters.wasEverDeclared() && sender.voters != Confirmed) || awaitsVotersOf(sender))
               && now >= sender.nextVotersNote) {
        sendVoters(sender, true);
    }
}

/// A new node asks for the voters before it copies the data. Otherwise it might serve without knowing them.
bool GossipNode::Private::awaitsVotersOf(const KnownMember &member) const
{
    return !joining.isComplete() && std::min(self.level, member.level) >= votersLevel
        && member.data == DataState::Complete && member.voters == KnownMember::VotersState::Unknown;
}

/// Like a push, a note tells its receiver that it is heard. So a dead member gets none.
void GossipNode::Private::sendVoters(KnownMember &to, bool wantsReply)
{
    // Compat(0.4.0): It would never reply.
    if (!to.isLive() || !to.canBeReached() || (to.isLevelKnown && to.level < votersLevel))
        return;
    if (wantsReply)
        to.nextVotersNote = now + settings.intervalMs / notesPerInterval;
    const VotersNote note{.voters = voters, .isSaved = voters == savedVoters, .wantsReply = wantsReply};
    send(to.address, encode({.header = header(MessageKind::Voters, WireFormat::V3), .voters = note}, cluster));
}

} // namespace nesoi
