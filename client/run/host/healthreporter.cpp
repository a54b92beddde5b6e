// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/host/healthreporter.h"
#include "config/rollout/rolloutstate.h"

#include <chrono>
#include <utility>

namespace nesoi
{

using namespace std::chrono_literals;

HealthReporter::HealthReporter(EventLoop &loop, Nodes &nodes, const std::string &host, Clock::duration interval)
    : m_loop(loop)
    , m_path(host + "/health")
    , m_interval(interval)
    , m_request(loop, nodes)
    , m_timer(loop, [this] { send(); })
{
}

void HealthReporter::noteFailure(const std::string &detail, const ConfigValue &versions)
{
    const Clock::time_point now = Clock::now();
    m_failingSince = m_failingSince.value_or(now);
    // Neither a single failure nor the usual start of a program is worth a write.
    if (now - *m_failingSince < (m_wasHealthy ? m_interval * 9 / 10 : 3 * m_interval))
        return;
    const JsonMembers report{{"detail", jsonString(detail)}, {host_attribute::used, versions}};
    const JsonMembers before = std::exchange(m_report, report);
    if (!haveSameValues(jsonObject(before), jsonObject(report)))
        m_timer.setDue(before.empty() ? now : m_sentAt + 3 * m_interval); // The error may differ in each check.
}

void HealthReporter::noteSuccess()
{
    m_wasHealthy = true;
    m_failingSince.reset();
    if (!std::exchange(m_report, {}).empty())
        m_timer.start(0s);
}

void HealthReporter::finish()
{
    noteSuccess();
    Timer limit(m_loop, [this] { m_mayBeStored = false; });
    limit.start(1s);
    while (m_mayBeStored)
        m_loop.processEvents();
}

void HealthReporter::send()
{
    if (m_request.isInFlight()) // Otherwise a deletion could overtake the report.
        return m_timer.start(100ms);
    const bool isDeletion = m_report.empty();
    m_sentAt = Clock::now();
    HttpRequest request;
    request.method = isDeletion ? "DELETE" : "PUT";
    request.url = m_path;
    request.timeout = 5s;
    request.isRepeatable = true;
    if (!isDeletion) {
        JsonMembers report = m_report;
        // The clock of this machine may be wrong, so the node computes the start.
        report["duration_ms"] = jsonNumber((m_sentAt - m_failingSince.value_or(m_sentAt)) / 1ms);
        request.body = printCompact(jsonObject(report));
        m_mayBeStored = true;
    }
    m_request.send(std::move(request),
                   [this, isDeletion](const HttpResponse &response) { receive(response, isDeletion); });
}

/// Logs nothing, because the instance works without its reports. Compat(0.3.0): Clusters with such nodes refuse them.
void HealthReporter::receive(const HttpResponse &response, bool isDeletion)
{
    m_mayBeStored = !isDeletion;
    if (m_timer.isActive())
        return;
    if (response.status == 0 || isUnavailable(response))
        m_timer.start(m_interval + randomDelay(2 * m_interval));
    else if (!isDeletion)
        m_timer.start(90s + randomDelay(30s)); // The nodes keep a report for five minutes.
}

} // namespace nesoi
