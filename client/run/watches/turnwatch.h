// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"
#include "rules/controller.h"

#include <functional>
#include <string>

namespace nesoi::client
{

/// Asks the nodes for the place of a host in the queues of one application, as long as the Controller needs it.
///
/// It logs no failed request, because the watch of the application does that.
class TurnWatch
{
public:
    /// application, host: their paths. changed: called if the Controller may have another plan.
    TurnWatch(EventLoop &loop, Nodes &nodes, std::string application, const std::string &host, Controller &controller,
              Ledger &ledger, std::function<void()> changed);

    void follow();
    /// Reads the document that the other instances run. It is empty if the program is to start with the stored one.
    void readStartVersion(const std::function<void(const std::string &document)> &done);

private:
    void ask();
    void receive(const HttpResponse &response);
    void logWait() const;

    std::string m_application;
    std::string m_target;
    Controller &m_controller;
    Ledger &m_ledger;
    std::function<void()> m_changed;
    Controller::Queue m_queue = Controller::Queue::None;
    std::string m_awaitedVersion;
    TurnPlace m_startPlace;
    NodeRequest m_request;
    NodeRequest m_startRequest;
    Timer m_pause;
};

} // namespace nesoi::client
