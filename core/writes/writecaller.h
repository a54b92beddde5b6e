// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/gossipnode.h"
#include "writes/writecodec.h"
#include "writes/writeenvironment.h"

#include <functional>
#include <map>
#include <vector>

namespace nesoi
{

/// A call that is sent over TCP.
struct OutgoingWriteRequest {
    quint64 number;
    NetworkAddress to;
    QByteArray bytes;
};

/// Repeats calls until they are answered or cancelled: in datagrams, or over TCP if call or answer is too large.
class WriteCaller
{
public:
    /// later: WriteAnswer::later. Null if the member has stored the records.
    using Answered = std::function<void(const RecordPointer &later)>;

    explicit WriteCaller(const WriteEnvironment &environment);

    /// Gives the call its number, and returns it. answered: if it is empty, the call is sent only once.
    quint64 call(const WritePeer &to, WriteCall call, Answered answered);
    void cancel(quint64 number) { m_calls.erase(number); }
    /// Returns when the member has last said that this call waits for its turn.
    [[nodiscard]] std::optional<MonotonicMs> seenWaitingAt(quint64 number) const;

    void receive(const WriteAnswer &answer);
    void requestEnded(quint64 number); ///< With or without an answer.
    void tick();

    /// Adds what is to be sent now.
    void take(std::vector<OutgoingDatagram> &datagrams, std::vector<OutgoingWriteRequest> &requests);

private:
    struct Call {
        WritePeer to;
        QByteArray bytes;
        Answered answered;
        MonotonicMs begun;
        std::optional<MonotonicMs> repeatAt{}; ///< Nothing while it is in m_due or on its way over TCP.
        std::optional<MonotonicMs> seenWaitingAt{};
        bool needsTcp = false;
    };
    void scheduleRepeat(Call &call) const;

    const WriteEnvironment &m_environment;
    quint64 m_nextNumber;
    std::map<quint64, Call> m_calls;
    std::vector<quint64> m_due;
};

} // namespace nesoi
