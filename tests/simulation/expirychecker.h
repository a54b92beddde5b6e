// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cutoffchecker.h"
#include "keepalivechecker.h"
#include "store/expiryindex.h"
#include "timeline.h"
#include "writechecker.h"

#include <map>

namespace nesoi::simulation
{

class SimulatedNode;

/// Records when hosts with a ttl were really refreshed, regardless of wrong clocks, and checks when nodes consider them
/// dead.
class ExpiryChecker
{
public:
    /// Each node must notice a death within this time.
    static constexpr VirtualTime accuracy = second;

    ExpiryChecker(const Timeline &timeline, WriteChecker &writeChecker);

    /// The expected accuracy with these clocks.
    enum class Clocks : quint8 {
        Right, ///< Deaths are neither early nor late.
        OneWrong, ///< The same, once all nodes have measured them.
        ManyWrong, ///< A host is dead at the latest when its ttl has passed since its record arrived at a node.
    };
    void setClocks(Clocks clocks) { m_clocks = clocks; }
    /// Without faults, the wait for a majority excuses no late death.
    void setFlawless(bool isFlawless) { m_isFlawless = isFlawless; }
    [[nodiscard]] CutOffChecker &cutOffs() { return m_cutOffs; }
    [[nodiscard]] KeepAliveChecker &keepAlives() { return m_keepAlives; }

    void written(const Record &record);
    void died(const SimulatedNode &node, const Record &host); ///< A node has reported a death.
    void reaped(const SimulatedNode &node, const Record &host); ///< A node is about to delete a host.
    /// Checks whether a node considers hosts alive that should be dead.
    void check(const SimulatedNode &node);
    /// Call it before each round of check(), with the nodes that are up.
    void noteCopies(const CutOffChecker::Nodes &running);

private:
    struct Host {
        VirtualTime writtenAt;
        Lifetime lifetime;
    };
    /// Returns what is known of a host; null if it may live and die at any time.
    [[nodiscard]] const Host *find(const Record &host) const;
    [[nodiscard]] bool areAgesRight(const Host &host) const;
    void checkTime(const SimulatedNode &node, const Record &host, bool isReaped);

    const Timeline &m_timeline;
    WriteChecker &m_writeChecker;
    CutOffChecker m_cutOffs{m_timeline, m_writeChecker};
    KeepAliveChecker m_keepAlives{m_timeline, m_writeChecker};
    Clocks m_clocks = Clocks::Right;
    bool m_isFlawless = false;
    VirtualTime m_confusedUntil = 0; ///< Until then, a node may take a copy's start for that of the member.
    std::map<quint64, Host> m_hosts; ///< Hosts with a ttl, by the fingerprint of their record.
    std::map<int, VirtualTime> m_upSince; ///< SimulatedNode::upSince() at the last check(), by node.
    std::map<int, qint64> m_horizons; ///< ExpiryHorizon::untilUs, likewise.
};

} // namespace nesoi::simulation
