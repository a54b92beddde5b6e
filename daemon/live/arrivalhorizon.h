// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QtGlobal>

#include <atomic>
#include <functional>
#include <vector>

namespace nesoi
{

/// Tells up to when this node has processed the heartbeats that had reached it. A host must not expire while its
/// heartbeat waits in one of the node's own queues.
///
/// It sends a marker through these queues, in the order in which a heartbeat passes them, and only if a host waits for
/// that. So requests pay nothing for it.
///
/// Threads: any.
class ArrivalHorizon
{
public:
    /// Calls `done` once, on any thread, when all that is in a queue has left it. It must not block.
    using Queue = std::function<void(std::function<void()> done)>;

    /// A queue that is stuck delays the expiry of hosts by no more than this.
    static constexpr qint64 maxLagUs = 30'000'000;

    /// steady: a clock that never jumps, in microseconds.
    ArrivalHorizon(std::function<qint64()> steady, std::vector<Queue> queues);

    [[nodiscard]] qint64 untilUs() const; ///< By the steady clock.
    void advance(); ///< Sends a marker, unless one is in flight.

private:
    void pass(size_t queue, qint64 sentUs);

    const std::function<qint64()> m_steady;
    const std::vector<Queue> m_queues;
    std::atomic<qint64> m_untilUs;
    std::atomic<bool> m_isInFlight{false};
};

} // namespace nesoi
