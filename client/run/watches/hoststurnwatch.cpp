// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/watches/hoststurnwatch.h"

#include "base/output.h"

namespace nesoi::client
{

HostsTurnWatch::HostsTurnWatch(EventLoop &loop, Nodes &nodes, const std::string &host, Controller &controller,
                               std::function<void()> changed)
    : m_target(host + "?turn=hosts")
    , m_controller(controller)
    , m_changed(std::move(changed))
    , m_request(loop, nodes)
    , m_pause(loop, [this] { ask(); })
{
}

void HostsTurnWatch::follow()
{
    if (const HostsTurn *turn = m_controller.hostsTurn(); !turn || turn->hasCome()) {
        m_request.cancel();
        m_pause.stop();
    } else if (!m_request.isInFlight() && !m_pause.isActive()) {
        ask();
    }
}

void HostsTurnWatch::ask()
{
    HttpRequest request;
    request.url = m_target;
    request.timeout = TurnPlace::gatheringTime;
    m_request.send(std::move(request), [this](const HttpResponse &response) { receive(response); });
}

/// Compat(0.5.0): Its nodes send the host, which is an empty place.
void HostsTurnWatch::receive(const HttpResponse &response)
{
    HostsTurn *turn = m_controller.hostsTurn();
    if (!turn)
        return;
    const bool hasWaited = !turn->waitsSince().empty();
    if (response.status == 0 || response.status == 429 || response.status >= 500)
        turn->missPlace(Clock::now());
    else
        turn->observe(response.status == 200 ? TurnPlace::parse(parseResponse(response.body)) : TurnPlace(),
                      Clock::now());
    if (!hasWaited && !turn->waitsSince().empty())
        log("The service has a restart budget, so this instance waits for its turn to get the new hosts.");
    m_pause.start(turn->pause());
    m_changed();
}

} // namespace nesoi::client
