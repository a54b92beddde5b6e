// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/voters.h"

#include "gossip/digest.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

bool VoterList::contains(NodeId id) const
{
    return std::ranges::binary_search(ids, id);
}

/// Of new lists with the same nodes, only the latest is kept: a tool may run one command on all nodes at once.
Voters::Voters(std::vector<VoterList> lists)
{
    std::ranges::sort(lists);
    m_lists = {lists.front()};
    for (auto list = lists.rbegin(); *list != lists.front() && m_lists.size() < maxLists; ++list) {
        if (std::ranges::find(m_lists.begin() + 1, m_lists.end(), list->ids, &VoterList::ids) == m_lists.end())
            m_lists.insert(m_lists.begin() + 1, *list);
    }
}

bool Voters::contains(NodeId id) const
{
    return std::ranges::any_of(m_lists, [id](const VoterList &list) { return list.contains(id); });
}

bool Voters::haveMajorityIn(std::span<const NodeId> nodes) const
{
    const auto isPresent = [nodes](NodeId id) { return std::ranges::find(nodes, id) != nodes.end(); };
    return std::ranges::all_of(m_lists, [&isPresent](const VoterList &list) {
        return list.ids.empty() || 2 * std::ranges::count_if(list.ids, isPresent) > std::ssize(list.ids);
    });
}

Voters Voters::proposing(std::vector<NodeId> ids, quint64 timeMs) const
{
    const quint64 edition = std::min(std::max(m_lists.back().edition + 1, timeMs), DigestEntry::endOfNumbers - 1);
    std::vector<VoterList> lists = m_lists;
    lists.push_back({.edition = edition, .ids = std::move(ids)});
    return Voters(std::move(lists));
}

Voters Voters::merge(const Voters &other) const
{
    const VoterList &oldest = std::max(m_lists.front(), other.m_lists.front());
    std::vector<VoterList> lists = m_lists;
    lists.insert(lists.end(), other.m_lists.begin(), other.m_lists.end());
    std::erase_if(lists, [&oldest](const VoterList &list) { return list < oldest; });
    return Voters(std::move(lists));
}

} // namespace nesoi
