// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "live/liveness.h"
#include "storage/writer.h"

#include <chrono>
#include <mutex>
#include <optional>
#include <vector>

namespace nesoi
{

/// Passes the Writer's commits on to listeners, together with the deaths and returns of hosts that Liveness finds. For
/// expired hosts it creates commits of its own. It leaves out the changes of unknown kinds of records.
///
/// Threads: committed() is called on the thread that writes, processExpirations() on another one. Listeners are called
/// on these two threads, one at a time, in the order in which hosts die and come back. They may read from Liveness.
class ChangeFeed final : public CommitListener
{
public:
    /// listeners: must outlive this object. Each commit reaches them in this order.
    ChangeFeed(Liveness &liveness, std::vector<CommitListener *> listeners);

    void committed(const Commit &commit) override;
    /// Reports the hosts that have died, and lets Liveness delete those that are due. Returns Liveness::timeToNext().
    std::optional<std::chrono::microseconds> processExpirations();

private:
    void passOn(const Commit &commit);
    void publish(const Commit &commit);

    Liveness &m_liveness;
    const std::vector<CommitListener *> m_listeners;
    std::mutex m_mutex; ///< Locked from a change of Liveness until all listeners know of it.
};

} // namespace nesoi
