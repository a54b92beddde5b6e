// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "writes/writecaller.h"
#include "writes/writeturns.h"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>

namespace nesoi
{

/// Lets the leader decide the conditions of this node's clients (docs/internals/replication.md#conditions).
///
/// The node drafts the record and sends it to the leader, with the version that it replaces. If the leader has a later
/// one, the node checks the condition again with that. If the condition fails here, the node only asks for a later one.
///
/// Invariants:
///  1. The writes of one path take turns. So they see each other, also when the node decides alone.
///  2. A draft goes to one process only, and only its answer can refuse the write. Without an answer it may be stored
///     there, so the node stores it, too.
///  3. Meanwhile the node decides no call for this path, even if it has become the leader: see isBusyWith().
///  4. A write that builds on the latest version is never decided alone while the leader answers.
class ConditionalWrites
{
public:
    using Decided = std::function<void(WriteOutcome &&outcome)>;

    ConditionalWrites(const WriteEnvironment &environment, WriteCaller &caller, WriteTurns &turns);

    void add(WriteRequest &&request, Decided decided);
    void tick();
    /// Returns whether a write of this path may still be stored without another check.
    [[nodiscard]] bool isBusyWith(const ResourcePath &path) const;

    /// Returns how many writes were refused without reaching Batch::decide(), which counts the others.
    [[nodiscard]] quint64 refused() const { return m_refused; }

private:
    struct Write;
    using WritePointer = std::shared_ptr<Write>;
    struct Queue {
        std::deque<WritePointer> writes;
        std::optional<MonotonicMs> waitsSince; ///< For a leader or its answer, without a break.
        bool waitsForTurn = false; ///< This node leads, and WriteTurns will resume the queue.
    };

    void advance(const QByteArray &path);
    void waitForTurn(const QByteArray &path);
    void endTurn(const Write &write);
    [[nodiscard]] bool hasWaitedEnough(const Queue &queue, const Write &write) const;
    [[nodiscard]] bool hasLostLeader(const Write &write) const;
    void draft(const WritePointer &write);
    void ask(const WritePointer &write);
    [[nodiscard]] WriteCall::Condition conditionOf(const Write &write) const;
    void receive(const WritePointer &write, const RecordPointer &later);
    void giveUp(const WritePointer &write);
    void refuse(const WritePointer &write, Problem problem, DecidedBy decidedBy);
    void storeDraft(const WritePointer &write, DecidedBy decidedBy);
    void decideHere(const WritePointer &write, DecidedBy decidedBy);

    const WriteEnvironment &m_environment;
    WriteCaller &m_caller;
    WriteTurns &m_turns; ///< Those that this node has given to other members.
    std::map<QByteArray, Queue> m_queues; ///< By path. None is empty.
    quint64 m_refused = 0;
};

} // namespace nesoi
