// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QtGlobal>

#include <limits>

namespace nesoi
{

/// Up to when a node would have received the heartbeats of hosts, wherever in the majority they were sent to. Only
/// hosts whose ttl has ended by then may expire. Later silence may be the fault of the network.
struct ExpiryHorizon {
    static constexpr qint64 never = std::numeric_limits<qint64>::min(); ///< No host is due by then.

    qint64 untilUs = std::numeric_limits<qint64>::max(); ///< By the steady clock.
    /// The node is cut off, or has not yet caught up after that. The horizon stands still, and no host is reaped.
    bool isHeld = false;
    /// The node has had messages from a majority since this time. Unlike untilUs, it never rests on an assumption.
    qint64 majorityUs = std::numeric_limits<qint64>::max();
    /// Only hosts whose `reap` has ended by this time may be deleted. Unlike an expiry, a deletion cannot be undone by
    /// a keep-alive, so no passing of time moves this horizon on a node that is cut off.
    qint64 reapUntilUs = std::numeric_limits<qint64>::max();
};

} // namespace nesoi
