// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QtGlobal>

#include <chrono>
#include <set>
#include <utility>

namespace nesoi
{

/// The connections of a worker whose ClientHello waits for its response, which is the expensive step of TLS.
///
/// They are served in the order of their arrival, except that those that have waited for long come last. Otherwise an
/// overloaded node would work only for clients that are about to give up, and would finish no handshake at all.
///
/// Threads: one.
class HandshakeQueue
{
public:
    using TimePoint = std::chrono::steady_clock::time_point;

    /// Half of the shortest timeout of a heartbeat. A longer wait means that the worker is overloaded.
    static constexpr std::chrono::milliseconds longWait{500};
    /// In this time, a client gives up connecting to another overloaded node, and sends its heartbeat to this one.
    static constexpr std::chrono::seconds retryTime{5};

    void add(quint64 id, TimePoint arrival) { m_waiting.emplace(arrival, id); }
    void remove(quint64 id, TimePoint arrival) { m_waiting.erase({arrival, id}); }
    [[nodiscard]] bool isEmpty() const { return m_waiting.empty(); }
    /// Removes the connection whose turn it is, and returns its id. The queue must not be empty.
    [[nodiscard]] quint64 takeNext(TimePoint now);
    /// Returns until when heartbeats may be missing because of the last overload.
    [[nodiscard]] TimePoint retriesEnd() const { return m_retriesEnd; }

private:
    std::set<std::pair<TimePoint, quint64>> m_waiting;
    TimePoint m_retriesEnd{};
};

} // namespace nesoi
