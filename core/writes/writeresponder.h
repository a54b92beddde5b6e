// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "writes/conditionalwrites.h"
#include "writes/writecodec.h"
#include "writes/writeenvironment.h"
#include "writes/writeturns.h"

#include <array>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <unordered_set>

namespace nesoi
{

/// Stores the records of other members' calls, and decides their conditions.
///
/// It never refuses a call that it has accepted: it remembers those for a minute. It never accepts one that it has
/// refused, because the version of a path only rises. So a caller may repeat a call, but only to the same process.
class WriteResponder
{
public:
    /// Called once. There is no answer if the disk fails, the node is busy, or the call is still in progress.
    using Respond = std::function<void(const std::optional<WriteAnswer> &answer)>;

    WriteResponder(const WriteEnvironment &environment, const ConditionalWrites &ownWrites, WriteTurns &turns);

    void receive(const WritePeer &addressee, WriteCall &&call, Respond respond);
    /// Tells the callers of waiting calls that this node is still there.
    void tick();

private:
    struct Call;
    using CallPointer = std::shared_ptr<Call>;

    void begin(const CallPointer &work);
    void store(const CallPointer &work);
    void accept(Call &work);
    void end(Call &work);
    [[nodiscard]] bool hasAccepted(quint64 number) const;
    void remember(quint64 number);

    const WriteEnvironment &m_environment;
    const ConditionalWrites &m_ownWrites;
    WriteTurns &m_turns;
    std::unordered_set<quint64> m_inProgress;
    std::map<quint64, CallPointer> m_waiting; ///< Those of them that wait for a turn.
    qint64 m_bytesInProgress = 0;
    std::array<std::unordered_set<quint64>, 2> m_accepted; ///< Since m_acceptedSince, and in the minute before.
    MonotonicMs m_acceptedSince = 0;
};

} // namespace nesoi
