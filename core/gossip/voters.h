// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/record.h"

#include <span>
#include <vector>

namespace nesoi
{

/// One declaration of the nodes that count for the majority.
struct VoterList {
    static constexpr size_t minSize = 3;
    static constexpr size_t maxSize = 9;

    quint64 edition = 0; ///< The cluster's time in ms, but above that of every list that its author knew.
    std::vector<NodeId> ids{}; ///< Ascending. Empty: all members count that have not left.

    [[nodiscard]] bool contains(NodeId id) const;

    auto operator<=>(const VoterList &) const = default;
};

/// The lists of voters that are in force: usually one, and during a change the old and the new ones. A majority needs
/// more than half of each list. docs/internals/voters.md explains why that leaves only one.
///
/// All operations only move forward in the order that merge() defines, so it does not matter how late, how often and
/// from which node a value arrives.
class Voters
{
public:
    static constexpr size_t maxLists = 4; ///< They fit into the smallest datagram.

    Voters() = default; ///< Nothing was ever declared.
    explicit Voters(std::vector<VoterList> lists); ///< lists: at least one.

    [[nodiscard]] const std::vector<VoterList> &lists() const { return m_lists; } ///< The oldest first.
    [[nodiscard]] const std::vector<NodeId> &latest() const { return m_lists.back().ids; }
    [[nodiscard]] bool isDeclared() const { return !latest().empty(); }
    [[nodiscard]] bool wasEverDeclared() const { return m_lists.back().edition != 0; }
    [[nodiscard]] bool isChanging() const { return m_lists.size() > 1; }
    [[nodiscard]] bool contains(NodeId id) const; ///< In any list.
    /// Returns whether some nodes are more than half of each list that is not empty.
    [[nodiscard]] bool haveMajorityIn(std::span<const NodeId> nodes) const;

    /// Returns these lists and a new one. ids: ascending. timeMs: lets the later of two concurrent changes win.
    [[nodiscard]] Voters proposing(std::vector<NodeId> ids, quint64 timeMs) const;
    /// Returns the latest list alone. This is safe once a majority has exactly these lists on disk.
    [[nodiscard]] Voters completed() const { return Voters({m_lists.back()}); }
    /// Returns the lists of both, without those that one of them has retired.
    [[nodiscard]] Voters merge(const Voters &other) const;

    bool operator==(const Voters &) const = default;

private:
    std::vector<VoterList> m_lists{VoterList()};
};

/// What one node tells another about the voters.
struct VotersNote {
    Voters voters{};
    bool isSaved = false; ///< The sender has exactly these lists on disk.
    bool wantsReply = false;
};

enum class VoterChange : quint8 {
    Agreed, ///< Needs a majority of the present voters.
    Forced, ///< Does without one if necessary.
};

} // namespace nesoi
