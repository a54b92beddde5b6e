// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"
#include "links.h"

#include <QtGlobal>

#include <map>

namespace nesoi::simulation
{

/// Checks that two separated groups never both act as a majority. Two nodes are separated if no member has been
/// connected with both of them within the time to notice a cut, directly or through a node that has changed sides
/// since. Until a node knows the voters, a one-way link to it counts as a connection. This check counts no votes.
///
/// It applies from the moment when all data files have the same voters. After one of the following events, it leaves
/// out each two nodes with different lists or with none, until all data files have the same voters again:
///  - The declaration is undone, or a node bootstraps a cluster.
///  - A data file is put back to before a change of the list.
///  - A voter's data file exists twice.
class SplitBrainChecker
{
public:
    enum class Scope : quint8 { WithVoters, Always };

    explicit SplitBrainChecker(Cluster &cluster, Scope scope = Scope::WithVoters);
    Q_DISABLE_COPY_MOVE(SplitBrainChecker)

private:
    struct Machine {
        NodeIds partners{}; ///< By m_links.
        std::map<NodeId, VirtualTime> lostAt{}; ///< When each former partner was last one.
        VoterLists lists{};
        VirtualTime fileReplacedAt = 0;
        bool hasData = false;
    };

    void watch();
    void watchLinks();
    void passOnContacts();
    void watchDataFiles();
    [[nodiscard]] NodeIds recentPartnersOf(const SimulatedNode &node);
    void check(const SimulatedNode &left, const SimulatedNode &right);

    Cluster &m_cluster;
    const Scope m_scope;
    Links m_links;
    std::map<int, Machine> m_machines;
    bool m_mayListsDiverge = true;
};

} // namespace nesoi::simulation
