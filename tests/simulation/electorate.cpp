// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "electorate.h"

#include "gossip/wirecodec.h"
#include "simulatednode.h"

#include <algorithm>

namespace nesoi::simulation
{

namespace
{

constexpr qsizetype kindOffset = 3; // In a datagram.

} // namespace

bool hasMostOfEach(const VoterLists &lists, const NodeIds &group)
{
    return std::ranges::all_of(lists, [&group](const std::vector<NodeId> &list) {
        const auto present = std::ranges::count_if(list, [&group](NodeId id) { return group.contains(id); });
        return list.empty() || present * 2 > std::ssize(list);
    });
}

bool haveMostOfEach(const VoterLists &lists, const std::vector<NodeIds> &disks)
{
    return std::ranges::all_of(lists, [&disks](const std::vector<NodeId> &list) {
        // Copies of a data file share an id, so neither the disks nor the ids alone give the number.
        const auto ofVoters = std::ranges::count_if(
            disks, [&list](const NodeIds &ids) { return std::ranges::find_first_of(list, ids) != list.end(); });
        const auto voters = std::ranges::count_if(list, [&disks](NodeId id) {
            return std::ranges::any_of(disks, [id](const NodeIds &ids) { return ids.contains(id); });
        });
        return list.empty() || std::min(ofVoters, voters) * 2 > std::ssize(list);
    });
}

void Electorate::received(const QByteArray &datagram)
{
    Decoder header(QByteArrayView(datagram).sliced(kindOffset));
    if (static_cast<MessageKind>(header.byte()) != MessageKind::Ack) // Others may come over a one-way link.
        return;
    header.fixed32();
    Sender &sender = m_senders[{header.fixed64()}];
    const quint64 generation = header.number();
    if (const std::pair progress(generation, header.number()); progress > sender.progress)
        sender = {.progress = progress};
}

void Electorate::age(VirtualTime time, VirtualTime forgetAfter)
{
    for (auto &[id, sender] : m_senders)
        sender.silence += time;
    std::erase_if(m_senders, [forgetAfter](const auto &sender) { return sender.second.silence >= forgetAfter; });
}

bool Electorate::mayBeMajority(const SimulatedNode &node, const NodeIds &group) const
{
    if (node.hasVoters())
        return hasMostOfEach(node.voterLists(), group);
    const auto &departed = node.world().departed;
    const auto others = std::ranges::count_if(m_senders, [&](const auto &sender) {
        const auto departure = departed.find(sender.first);
        return !group.contains(sender.first)
            && (departure == departed.end() || departure->second < sender.second.progress.first)
            && !node.world().replaced.contains(sender.first);
    });
    return std::ssize(group) > others;
}

} // namespace nesoi::simulation
