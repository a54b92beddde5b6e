// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/host/healthreporter.h"
#include "common/api/instances/hostattributes.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

namespace
{

/// Returns the attributes that say which version this instance tries. The status and other instances wait for them.
std::string trialsIn(const JsonMembers &report)
{
    JsonMembers trials;
    for (const char *name :
         {host_attribute::doubt, host_attribute::late, host_attribute::refused, host_attribute::used}) {
        if (const auto found = report.find(name); found != report.end())
            trials.insert(*found);
    }
    return printCompact(jsonObject(trials));
}

std::string withRemark(const std::string &reason, const std::string &remark)
{
    constexpr std::size_t maxSize = 300; // Nodes refuse a longer reason.
    const std::string text = reason + (reason.ends_with('.') ? " " : ". ") + remark;
    return remark.empty() || text.size() > maxSize ? reason : text;
}

} // namespace

ConfigValue conditionsAttribute(const Conditions &conditions)
{
    JsonMembers members;
    for (const auto &[condition, sentence] : conditions)
        members[std::string(instanceConditionNames.at(static_cast<std::size_t>(condition)))] = jsonString(sentence);
    return jsonObject(members);
}

HealthReporter::HealthReporter(EventLoop &loop, Nodes &nodes, const std::string &host, Clock::duration interval,
                               const ReportRule &rule)
    : m_loop(loop)
    , m_nodes(nodes)
    , m_path(host + "/health")
    , m_interval(interval)
    , m_rule(rule)
    , m_request(loop, nodes)
    , m_timer(loop, [this] { send(nextMessage()); })
{
}

void HealthReporter::update(JsonMembers attributes)
{
    const std::optional<ReportRule::Report> report = m_rule.report();
    if (!report) {
        if (!m_report.empty())
            schedule(Clock::now());
        m_report.clear();
        m_sentState.reset();
        return;
    }
    if (m_rule.isDisplaced())
        attributes
            = {{host_attribute::conditions, conditionsAttribute({{InstanceCondition::NameShared, report->reason}})},
               {"ttl", jsonNumber(std::chrono::ceil<std::chrono::seconds>(9 * m_interval).count())}};
    const bool isFailure = report->state == InstanceState::Unhealthy;
    // Compat(0.4.0): These nodes take each report with `detail` for a failure, and refuse the others.
    attributes[isFailure ? "detail" : "reason"] = jsonString(withRemark(report->reason, m_remark));
    if (!isFailure)
        attributes[host_attribute::state]
            = jsonString(std::string(instanceStateNames.at(static_cast<std::size_t>(report->state))));
    if (report->isUnplanned)
        attributes[host_attribute::unplanned] = jsonBoolean(true);
    if (haveSameValues(jsonObject(m_report), jsonObject(attributes)))
        return;
    m_report = std::move(attributes);
    if (isUrgent(report->state))
        schedule(std::max(report->dueAt, Clock::now()));
    else if (!m_rule.hasEnded())
        schedule(std::max(report->dueAt, m_sentAt + (isFailure ? m_failurePause : 2s)));
}

bool HealthReporter::isUrgent(InstanceState state) const
{
    return state != m_sentState || trialsIn(m_report) != m_sentTrials;
}

bool HealthReporter::setRemark(std::string remark)
{
    const bool differs = remark != m_remark;
    m_remark = std::move(remark);
    return differs;
}

void HealthReporter::schedule(Clock::time_point time)
{
    m_isPending = true;
    m_timer.setDue(time);
}

void HealthReporter::finish()
{
    if (m_request.isInFlight() && m_sentTo != m_nodes.current) { // The deletion of the host has left a silent node.
        m_request.cancel();
        repeat();
    }
    Timer limit(m_loop, [] {});
    limit.start(1s);
    while (limit.isActive() && (m_isPending || m_request.isInFlight()))
        m_loop.processEvents();
}

HealthReporter::Message HealthReporter::nextMessage() const
{
    if (m_report.empty())
        return Message::Deletion;
    if (m_rule.isDisplaced())
        return Message::SharedName;
    return m_report.contains(host_attribute::state) ? Message::State : Message::Failure;
}

void HealthReporter::send(Message message)
{
    if (m_request.isInFlight()) // Otherwise this request could overtake that one.
        return m_timer.start(50ms);
    m_isPending = false;
    if (message == Message::Deletion && !m_needsDeletion)
        return;
    m_sentAt = Clock::now();
    m_sentTo = m_nodes.current;
    HttpRequest request;
    request.method = message == Message::Deletion ? "DELETE" : "PUT";
    request.url = m_path;
    request.timeout = 5s;
    request.isRepeatable = true;
    if (const std::optional<ReportRule::Report> report = m_rule.report(); report && message != Message::Deletion) {
        JsonMembers members = m_report;
        // The clock of this machine may be wrong, so the node computes the start.
        members["duration_ms"] = jsonNumber(1 + (m_sentAt - report->since) / 1ms);
        if (report->state == InstanceState::Crashed)
            members["uptime_ms"] = jsonNumber(1 + (report->since - m_startedAt) / 1ms);
        request.body = printCompact(jsonObject(members));
        // The first error is often only that of a start. But each error may differ, so the pauses grow.
        m_failurePause = std::min<Clock::duration>(isUrgent(report->state) ? 1s : 2 * m_failurePause, 3 * m_interval);
        m_sentState = report->state;
        m_sentTrials = trialsIn(m_report);
    } else if (!m_etag.empty()) {
        request.fields.push_back("If-Match: " + m_etag);
    }
    m_request.send(std::move(request), [this, message](const HttpResponse &response) { receive(response, message); });
}

/// Logs nothing, because the instance works without its reports. Compat(0.3.0): Clusters with such nodes refuse them.
void HealthReporter::receive(const HttpResponse &response, Message message)
{
    const bool isInDoubt = response.status == 0 || isUnavailable(response);
    const bool isAccepted = response.status / 100 == 2;
    const bool isLasting = message == Message::Failure || message == Message::SharedName;
    if (isAccepted && message != Message::Deletion)
        m_hasFloor = response.hasFloor;
    if (isLasting && (isAccepted || isInDoubt)) {
        m_needsDeletion = true;
        m_etag = message == Message::SharedName ? response.etag : std::string();
    } else if (isAccepted || (message == Message::Deletion && !isInDoubt)) {
        m_needsDeletion = false;
    }
    if (m_isPending)
        return;
    if (isInDoubt)
        m_timer.start(m_interval + randomDelay(2 * m_interval));
    else if (!isAccepted && m_needsDeletion && message != Message::Failure)
        send(Message::Deletion); // Compat(0.4.0): The state has not replaced the last failure.
    else if (isAccepted && message == Message::SharedName)
        m_timer.start(std::min<Clock::duration>(3 * m_interval, 90s));
    else if (!m_report.empty())
        m_timer.start(90s + randomDelay(30s)); // The nodes keep a report for five minutes.
}

} // namespace nesoi::client
