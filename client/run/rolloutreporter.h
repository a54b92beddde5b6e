// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "net/nodes.h"

#include <string>

namespace nesoi
{

/// Writes /srv/SERVICE/HOST/report. So the leader of a rollout learns why a host is gone or unhealthy, which no
/// heartbeat can tell.
class RolloutReporter
{
public:
    /// host: its path.
    RolloutReporter(EventLoop &loop, Nodes &nodes, const std::string &host);

    /// Sends the report if it is new and not empty, until a node has stored it. stops: the rollouts during which the
    /// program was stopped while it was healthy.
    void report(const Refusals &refusals, const Versions &stops);
    /// The process is about to exit. Gives up after two seconds.
    void finish();
    [[nodiscard]] bool isBusy() const { return m_request.isInFlight() || m_retry.isActive(); }

private:
    void send();
    void receive(const HttpResponse &response);
    void cancel();

    std::string m_path;
    std::string m_body;
    NodeRequest m_request;
    Timer m_retry;
    Timer m_limit;
};

} // namespace nesoi
