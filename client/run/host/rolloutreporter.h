// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "net/nodes.h"
#include "run/applicationset.h"

#include <string>

namespace nesoi::client
{

/// Writes /srv/SERVICE/HOST/report. So the leader of a rollout learns why a host is gone or unhealthy, which no
/// heartbeat can tell.
class RolloutReporter
{
public:
    /// host: its path.
    RolloutReporter(EventLoop &loop, Nodes &nodes, const std::string &host, const ApplicationSet &applications);

    /// Sends the report if it is new and not empty, until a node has stored it.
    void update();
    /// The program was told to exit. A refusal of the candidate outweighs this.
    void noteStop();
    /// isUnlisted: the host gets no heartbeats at present, because it was deleted or is left to expire.
    void setUnlisted(bool isUnlisted);
    /// isDisplaced: the host and its report belong to another instance.
    void setDisplaced(bool isDisplaced) { m_isDisplaced = isDisplaced; }
    /// The process is about to exit. Handles events until the report is stored, for two seconds at most.
    void finish();

private:
    void send();
    void receive(const HttpResponse &response);
    void cancel();

    EventLoop &m_loop;
    const ApplicationSet &m_applications;
    std::string m_path;
    Versions m_rolloutsAtStop;
    bool m_isUnlisted = false;
    bool m_isDisplaced = false;
    std::string m_body;
    NodeRequest m_request;
    Timer m_retry;
};

} // namespace nesoi::client
