// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/clusterlogger.h"
#include "gossip/clusterview.h"
#include "gossip/format1detector.h"
#include "gossip/gossipnode.h"
#include "gossip/gossipservice.h"
#include "gossip/peerclient.h"
#include "gossip/seedresolver.h"
#include "gossip/udptransport.h"
#include "gossip/writeservice.h"

#include <QObject>
#include <QTimer>

#include <atomic>
#include <memory>
#include <mutex>
#include <optional>

namespace nesoi
{

/// Connects GossipNode to a socket, a clock and the Writer.
///
/// Threads: created on any thread and moved to its own before start(). committed() and view() can be called from any
/// thread.
class GossipLoop : public QObject
{
    Q_OBJECT

public:
    GossipLoop(GossipSetup setup, std::unique_ptr<UdpTransport> transport, const Store &store, Writer &writer,
               ClusterClock &clock);
    ~GossipLoop() override;

    void start();
    /// Waits until a live member has all writes of this node, at most for handOverLimit. Then emits handedOver().
    void handOver();
    void askToCompare();
    void setAddress(const NetworkAddress &address);
    void leave(); ///< GossipService::leave().
    void finish(); ///< GossipService::finish().
    void advanceHorizon();
    void afterReading(std::function<void()> done);
    [[nodiscard]] GossipNode::Removal remove(NodeId member);
    [[nodiscard]] std::optional<Problem> declareVoters(std::vector<NodeId> ids, VoterChange change);

    /// Sends the records that this node's clients wrote to other members.
    void committed(const Commit &commit);

    [[nodiscard]] std::shared_ptr<const ClusterView> view() const;
    [[nodiscard]] WriteService &writes() const { return *m_writes; }

Q_SIGNALS:
    void ready(); ///< ClusterView::isReady is true for the first time.
    void leadingChanged(); ///< ClusterView::isLeadingMajority() has changed.
    void staleChanged(); ///< ClusterView::isStale() has changed.
    void handedOver();
    void left();

private:
    [[nodiscard]] std::unique_ptr<GossipNode> newNode() const;
    [[nodiscard]] WriteService *newWriteService();
    void useSeeds();

    void tick();
    void watchDisk();
    void setClusterClock();
    void handOverWhenPossible();
    void receive(const NetworkAddress &from, const QByteArray &datagram);
    void flush(); ///< Performs the actions that GossipNode has requested.
    void pushCommitted();
    void compare(const OutgoingComparison &comparison);
    void markData();
    void changeId();
    void publish();
    void noteStaleness(ClusterView &view, MonotonicMs now) const;

    void maintain();
    void rememberMembers();
    void saveRoster();

    const GossipSetup m_setup;
    const Store &m_store;
    Writer &m_writer;
    ClusterClock &m_clock;
    const qint64 m_startedAtMs; ///< Wall clock.
    const MonotonicMs m_startedAt;
    NodeId m_id;
    bool m_hasData; ///< The data file has the mark.
    Roster m_roster; ///< As it was saved last.
    std::unique_ptr<GossipNode> m_gossip;
    UdpTransport *m_transport; ///< A child object like the others, so they move to the thread together with this one.
    SeedResolver *m_seeds;
    QTimer *m_tick;
    QTimer *m_maintenance;
    PeerClient *m_client; ///< Sends the requests of comparisons, one at a time.
    Format1Detector *m_format1; ///< Compat(preview): Finds nodes of wire format 1.
    WriteService *m_writes;

    KnownAddresses m_knownAddresses;
    std::optional<MonotonicMs> m_handsOverBy; ///< Deadline of handOver() while it is waiting.
    bool m_hasLeft = false;
    bool m_isClosed = false; ///< The socket.
    bool m_hasBeenReady = false;
    bool m_isDiskHealthy = true;
    bool m_hadStorageError = false; ///< At the last saveRoster().
    MonotonicMs m_published = 0;
    quint64 m_format1Datagrams = 0; ///< Compat(preview): Received in wire format 1.
    ClusterLogger m_logger;

    std::atomic<bool> m_wantsCommits{false}; ///< There are members to send new records to.
    std::atomic<MonotonicMs> m_lastWrite{-1}; ///< Of a client of this node, except for mere heartbeats.
    mutable std::mutex m_mutex; ///< Guards what follows.
    std::vector<RecordPointer> m_committed; ///< To be pushed.
    std::shared_ptr<const ClusterView> m_view;
};

} // namespace nesoi
