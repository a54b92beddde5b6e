// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "electorate.h"
#include "store/record.h"
#include "timeline.h"
#include "writechecker.h"

#include <QByteArray>

#include <functional>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace nesoi::simulation
{

class SimulatedNode;

/// Checks that a node expires no host for a silence that a cut may have caused: before it has detected the cut, while
/// it is cut off, and while it catches up. Also checks that this ends in time. The same holds for reaping, but without
/// an end.
class CutOffChecker
{
public:
    CutOffChecker(const Timeline &timeline, WriteChecker &writeChecker);

    using Nodes = std::vector<SimulatedNode *>;
    /// Turns the checks on. running: returns the nodes that are up.
    void start(std::function<Nodes()> running) { m_running = std::move(running); }

    void received(const SimulatedNode &node, const QByteArray &datagram);
    void ticked(const SimulatedNode &node);
    /// due: the real end of its ttl, if the clocks allow a node to know it.
    void died(const SimulatedNode &node, const Record &host, std::optional<VirtualTime> due);
    void reaped(const SimulatedNode &node, const Record &host);

    /// Returns the last time at which a node has held back all expiries.
    [[nodiscard]] VirtualTime heldAt(const SimulatedNode &node) { return stateOf(node).heldAt; }

private:
    struct State {
        quint64 life = 0;
        NodeId id{};
        std::map<quint64, VirtualTime> heardAt{}; ///< By the id of the sender.
        VirtualTime aloneAt = 0; ///< When it may last have been a majority of one.
        VirtualTime heldAt = 0;
        std::optional<VirtualTime> waitedAfterLeapAt{}; ///< When it last expired no host, as its time had leapt.
        std::optional<VirtualTime> cutAt{}; ///< Until it has caught up.
        bool hasTicked = false;
        VirtualTime lastCutOff = 0;
        NodeIds minority{}; ///< The members with which it was last cut off. Empty once they may be a majority.
        struct Others {
            VirtualTime at = 0;
            std::map<QByteArray, RecordVersion> hosts{}; ///< The versions that all other nodes had at least.
            quint64 lives = 0; ///< Of all nodes.
        };
        Others latest{}; ///< Taken each second while this node is cut off.
        Others missed{}; ///< The one before. A comparison that ends the hold has begun after it.
    };
    [[nodiscard]] State &stateOf(const SimulatedNode &node);
    [[nodiscard]] bool mustHold(const SimulatedNode &node, const State &state) const;
    void checkConfirmed(const SimulatedNode &node, const Record &host, VirtualTime due);
    void violated(const SimulatedNode &node, const Record &host, const char *why);

    const Timeline &m_timeline;
    WriteChecker &m_writeChecker;
    std::function<Nodes()> m_running;
    std::map<int, State> m_states; ///< By node.
};

} // namespace nesoi::simulation
