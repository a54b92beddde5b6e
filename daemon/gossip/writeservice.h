// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "clocks.h"
#include "gossip/peerclient.h"
#include "storage/writer.h"
#include "writes/writecoordinator.h"

#include <QObject>
#include <QTimer>

#include <array>
#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <vector>

namespace nesoi
{

/// Connects WriteCoordinator to the network and the Writer, and takes the writes of clients from the WriteEntrance.
/// Those that need no other member go straight to the Writer.
///
/// Threads: that of GossipLoop, unless a function says otherwise.
class WriteService : public QObject
{
    Q_OBJECT

public:
    struct Setup {
        const GossipSettings &settings;
        PeerSecurity &security;
        Writer &writer;
        const ClusterClock &clock;
        std::function<void(const OutgoingDatagram &datagram)> send;
        std::function<void(std::span<const RecordPointer> records)> push;
        std::function<void()> measureClocks;
    };
    WriteService(Setup setup, QObject *parent);

    // ---- From any thread

    /// Handles POST /cluster/writes. respond: called once; with nothing if the request is not valid.
    void respondToPeer(const QByteArray &request, std::function<void(const std::optional<QByteArray> &)> respond);
    /// Calls a function when the writes that wait for other nodes now have their outcomes. One call at a time.
    void afterPendingWrites(std::function<void()> done);
    /// Afterwards no WriteListener is called.
    void forgetListeners();

    [[nodiscard]] std::shared_ptr<const WriteRoster> roster() const;
    [[nodiscard]] bool isIdle() const { return m_pending.load() == 0; }

    struct Statistics {
        quint64 decidedByLeader = 0;
        quint64 decidedByNode = 0;
        quint64 refused = 0; ///< Those that Writer::Statistics::refused lacks.
        quint64 tooFewCopies = 0;
    };
    [[nodiscard]] Statistics statistics() const;

    // ---- From GossipLoop

    void setRoster(WriteRoster roster);
    void receive(const NetworkAddress &from, QByteArrayView datagram) { m_coordinator.receive(from, datagram); }
    void flush(); ///< Performs the actions that WriteCoordinator has requested.

private:
    // So no handler can get around it.
    friend class WriteEntrance; // NOLINT(cppcoreguidelines-virtual-class-destructor): It is final.
    /// Like Writer::submit(), but with regard to the leader and to WriteRequest::copies. From any thread.
    [[nodiscard]] std::optional<WriteOutcome> submit(WriteRequest &&request, Writer::SubmitMode mode);

    [[nodiscard]] WriteEnvironment environment();
    void post(std::function<void()> &&task);
    void runTasks();
    void count(DecidedBy decidedBy);
    void checkPreviousEpoch();
    void finished(WriteListener *listener, WriteOutcome &&outcome);

    const Setup m_setup;
    WriteCoordinator m_coordinator;
    PeerClient *m_client;
    QTimer *m_tick;
    std::vector<RecordPointer> m_toPush;
    std::vector<WriteReply> m_replies;
    // For afterPendingWrites():
    quint64 m_epoch = 0; ///< Counts its calls.
    std::array<qint64, 2> m_writesOfEpoch{}; ///< In flight, of this epoch and the previous one, by its lowest bit.
    std::function<void()> m_afterPrevious;

    std::atomic<qint64> m_pending{0}; ///< Writes that were posted and have no outcome yet.
    std::atomic<bool> m_hasTurns{false}; ///< WriteCoordinator::hasTurns().
    std::atomic<quint64> m_decidedByLeader{0};
    std::atomic<quint64> m_decidedByNode{0};
    std::atomic<quint64> m_refused{0};
    std::atomic<quint64> m_tooFewCopies{0};

    std::mutex m_listenerMutex; ///< Locked while listeners are called. Guards what follows.
    bool m_hasListeners = true;

    mutable std::mutex m_mutex; ///< Guards what follows.
    std::vector<std::function<void()>> m_tasks;
    std::shared_ptr<const WriteRoster> m_roster = std::make_shared<WriteRoster>(); ///< Its own thread reads it freely.
};

} // namespace nesoi
