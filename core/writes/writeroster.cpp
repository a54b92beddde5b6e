// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "writes/writeroster.h"

#include "gossip/level.h"
#include "gossip/message.h"

#include <algorithm>

namespace nesoi
{

std::optional<Copies> Copies::parse(QByteArrayView text)
{
    if (text == "majority")
        return Copies{0};
    const bool isNumber = std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; });
    const int count = isNumber ? text.toInt() : 0;
    return count >= 1 && count <= max ? std::optional(Copies{count}) : std::nullopt;
}

void RequiredCopies::addTo(WriteRequest &request) const
{
    request.copies = disks;
    request.needsVoters = needsVoters;
}

WriteRoster WriteRoster::of(const Cluster &cluster)
{
    WriteRoster roster{.majority = cluster.majority, .voters = cluster.voters};
    std::vector<WritePeer> suspects;
    bool hasCandidate = false;
    for (const Member &member : cluster.members) {
        const WritePeer peer{member.id, member.startedAtMs, member.address};
        hasCandidate = hasCandidate || (member.isLive() && member.priority > minPriority);
        if (member.id == cluster.self) {
            roster.self = peer;
        } else if (member.isLive() && member.level > 0 && member.address.port != 0) {
            (member.state == MemberState::Alive ? roster.peers : suspects).push_back(peer);
            if (member.level >= detourLevel) // Compat(0.5.0): Earlier releases ignore detours.
                roster.relays.push_back(peer);
            if (member.id == cluster.leader)
                roster.leader = peer;
        } else if (member.isLive() && member.startedAtMs != 0) {
            // Compat(0.1.0): Members of level 0 do not understand calls.
            ++roster.oldMembers;
            if (member.id == cluster.leader)
                roster.decidesHere = DecidedBy::Node;
        }
    }
    roster.suspects = suspects.size();
    roster.peers.insert(roster.peers.end(), suspects.begin(), suspects.end());
    if (cluster.leader == cluster.self)
        roster.decidesHere = cluster.isCutOff ? DecidedBy::Node : DecidedBy::Leader;
    else if (cluster.isReady && !hasCandidate)
        roster.decidesHere = DecidedBy::Node;
    return roster;
}

bool WriteRoster::hasVotersWith(std::span<const WritePeer> others) const
{
    std::vector<NodeId> ids{self.id};
    for (const WritePeer &other : others)
        ids.push_back(other.id);
    return voters.haveMajorityIn(ids);
}

Result<RequiredCopies, Problem> WriteRoster::require(Copies copies) const
{
    const bool needsVoters = copies.count == 0 && !hasVotersWith({});
    if (needsVoters && !hasVotersWith(peers))
        return Problem{503, "too-few-members",
                       "Nothing was stored. The write needs copies on a majority of the voters, but this node does not "
                       "see one: see /cluster, ask another node, or ask for a number of copies."};
    const int required = copies.count > 0 ? copies.count : std::max(majority, needsVoters ? 2 : 1);
    const int available = static_cast<int>(peers.size()) + 1;
    if (required <= available)
        return RequiredCopies{required, needsVoters};
    // Compat(0.1.0): Names the members that cannot count.
    const QByteArray old = oldMembers > 0 ? " Nodes of release 0.1.0 do not confirm copies: upgrade them." : "";
    return Problem{503, "too-few-members",
                   "Nothing was stored. The write needs " + QByteArray::number(required)
                       + " copies, but this node can get only " + QByteArray::number(available)
                       + ", its own included: see /cluster, ask another node, or ask for fewer copies." + old};
}

QByteArray describeTooFewDisks(int confirmed, int required)
{
    if (confirmed >= required)
        return "Too few voters";
    return "Only " + QByteArray::number(confirmed) + " of " + QByteArray::number(required) + " disks";
}

Problem tooFewCopies(int confirmed, int required)
{
    return {500, "too-few-copies",
            describeTooFewDisks(confirmed, required)
                + " have confirmed the write. It is not undone, and may still reach all nodes: see /cluster, "
                  "then read the resource or repeat the write."};
}

Problem misdatedWrite()
{
    return {500, "too-few-copies",
            "The cluster's time has jumped on this node, as after a pause of its machine. The write has a wrong "
            "timestamp, so its copies do not count. It is not undone, but may lose against an earlier write: read the "
            "resource, or repeat the write."};
}

Problem notStoredHere(const Problem &reason)
{
    return {.status = 500,
            .type = "too-few-copies",
            .detail
            = "Other nodes may have stored the write, but this node has not: read the resource on another node. "
                + reason.detail,
            .subtype = "not-stored-here"};
}

} // namespace nesoi
