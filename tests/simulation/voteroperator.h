// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"

#include <QByteArray>

#include <optional>

namespace nesoi::simulation
{

/// An operator who declares the voters before the first fault, and changes them later. If a list has lost its majority
/// for good, the operator forces a new one.
class VoterOperator
{
public:
    explicit VoterOperator(Cluster &cluster);
    Q_DISABLE_COPY_MOVE(VoterOperator)

    /// Asks a node to hand over, add or remove votes, or seldom to undo the declaration. The node may refuse.
    void change(SimulatedNode &node, Random &random);
    /// Returns what is wrong if the live nodes do not have the same single list, and a majority by it.
    [[nodiscard]] std::optional<QByteArray> trouble() const;

private:
    void watchForLoss(VirtualTime since);
    [[nodiscard]] bool canAnyListDecide() const;

    Cluster &m_cluster;
};

} // namespace nesoi::simulation
