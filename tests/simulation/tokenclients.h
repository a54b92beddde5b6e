// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"

#include <optional>
#include <vector>

namespace nesoi::simulation
{

/// Administrators that create, edit, delete and rotate a few tokens at any live node, some at the same time.
class TokenClients
{
public:
    TokenClients(Cluster &cluster, quint64 seed);

    void start();
    void stop() { m_isRunning = false; }

    /// Returns what is wrong if a revoked secret is valid, or a secret was revoked without a reason. Only valid if all
    /// nodes have the same records. Revocations count only if the disk of a live node shows them.
    [[nodiscard]] std::optional<QByteArray> trouble() const;

private:
    [[nodiscard]] bool isMixed() const { return m_cluster.node(0).level() != currentLevel; }
    void writeOne();
    void put(SimulatedNode &node, const ResourcePath &token);
    [[nodiscard]] std::optional<QByteArray> troubleWith(const ResourcePath &token) const;

    Cluster &m_cluster;
    Random m_random;
    std::vector<ResourcePath> m_tokens;
    bool m_isRunning = false;
};

} // namespace nesoi::simulation
