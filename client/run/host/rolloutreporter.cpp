// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/host/rolloutreporter.h"
#include "base/output.h"
#include "common/api/instances/hostattributes.h"
#include "run/host/registration.h"

#include <chrono>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

RolloutReporter::RolloutReporter(EventLoop &loop, Nodes &nodes, const std::string &host,
                                 const ApplicationSet &applications)
    : m_loop(loop)
    , m_applications(applications)
    , m_path(host + "/report")
    , m_request(loop, nodes)
    , m_retry(loop, [this] { send(); })
{
}

void RolloutReporter::update()
{
    const Versions rollouts = m_applications.collect(&ApplicationWatch::rolloutToReport);
    Refusals refusals = m_applications.refusals();
    std::erase_if(refusals, [&rollouts](const auto &refusal) {
        return !rollouts.contains(refusal.first) || rollouts.at(refusal.first) != refusal.second.version;
    });
    // A heartbeat after the report of a stop would mean that the instance is back.
    const Versions stops = m_isUnlisted ? m_rolloutsAtStop : Versions();
    if (m_isDisplaced || (refusals.empty() && stops.empty())) {
        cancel();
        m_body.clear();
        return;
    }
    const std::string body = printCompact(jsonObject(
        {{host_attribute::refused, refusalsAttribute(refusals)}, {host_attribute::stopped, versionsAttribute(stops)}}));
    if (std::exchange(m_body, body) != body)
        send();
}

void RolloutReporter::noteStop()
{
    m_rolloutsAtStop = m_applications.collect(&ApplicationWatch::rolloutToReport);
    update();
}

void RolloutReporter::setUnlisted(bool isUnlisted)
{
    m_isUnlisted = isUnlisted;
    update();
}

void RolloutReporter::finish()
{
    Timer limit(m_loop, [this] { cancel(); });
    limit.start(2s);
    while (m_request.isInFlight() || m_retry.isActive())
        m_loop.processEvents();
}

void RolloutReporter::send()
{
    m_retry.stop();
    HttpRequest request;
    request.method = "PUT";
    request.url = m_path;
    request.body = m_body;
    request.timeout = 1s;
    request.isRepeatable = true;
    m_request.send(std::move(request), [this](const HttpResponse &response) { receive(response); });
}

void RolloutReporter::receive(const HttpResponse &response)
{
    if (response.status == 0 || isUnavailable(response))
        m_retry.start(250ms + randomDelay(500ms));
    else if (response.status / 100 != 2)
        log("The rollout cannot be told about this instance: " + problemOf(response));
}

void RolloutReporter::cancel()
{
    m_request.cancel();
    m_retry.stop();
}

} // namespace nesoi::client
