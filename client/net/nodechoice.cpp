// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/nodechoice.h"

#include <utility>

namespace nesoi::client
{

NodeChoice::NodeChoice(std::size_t count, std::size_t first)
    : m_first(first)
    , m_node(first)
    , m_isTried(count, false)
    , m_acceptsOutdated(count == 1)
{
    select(first);
}

void NodeChoice::select(std::size_t node)
{
    m_node = node;
    m_isTried[node] = true;
}

NodeChoice::Step NodeChoice::skip(bool mayCatchUp, std::size_t preferred)
{
    if (mayCatchUp && !m_staleNode)
        m_staleNode = m_node;
    if (m_outdated)
        return Step::Search;
    if (!isTried(preferred)) { // Another request has found a node that works.
        select(preferred);
        return Step::Try;
    }
    for (std::size_t step = 1; step < m_isTried.size(); ++step) {
        if (const std::size_t next = (m_node + step) % m_isTried.size(); !m_isTried[next]) {
            select(next);
            return Step::Try;
        }
    }
    if (!m_staleNode || std::exchange(m_hasWaited, true))
        return Step::Fail;
    select(*m_staleNode);
    return Step::AwaitStale;
}

NodeChoice::Step NodeChoice::avoid(Outdated outdated, std::size_t preferred, bool maySearch)
{
    if (!m_outdated)
        m_outdated = std::move(outdated);
    if (isTried(preferred))
        return maySearch ? Step::Search : Step::UseOutdated;
    select(preferred); // Another request has found a better node meanwhile.
    return Step::Try;
}

NodeChoice::Outdated NodeChoice::takeOutdated()
{
    m_acceptsOutdated = true;
    m_node = m_outdated->node;
    return *std::exchange(m_outdated, std::nullopt);
}

} // namespace nesoi::client
