// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "writes/conditionalwrites.h"
#include "writes/detours.h"
#include "writes/writecaller.h"
#include "writes/writeresponder.h"
#include "writes/writeturns.h"

#include <functional>
#include <map>
#include <optional>
#include <vector>

namespace nesoi
{

/// Handles the writes that need other members, because they have a condition or wait for copies, and the calls of
/// other members for theirs. Free of I/O like GossipNode, so the simulator runs the same code.
///
/// Threads: one.
class WriteCoordinator
{
public:
    /// A write with copies ends after this time, whatever disks and members do.
    static constexpr MonotonicMs copiesPatience = 4500;

    explicit WriteCoordinator(WriteEnvironment environment);
    Q_DISABLE_COPY_MOVE(WriteCoordinator)

    using Finished = std::function<void(WriteOutcome &&outcome)>;
    /// Stores a client's write on as many disks as WriteRequest::copies says. finished: called once.
    void write(WriteRequest &&request, Finished finished);
    /// Call it about every 10 ms while needsTick().
    void tick();
    [[nodiscard]] bool isIdle() const { return m_writes.empty(); }
    /// Returns whether another member has the turn for some path. Then no conditional write may bypass write().
    [[nodiscard]] bool hasTurns() const { return !m_turns.isEmpty(); }
    [[nodiscard]] bool needsTick() const { return !isIdle() || hasTurns(); }

    /// datagram: one for which isWriteMessage() is true.
    void receive(const NetworkAddress &from, QByteArrayView datagram);
    /// Handles the request of another member. respond: called once; with nothing if the request is not valid.
    void respond(QByteArrayView request, const Detours::Respond &respond);
    [[nodiscard]] OutgoingWrites takeOutgoing();

    [[nodiscard]] quint64 refused() const { return m_conditional.refused(); }

private:
    struct Write {
        Finished finished;
        quint64 token = 0;
        int required = 0; ///< WriteRequest::copies.
        bool needsVoters = false;
        qint64 bytes = 0;
        MonotonicMs begun = 0;
        qint64 clusterAheadUs = 0; ///< At the beginning.
        std::vector<RecordPointer> records{}; ///< From the moment at which other members are asked for copies.
        std::optional<WriteOutcome> outcome{}; ///< From the moment at which this node's disk has it.
        std::vector<WritePeer> holders{}; ///< Other members that have it.
        std::map<WritePeer, quint64> calls{};
        MonotonicMs askMoreAt = 0;
        /// A holder had a later time than this node. Until then, measurements may show that the write is misdated.
        std::optional<MonotonicMs> doubtsUntil{};

        [[nodiscard]] int copies() const { return static_cast<int>(holders.size()) + (outcome ? 1 : 0); }
    };

    void storeHere(quint64 id, WriteRequest &&request);
    void stored(quint64 id, WriteOutcome &&outcome);
    void beginCopies(quint64 id, std::vector<RecordPointer> records);
    void finishIfCopied(quint64 id);
    void askForCopies(quint64 id, Write &write);
    void addHolder(quint64 id, const WritePeer &peer, qint64 timeOfPeer);
    [[nodiscard]] qint64 clusterAheadUs() const;
    [[nodiscard]] bool isMisdated(const Write &write) const;
    void failCopies(quint64 id, Problem problem);
    void finish(quint64 id, WriteOutcome outcome);
    void receiveMessage(const Way &back, QByteArrayView bytes);

    const WriteEnvironment m_environment;
    Detours m_detours{m_environment};
    WriteCaller m_caller{m_environment, m_detours};
    WriteTurns m_turns;
    ConditionalWrites m_conditional{m_environment, m_caller, m_turns};
    WriteResponder m_responder{m_environment, m_conditional, m_turns};
    quint64 m_lastId = 0;
    std::map<quint64, Write> m_writes;
    qint64 m_bytes = 0; ///< Of these writes.
    std::map<Way, std::vector<QByteArray>> m_answers; ///< Encoded, to be sent.
};

} // namespace nesoi
