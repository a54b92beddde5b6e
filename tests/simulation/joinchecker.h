// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"

#include <set>
#include <vector>

namespace nesoi::simulation
{

/// Checks that a node with a new data file serves only when it has what all established files had before it came.
/// The exception is a node that may begin a cluster: it has nothing, and has found no data at its seeds.
class JoinChecker
{
public:
    explicit JoinChecker(Cluster &cluster);

private:
    void started(const SimulatedNode &node);
    void serves(const SimulatedNode &node);
    void findCommon();
    void keepWhatIsHeldBy(const SimulatedNode &node);
    [[nodiscard]] bool mayBegin(const SimulatedNode &node) const;
    [[nodiscard]] bool isLatest(const Record &record) const;

    Cluster &m_cluster;
    std::vector<RecordPointer> m_common; ///< Records that all established files have had since m_joining was empty.
    std::set<int> m_joining; ///< Nodes that do not serve with their new file yet.
    std::set<int> m_new; ///< Nodes that had a new file since m_joining was empty.
};

} // namespace nesoi::simulation
