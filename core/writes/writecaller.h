// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "writes/detours.h"
#include "writes/writecodec.h"
#include "writes/writeenvironment.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace nesoi
{

/// Repeats calls until they are answered or cancelled: in datagrams, or over TCP if call or answer is too large. If the
/// link to a member is broken, the calls take a detour.
class WriteCaller
{
public:
    /// answer: of the kind Stored or Later.
    using Answered = std::function<void(const WriteAnswer &answer)>;

    WriteCaller(const WriteEnvironment &environment, Detours &detours);

    /// Gives the call its number, and returns it. answered: if it is empty, the call is sent only once.
    quint64 call(const WritePeer &to, WriteCall call, Answered answered);
    void cancel(quint64 number) { m_calls.erase(number); }
    /// Returns when the member has last said that this call waits for its turn.
    [[nodiscard]] std::optional<MonotonicMs> seenWaitingAt(quint64 number) const;

    void receive(const WriteAnswer &answer);
    void tick();

    /// Adds what is to be sent now.
    void take(OutgoingWrites &outgoing);

private:
    /// The latest request over TCP for a call, while it is in flight.
    struct Request {
        quint64 id;
        Way way;
        MonotonicMs sentAt;
        bool hasSpare = false; ///< The call was also sent on another way.
    };
    struct Call {
        WritePeer to;
        QByteArray bytes;
        Answered answered;
        MonotonicMs begun;
        std::optional<MonotonicMs> repeatAt{}; ///< Nothing while it is in m_due or on its way over TCP.
        std::optional<MonotonicMs> seenWaitingAt{};
        bool needsTcp = false;
        std::optional<Request> request{};
    };
    void makeDue(quint64 number, Call &call);
    void scheduleRepeat(Call &call) const;
    void watchRequest(quint64 number, Call &call);
    void sendSpare(quint64 number, Call &call);
    quint64 sendRequest(quint64 number, const Call &call, const Way &way);
    void requestEnded(quint64 number, quint64 id, QByteArrayView response);
    [[nodiscard]] QByteArray headFor(const WritePeer &to, const Way &way) const;

    const WriteEnvironment &m_environment;
    Detours &m_detours;
    quint64 m_nextNumber;
    quint64 m_lastRequestId = 0;
    std::map<quint64, Call> m_calls;
    std::set<quint64> m_due;
    std::vector<OutgoingWriteRequest> m_requests; ///< To be sent.
};

} // namespace nesoi
