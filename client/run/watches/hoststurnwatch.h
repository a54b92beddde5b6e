// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"
#include "rules/controller.h"

#include <functional>
#include <string>

namespace nesoi::client
{

/// Asks the nodes for the place of a restart for new hosts, as long as the Controller has a HostsTurn.
class HostsTurnWatch
{
public:
    /// host: its path. changed: called if the Controller may have another plan.
    HostsTurnWatch(EventLoop &loop, Nodes &nodes, const std::string &host, Controller &controller,
                   std::function<void()> changed);

    void follow();

private:
    void ask();
    void receive(const HttpResponse &response);

    std::string m_target;
    Controller &m_controller;
    std::function<void()> m_changed;
    NodeRequest m_request;
    Timer m_pause;
};

} // namespace nesoi::client
