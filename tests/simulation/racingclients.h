// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"

#include <array>
#include <functional>
#include <map>
#include <tuple>
#include <vector>

namespace nesoi::simulation
{

/// Clients that race for some applications with conditions, and ask for copies. They check:
///  - No leader accepts two conditional writes of one version, and no node acknowledges two.
///  - No disk ever has a write that was refused.
///  - At its response, a write is on as many disks as the response says. So it survives the loss of all but one.
///  - If it has asked for a majority, these are the disks of most voters.
///  - Each write gets a response within five seconds, unless a disk is slow.
///  - Without faults, the leader decides each condition, and only one write replaces a version.
///
/// Others patch one application as fast as they can, each a member of its own. Without faults, each patch succeeds and
/// keeps all patches that were acknowledged before it began.
class RacingClients
{
public:
    /// isHealthy: there are no faults and no old members, except for broken links with a way around them.
    /// pace: how much more often than usual the clients write.
    RacingClients(Cluster &cluster, bool isHealthy, double pace = 1);

    void start();
    void stop() { m_isRunning = false; }

private:
    struct Write {
        VirtualTime begun = 0;
        bool isConditional = false;
        int required = 0;
        VoterLists voters{}; ///< Of its node at the start, if it has asked for a majority.
        std::map<int, NodeId> ids{}; ///< Of all nodes at the start. A copy may confirm it, and then take a new id.
        bool isFinished = false;
        bool isRefused = false;
        bool isOnDisk = false;
        NodeId
            firstStoredBy{}; ///< The author of the process. If the leader has accepted the write, that is the leader.
    };

    using Counts = std::array<int, 6>; ///< For each patching client, the value of its member.

    [[nodiscard]] SimulatedNode *anyWritable();
    /// next: called after the checks of the response.
    void submit(SimulatedNode &node, WriteRequest &&request, const std::function<void(const WriteOutcome &)> &next = {},
                Copies copies = {});
    [[nodiscard]] bool hasMetSlowDisk(const Write &write) const;
    void beginPatches();
    void patch(size_t patcher, int remaining);
    void checkPatch(const Counts &expected, const WriteOutcome &outcome);
    void race();
    void write(const ResourcePath &path, const Precondition &condition);
    void finished(const SimulatedNode &node, const QByteArray &client, const WriteOutcome &outcome);
    void stored(const SimulatedNode &node, const Record &record, bool isSynced);
    void checkOnlyOne(NodeId process, const QByteArray &client, const WriteOutcome &outcome);
    void checkCopies(const SimulatedNode &node, const QByteArray &client, const WriteOutcome &outcome);
    void violated(const QByteArray &client, const QByteArray &what);

    Cluster &m_cluster;
    Random m_random;
    const bool m_isHealthy;
    const double m_pace;
    bool m_isRunning = false;
    Counts m_patched{}; ///< As acknowledged.
    int m_patchersAtWork = 0; ///< Right only without faults.
    std::map<QByteArray, Write> m_writes; ///< By Record::client.
    /// Which write has replaced a version of a path, by the process that has accepted or acknowledged it.
    std::map<std::tuple<NodeId, QByteArray, RecordVersion>, QByteArray> m_replacedBy;
};

} // namespace nesoi::simulation
