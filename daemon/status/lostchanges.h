// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/member.h"
#include "history/historyservice.h"
#include "status/statusboard.h"

#include <future>
#include <map>
#include <span>
#include <vector>

namespace nesoi
{

/// Keeps the entries `change-overwritten` up to date.
///
/// Only a node that has stored the lost change can notice the loss, as a VersionJump. It asks the history what has
/// happened, and passes the entry to the other nodes (NodeReports). Each node ends the entry by its own data.
///
/// Threads: one.
class LostChanges
{
public:
    LostChanges(const Store &store, HistoryService &history, StatusBoard &board);

    /// Begins to look for the jumps of earlier runs.
    void load();
    /// jumps, changed: since the last call. now: the cluster's time, in microseconds since 1970.
    void update(const VersionJumps &jumps, std::span<const RecordPointer> changed, qint64 now);
    /// Adds those entries of other nodes that apply to this node's data. Those of the leader also replace known ones,
    /// so that all nodes show the same.
    void adopt(std::span<const StatusEntry> entries, bool areOfLeader);
    /// Returns the first entries, in the order of their paths.
    [[nodiscard]] std::vector<StatusEntry> first(size_t limit) const;

private:
    struct Search {
        VersionJump jump;
        bool isDeep = false; ///< The newest few versions were not enough.
        MonotonicMs pause = 1000; ///< Before the next attempt
        std::future<HistoryService::Found> found{};
    };

    void beginSearches();
    void endSearch(Search search);
    [[nodiscard]] RecordPointer findWinner(const VersionJump &jump) const;
    [[nodiscard]] bool applies(const ResourcePath &application, const StatusEntry &entry) const;
    void publish(qint64 now);

    const Store &m_store;
    HistoryService &m_history;
    StatusBoard &m_board;

    std::future<VersionJumps> m_earlierJumps;
    std::multimap<MonotonicMs, Search> m_pending; ///< By the time at which they are due.
    std::vector<Search> m_inFlight;
    std::map<ResourcePath, StatusEntry> m_entries; ///< By application; without the detail `policy`.
    bool m_hasChanged = false; ///< The board lacks a change of m_entries.
    MonotonicMs m_nextFullCheck = 0;
};

} // namespace nesoi
