// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/clusterview.h"
#include "gossip/gossipnode.h"
#include "storage/writer.h"
#include "store/store.h"

#include <QObject>
#include <QStringList>
#include <QThread>

#include <atomic>
#include <functional>
#include <memory>

namespace nesoi
{

class GossipLoop;
class PeerSecurity;
class UdpTransport;
class WriteService;

/// Settings of a node for its part in the cluster.
struct GossipSetup {
    PeerSecurity &security;
    GossipSettings settings;
    NetworkAddress address; ///< Where other nodes reach this node, as far as it knows.
    bool isAdvertised = false; ///< GossipIdentity::isAdvertised.
    QStringList seeds; ///< As in Options.
    std::atomic<bool> *isCutOff = nullptr; ///< If not null, it follows ClusterView::isCutOff.
    std::atomic<bool> *isStale = nullptr; ///< If not null, it follows ClusterView::isStale().
    bool isIsolated = false; ///< The key of `security` is no cluster key: it is random, and keeps other nodes out.
};

/// This node's part in the cluster. It runs on a thread of its own ("gossip"), so HTTP load does not delay heartbeats.
/// This class is the interface; GossipLoop does the work.
///
/// Threads: created, started and destroyed on the main thread; everything else can be called from any thread. The
/// Writer and HTTP workers must have stopped before this is destroyed.
class GossipService : public QObject, public CommitListener
{
    Q_OBJECT

public:
    GossipService(GossipSetup setup, std::unique_ptr<UdpTransport> transport, const Store &store, Writer &writer,
                  ClusterClock &clock);
    ~GossipService() override;

    void start(); ///< Returns after the first tick. By then, the view of a lone node says that it leads.
    /// Waits until another member has all writes of this node, at most a few seconds. Then emits handedOver().
    void handOver();
    /// Tells the other members that this node leaves. A leader still answers their calls for a moment. Then emits
    /// left(), and sends nothing more.
    void leave();
    [[nodiscard]] bool hasLeft() const { return m_hasLeft.load(std::memory_order_acquire); }

    /// Warns if only this node has its last writes. Call it after the last write, before the Writer stops. Blocks.
    void finish();

    void advanceHorizon(); ///< GossipNode::advanceHorizon().
    /// Calls `done` on the thread of the gossip, once the Writer has the records of all datagrams that have arrived.
    void afterReading(std::function<void()> done);
    /// GossipNode::remove(). done: called on the thread of the gossip, when view() shows the result.
    void remove(NodeId member, std::function<void(GossipNode::Removal)> done);
    /// The same for GossipNode::declareVoters().
    void declareVoters(std::vector<NodeId> ids, VoterChange change, std::function<void(std::optional<Problem>)> done);

    [[nodiscard]] std::shared_ptr<const ClusterView> view() const; ///< Never null.
    [[nodiscard]] WriteService &writes() const;
    void askToCompare(); ///< GossipNode::askToCompare().
    void setAddress(const NetworkAddress &address); ///< GossipNode::setAddress().

    void committed(const Commit &commit) override;

Q_SIGNALS:
    void ready(); ///< ClusterView::isReady is true for the first time.
    void leadingChanged(); ///< ClusterView::isLeadingMajority() has changed.
    void staleChanged(); ///< ClusterView::isStale() has changed.
    void handedOver();
    void left();

private:
    QThread m_thread;
    std::unique_ptr<GossipLoop> m_loop; ///< Lives on that thread and is deleted with it.
    std::atomic<bool> m_hasLeft{false};
};

} // namespace nesoi
