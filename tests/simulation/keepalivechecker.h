// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/store.h"
#include "timeline.h"
#include "writechecker.h"

#include <map>
#include <optional>

namespace nesoi::simulation
{

class SimulatedNode;

/// Checks that keep-alives undo no write, and that a crash neither expires nor revives a host. ExpiryChecker checks
/// that dead hosts expire in time.
class KeepAliveChecker
{
public:
    KeepAliveChecker(const Timeline &timeline, WriteChecker &writeChecker);

    /// Sets a host that never pauses. Call it only if the faults of the run let its heartbeats reach all nodes.
    void setSteadyHost(const std::optional<ResourcePath> &host) { m_steadyHost = host; }

    /// A node has accepted a keep-alive. put: the last PUT of its client.
    void accepted(const Record &keepAlive, const RecordPointer &put);
    void committed(const SimulatedNode &node, const Commit &commit);
    void check(const SimulatedNode &node); ///< Call it often for each running node.
    [[nodiscard]] VirtualTime lastDeathAt() const; ///< Returns when a node last had to store the expiry of a host.

private:
    struct Death {
        RecordPointer host;
        VirtualTime at = 0;
        quint64 life = 0;
        bool isStored = false; ///< The node has had the time to write it.
    };

    void checkChange(const SimulatedNode &node, const Change &change);

    const Timeline &m_timeline;
    WriteChecker &m_writeChecker;
    std::optional<ResourcePath> m_steadyHost;
    std::map<quint64, RecordPointer> m_puts; ///< By the fingerprint of the keep-alive.
    std::map<int, std::map<ResourcePath, Death>> m_deaths; ///< Of hosts that were kept alive, by node.
};

} // namespace nesoi::simulation
