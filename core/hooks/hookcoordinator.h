// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/member.h"
#include "hooks/checkpoint.h"
#include "hooks/notifier.h"

#include <functional>
#include <optional>
#include <span>
#include <vector>

namespace nesoi
{

/// Hands the web-hooks over from leader to leader. When the cluster elects this node, it asks the other members for
/// their checkpoints and then lets the Notifier lead. It steps down when another node is elected. It moves checkpoints
/// between the Notifier, the data file and other members, as CheckpointSchedule decides.
///
/// Threads: one. No I/O: nesoid and the simulator each provide an Environment.
class HookCoordinator
{
public:
    struct Cluster {
        NodeId self;
        NodeId leader; ///< 0 while the members do not agree.
        bool isReady = false; ///< GossipNode::isReady().
        std::vector<Member> members;

        [[nodiscard]] bool isLeading() const { return isReady && leader == self; }
    };

    /// Clocks, disk and network. It calls each callback once, later, on the coordinator's thread.
    class Environment
    {
    public:
        using Done = std::function<void(bool hasSucceeded)>;
        using Received = std::function<void(const std::vector<Checkpoint> &checkpoints)>;

        [[nodiscard]] virtual MonotonicMs now() const = 0;
        [[nodiscard]] virtual qint64 clusterMicroseconds() const = 0; ///< Since 1970.
        [[nodiscard]] virtual Cluster cluster() const = 0;
        virtual void callAfter(MonotonicMs delay, std::function<void()> callback) = 0;
        /// This node is about to lead, or has stopped leading. A leader needs each commit that is not yet in the Store;
        /// other nodes need only those that change web-hooks.
        virtual void setLeading(bool isLeading) = 0;
        virtual void keep(std::vector<Checkpoint> &&checkpoints, Done done) = 0; ///< Writes them to the data file.
        /// Asks a member for all its checkpoints. received: gets none if the member does not respond in time.
        virtual void request(const Member &member, Received received) = 0;
        virtual void send(const CheckpointSchedule::Transfer &transfer, Done done) = 0; ///< To the member's receive().
        virtual void deliver(const HookDelivery &delivery) = 0; ///< Sends a notification, and calls ended() later.

    protected:
        ~Environment() = default;
    };

    /// kept: the checkpoints in the data file.
    HookCoordinator(Environment &environment, Notifier &notifier, std::span<const Checkpoint> kept);

    void tick(); ///< Call it every CheckpointSchedule::interval.
    void committed(std::span<const Commit> commits); ///< See Notifier::committed().
    /// Call this instead of committed() if commits were lost. It finds the changes in the Store, as a new leader does.
    void missedCommits();
    void receive(std::span<const Checkpoint> checkpoints); ///< Processes the checkpoints of another member.
    /// Ends a delivery. Pass all commits so far to committed() first, because the receiver may have read them.
    void ended(const HookDelivery &delivery, const DeliveryOutcome &outcome);
    void deliverWhatIsDue();
    /// Begins no more deliveries, and waits for those in flight. Then stores all checkpoints and sends them to the next
    /// leaders. Calls done afterwards. Each of the two steps takes at most a second.
    void stop(const std::function<void()> &done);

private:
    void followElection(const Cluster &cluster);
    void becomeLeader();
    void stepDown();
    void keep(std::vector<Checkpoint> &&checkpoints, const std::function<void()> &done = {});
    void sendCheckpoints(const Cluster &cluster);
    void wakeForRetry();
    void waitUntil(const std::function<bool()> &isMet, MonotonicMs deadline, const std::function<void()> &done);

    Environment &m_environment;
    Notifier &m_notifier;
    CheckpointSchedule m_schedule;
    size_t m_requestsInFlight = 0; ///< For the checkpoints of other members.
    int m_deliveriesInFlight = 0;
    qint64 m_ticks = 0;
    std::optional<MonotonicMs> m_wakesAt; ///< For the next retry.
    bool m_isKeeping = false; ///< Checkpoints are being written, and notifications wait for them.
    bool m_isStopping = false;
};

} // namespace nesoi
