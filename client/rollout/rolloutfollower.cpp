// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/rolloutfollower.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "config/rolloutstate.h"
#include "net/hosts.h"

#include <sys/signalfd.h>

#include <algorithm>
#include <map>
#include <utility>

namespace nesoi
{

using namespace std::chrono_literals;

namespace
{

constexpr std::chrono::seconds rolloutPoll = 5s; ///< Short, because only its end shows that a machine was switched off
constexpr std::chrono::milliseconds rolloutRequestInterval = 500ms; ///< Also if a node does not wait

bool isRefusedAccess(const HttpResponse &response)
{
    return response.status == 401 || response.status == 403;
}

} // namespace

RolloutFollower::RolloutFollower(Nodes &nodes, std::string application, bool printsJson)
    : m_nodes(nodes)
    , m_application("/app/" + std::move(application))
    , m_printsJson(printsJson)
{
    sigprocmask(SIG_SETMASK, nullptr, &m_earlierSignalMask);
    sigset_t signals;
    sigemptyset(&signals);
    sigaddset(&signals, SIGINT);
    sigaddset(&signals, SIGTERM);
    m_loop.handleSignals(signals,
                         [this](const signalfd_siginfo &info) { m_signal = static_cast<int>(info.ssi_signo); });
}

RolloutFollower::~RolloutFollower()
{
    sigprocmask(SIG_SETMASK, &m_earlierSignalMask, nullptr);
}

HttpResponse RolloutFollower::send(HttpRequest request)
{
    HttpResponse result;
    result.error = "A signal has interrupted the request.";
    if (m_signal != 0)
        return result;
    NodeRequest nodeRequest(m_loop, m_nodes);
    nodeRequest.send(std::move(request), [&](HttpResponse response) { result = std::move(response); });
    while (nodeRequest.isInFlight() && m_signal == 0)
        m_loop.processEvents();
    return result;
}

void RolloutFollower::waitUntil(Clock::time_point time)
{
    Timer timer(m_loop, [] {});
    timer.start(time - Clock::now());
    while (timer.isActive() && m_signal == 0)
        m_loop.processEvents();
}

HttpResponse RolloutFollower::get(const std::string &path)
{
    HttpRequest request = commandRequest("GET", path);
    request.timeout = 2 * rolloutPoll;
    return send(std::move(request));
}

/// Waits a few seconds for another state than that of the last response.
HttpResponse RolloutFollower::poll()
{
    HttpRequest request = commandRequest("GET", m_application + "/rollout");
    request.timeout = 2 * rolloutPoll;
    if (!m_etag.empty())
        request.fields = {"Prefer: wait=" + std::to_string(rolloutPoll.count()), "If-None-Match: " + m_etag};
    HttpResponse response = send(std::move(request));
    if (response.status != 304)
        m_etag = response.status == 200 ? response.etag : std::string();
    return response;
}

int RolloutFollower::show(RolloutRecord state)
{
    m_state = std::move(state);
    printPassedSteps();
    Recovery recovery; // The present health of the hosts says nothing about an old rollout.
    if (m_state.phase == RolloutState::TakenBack)
        recovery.refusal = inspectHosts().refusal;
    const int code = finish(recovery);
    if (!m_state.hasEnded())
        logHowToGoOn();
    return code;
}

int RolloutFollower::follow(RolloutRecord state)
{
    m_state = std::move(state);
    m_waitingSince = Clock::now();
    printPassedSteps();
    showProgress();
    if (const std::optional<int> code = awaitEnd())
        return *code;
    const Recovery recovery = awaitRecovery();
    const int code = finish(recovery);
    if (!recovery.unknown.empty() && m_signal == 0)
        log("The hosts cannot be read: " + m_serviceProblem);
    return m_signal != 0 ? interruption() : code;
}

/// Returns an exit code if the end is not known.
std::optional<int> RolloutFollower::awaitEnd()
{
    Clock::time_point lastContact = Clock::now();
    bool isKnown = true; // The node that has responded last has this rollout.
    for (Clock::time_point sentAt; !m_state.hasEnded();) {
        waitUntil(sentAt + rolloutRequestInterval);
        sentAt = Clock::now();
        const HttpResponse response = poll();
        const std::optional<RolloutRecord> state = RolloutRecord::parse(response.body);
        if (response.status != 304)
            isKnown = state && state->version == m_state.version;
        if (isKnown)
            lastContact = Clock::now();
        const bool isReplaced = state && state->version > m_state.version;
        // A 404 comes from a node that lags, or the rollout has ended and was deleted.
        advanceTo(isReplaced || response.status == 404 ? findInHistory() : state);
        const bool givesUp
            = m_signal != 0 || isReplaced || isRefusedAccess(response) || Clock::now() > lastContact + commandTimeout;
        if (givesUp && !m_state.hasEnded())
            return giveUp(response, isReplaced);
    }
    return std::nullopt;
}

/// Explains why the end of the rollout is not known. response: the last one.
int RolloutFollower::giveUp(const HttpResponse &response, bool isReplaced)
{
    m_progress.clear();
    if (m_signal == 0 && isReplaced) {
        log("A later rollout has replaced this one. To see whether the change was stored: nesoi history "
            + m_application);
        return Failure;
    }
    if (m_signal == 0)
        log(response.status == 200 || response.status == 304 ? "The node does not know this rollout."
                                                             : problemOf(response));
    logHowToGoOn();
    if (m_signal != 0)
        return interruption();
    return isRefusedAccess(response) ? Failure : NoNode;
}

/// Returns the last state of this rollout that the history has.
std::optional<RolloutRecord> RolloutFollower::findInHistory()
{
    const std::string history = m_application + "/rollout/history";
    const ConfigValue versions = parseResponse(get(history + "?limit=50").body);
    for (const ConfigValue &version : versions.children) {
        const std::optional<std::string> name = versionName(memberOf(version, "etag").text);
        std::optional<RolloutRecord> state
            = name ? RolloutRecord::parse(get(history + '/' + *name).body) : std::nullopt;
        if (state && state->version <= m_state.version)
            return state;
    }
    return std::nullopt;
}

/// Ignores other rollouts, and the earlier states that a lagging node sends.
void RolloutFollower::advanceTo(const std::optional<RolloutRecord> &state)
{
    if (!state || !state->isAheadOf(m_state))
        return;
    m_state = *state;
    printPassedSteps();
}

Recovery RolloutFollower::awaitRecovery()
{
    using enum RolloutState;
    m_waitingSince = Clock::now();
    Recovery recovery;
    while (m_state.phase == TakenBack || m_state.phase == Aborted) {
        Recovery latest = inspectHosts();
        if (m_signal != 0) // The responses are missing.
            break;
        recovery = std::move(latest);
        // Another node may have promoted it at the same time, and that wins.
        advanceTo(RolloutRecord::parse(get(m_application + "/rollout").body));
        const bool isSettled = recovery.missing.empty() && (recovery.unknown.empty() || m_lacksRights);
        if (isSettled || Clock::now() > m_waitingSince + m_state.timeout)
            break;
        waitUntil(Clock::now() + rolloutRequestInterval);
    }
    return recovery;
}

Recovery RolloutFollower::inspectHosts()
{
    Recovery recovery;
    std::map<std::string, ConfigValue> services; // Null if a service cannot be read
    for (const std::string &path : m_state.reachedHosts()) {
        const auto [service, isNew] = services.try_emplace(nameInPath(path));
        if (isNew)
            service->second = fetchLiveHosts(service->first);
        if (service->second.type != ConfigValue::Type::Object) {
            recovery.unknown.push_back(path);
            continue;
        }
        const ConfigValue &host = memberOf(service->second, path.substr(path.rfind('/') + 1));
        const ConfigValue &refusal = memberOf(memberOf(host, host_attribute::refused), m_application);
        const bool hasRefused = memberOf(refusal, "version").text == m_state.version;
        if (hasRefused && path == m_state.failure.host)
            recovery.refusal = {path, memberOf(refusal, "cause").text, memberOf(refusal, "detail").text};
        // A host that fails sends nothing, so its record from before the change is alive until the ttl has passed.
        const bool isRecent = hasRefused || memberOf(host, "updated_at").text > m_state.endedAt;
        const std::string used = usedApplications(host)[m_application];
        (isRecent && !used.empty() && used != m_state.version ? recovery.healthy : recovery.missing).push_back(path);
    }
    return recovery;
}

/// Returns null if the request fails.
ConfigValue RolloutFollower::fetchLiveHosts(const std::string &service)
{
    const HttpResponse response = get("/srv/" + service + "?alive=true");
    if (response.status == 200)
        return parseResponse(response.body);
    m_serviceProblem = problemOf(response);
    m_lacksRights = isRefusedAccess(response);
    return {};
}

void RolloutFollower::showProgress()
{
    m_ticker.start(1s);
    const auto waited = std::chrono::duration_cast<std::chrono::seconds>(Clock::now() - m_waitingSince);
    const std::string subject = m_state.hasEnded()
        ? "not promoted; waiting until the instances are healthy again"
        : "step " + std::to_string(m_state.step) + " of " + std::to_string(m_state.steps.size())
            + " must be healthy for " + m_state.bake.substr(0, 10) + " s; waiting";
    m_progress.show(subject + ", " + std::to_string(waited.count()) + " s");
}

void RolloutFollower::printLine(const std::string &line)
{
    m_progress.clear();
    if (!m_printsJson)
        printLines({line});
}

void RolloutFollower::printPassedSteps()
{
    const RolloutReport report(m_state);
    // Hosts that end before their step are added later.
    for (const std::string &line : report.skippedLines(std::exchange(m_skipped, m_state.skipped.size())))
        printLine(line);
    for (; m_step < m_state.step; ++m_step) {
        printLine(report.stepLine(m_step));
        m_waitingSince = Clock::now();
    }
}

int RolloutFollower::finish(const Recovery &recovery)
{
    const RolloutReport report(m_state);
    printLine(report.stepLine(m_state.step, recovery));
    if (m_state.hasEnded())
        printLine(report.endLine(recovery));
    if (m_printsJson)
        printBody(m_state.text);
    return m_state.hasEnded() && m_state.phase != RolloutState::Promoted ? Failure : Success;
}

void RolloutFollower::logHowToGoOn() const
{
    log("The rollout continues in the cluster. To follow it: nesoi rollout " + m_application
        + ". To end it, add --abort or --promote.");
}

} // namespace nesoi
