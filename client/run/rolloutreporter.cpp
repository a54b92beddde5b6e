// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/rolloutreporter.h"
#include "base/output.h"
#include "config/rolloutstate.h"
#include "run/registration.h"

#include <chrono>
#include <utility>

namespace nesoi
{

using namespace std::chrono_literals;

RolloutReporter::RolloutReporter(EventLoop &loop, Nodes &nodes, const std::string &host)
    : m_path(host + "/report")
    , m_request(loop, nodes)
    , m_retry(loop, [this] { send(); })
    , m_limit(loop, [this] { cancel(); })
{
}

void RolloutReporter::report(const Refusals &refusals, const Versions &stops)
{
    if (refusals.empty() && stops.empty()) {
        cancel();
        m_body.clear();
        return;
    }
    const std::string body = printCompact(jsonObject(
        {{host_attribute::refused, refusalsAttribute(refusals)}, {host_attribute::stopped, versionsAttribute(stops)}}));
    if (std::exchange(m_body, body) != body)
        send();
}

void RolloutReporter::finish()
{
    m_limit.start(2s);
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
        m_retry.start(500ms);
    else if (response.status / 100 != 2)
        log("The rollout cannot be told about this instance: " + problemOf(response));
}

void RolloutReporter::cancel()
{
    m_request.cancel();
    m_retry.stop();
}

} // namespace nesoi
