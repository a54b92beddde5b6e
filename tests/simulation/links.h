// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"

#include <vector>

namespace nesoi::simulation
{

/// The running nodes, and the links that work between them at one moment.
class Links
{
public:
    Links() = default;
    explicit Links(Cluster &cluster);

    /// Returns these links, and one more for each way through other nodes.
    [[nodiscard]] Links withDetours() const;
    /// Returns the nodes with which a running node has links in both directions, itself included.
    [[nodiscard]] NodeIds partnersOf(const SimulatedNode &node) const;

    bool operator==(const Links &) const = default;

private:
    struct Sender {
        NodeId id{};
        quint64 life = 0;
        std::vector<char> reaches{}; ///< By the number of the receiver.

        bool operator==(const Sender &) const = default;
    };
    std::vector<Sender> m_senders; ///< By number. A node that is down reaches none.
};

} // namespace nesoi::simulation
