// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"
#include "rules/controller.h"
#include "run/watches/startversion.h"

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
    /// Reads the version that the other instances run.
    void readStartVersion(const StartVersionReader::Done &done);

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
    StartVersionReader m_startReader;
    Timer m_pause;
};

} // namespace nesoi::client
