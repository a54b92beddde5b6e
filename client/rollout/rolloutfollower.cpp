// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/rolloutfollower.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "common/api/instances/hostattributes.h"
#include "common/api/rollouts/pagelinks.h"
#include "common/api/rollouts/rolloutrisks.h"
#include "common/api/rollouts/rolloutstate.h"
#include "net/refusal.h"

#include <sys/signalfd.h>
#include <unistd.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

namespace
{

constexpr std::chrono::milliseconds rolloutRequestInterval = 500ms; ///< Also if a node does not wait
constexpr std::chrono::seconds batchMargin = 10s; ///< The leader may release a batch this much later than the timeout.
/// Between two inspections of the hosts, for each of them. Each inspection reads their whole services.
constexpr std::chrono::milliseconds inspectionPausePerHost = 1ms;
constexpr std::chrono::milliseconds maxInspectionPause = 30s;
constexpr std::chrono::seconds pageLookupTimeout = 2s;
constexpr std::size_t maxReportLookups = 50; ///< In one inspection of the hosts

} // namespace

RolloutFollower::RolloutFollower(Nodes &nodes, std::string application, bool printsJson)
    : m_nodes(nodes)
    , m_application("/app/" + std::move(application))
    , m_printsJson(printsJson)
    , m_turnsWatch(m_loop, nodes, m_application + "/rollout/turns",
                   [this](const HttpResponse &response) { receiveTurns(response); })
    , m_readingsWatch(m_loop, nodes, m_application + "/rollout/readings",
                      [this](const HttpResponse &response) { receiveReadings(response); })
{
    sigprocmask(SIG_SETMASK, nullptr, &m_earlierSignalMask);
    m_loop.handleSignals(signalSet({SIGINT, SIGTERM}),
                         [this](const signalfd_siginfo &info) { m_signal = static_cast<int>(info.ssi_signo); });
}

RolloutFollower::~RolloutFollower()
{
    sigprocmask(SIG_SETMASK, &m_earlierSignalMask, nullptr);
}

HttpResponse RolloutFollower::send(HttpRequest request)
{
    return sendAndWait(m_loop, m_nodes, std::move(request), m_signal);
}

WriteSender RolloutFollower::writeSender()
{
    return {m_nodes, [this](HttpRequest request) { return send(std::move(request)); }};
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

HttpResponse RolloutFollower::fetch()
{
    return send(commandRequest("GET", m_application + "/rollout"));
}

std::optional<ProposalRecord> RolloutFollower::fetchProposal()
{
    return ProposalRecord::parse(send(commandRequest("GET", m_application + "/rollout/proposal")).body);
}

int RolloutFollower::reportMissingRollout(const HttpResponse &response) const
{
    if (response.status / 100 == 2)
        return logUnexpectedResponse("is not a rollout");
    return reportRefusal(response);
}

int RolloutFollower::reportRefusal(const HttpResponse &response, std::string_view advice) const
{
    return exitCodeOr(client::reportRefusal(response, m_printsJson, advice));
}

const RolloutTurns &RolloutFollower::readTurns()
{
    receiveTurns(get(m_application + "/rollout/turns"));
    return m_turns;
}

void RolloutFollower::receiveTurns(const HttpResponse &response)
{
    const RolloutTurns turns = RolloutTurns::parse(parseResponse(response.body));
    if (response.status != 200 || turns.progress() < m_turns.progress())
        return;
    m_turns = turns;
    if (turns.phase == RolloutTurns::Phase::Trying)
        m_lastTrial = turns;
    const bool isOfStep = turns.isTrying(m_state.version, m_state.step) && !m_state.hasEnded();
    if (!isOfStep && (turns.version != m_state.version || turns.phase == RolloutTurns::Phase::Trying))
        return;
    const RolloutReport report(m_state);
    if (const std::string line = report.lossLine(turns); std::exchange(m_lossNotice, line) != line && !line.empty()) {
        m_progress.clear();
        log(line);
    }
    if (!isOfStep)
        return;
    notify(report.substituteLine(turns.count));
    std::vector<std::string> repairs;
    std::ranges::copy_if(turns.repairs, std::back_inserter(repairs),
                         [this](const std::string &host) { return m_named.insert(host + " repair").second; });
    if (!repairs.empty()) {
        m_progress.clear();
        log(report.repairLine(repairs));
    }
    if (!turns.awaitedService.empty())
        notify("The next batch waits for the restart budget of " + turns.awaitedService
               + ", because other instances are down or have just returned. See nesoi instances "
               + turns.awaitedService);
}

void RolloutFollower::receiveReadings(const HttpResponse &response)
{
    m_readings.update(response.body, m_state.version);
    if (!m_state.hasEnded())
        notify(m_readings.explainHold(m_state.step));
}

/// Returns the end of the line of a step that has passed or is running. It is empty if the step has no readings.
std::string RolloutFollower::describeReadings(std::size_t step)
{
    const bool hasPassed = step < m_state.step || m_state.phase == RolloutState::Promoted;
    if (m_state.metrics.empty() || m_printsJson || (!hasPassed && m_state.hasEnded()))
        return {};
    receiveReadings(get(m_application + "/rollout/readings"));
    const std::string readings = m_readings.describe(step, hasPassed);
    return readings.empty() ? "" : " Last reading: " + readings + '.';
}

void RolloutFollower::warn(const RolloutRecord &state)
{
    if (!state.hasEnded() && !std::exchange(m_hasWarned, true))
        logWarnings(warnOfPlan(state));
}

HttpResponse RolloutFollower::poll(const std::string &part, std::string &etag, std::chrono::seconds wait)
{
    HttpRequest request = commandRequest("GET", m_application + part);
    request.timeout = 2 * rolloutPoll;
    if (!etag.empty())
        request.fields = {"Prefer: wait=" + std::to_string(wait.count()), "If-None-Match: " + etag};
    HttpResponse response = send(std::move(request));
    if (response.status != 304)
        etag = response.status == 200 ? response.etag : std::string();
    return response;
}

int RolloutFollower::show(RolloutRecord state)
{
    m_state = state;
    printPassedSteps();
    if (!m_state.hasEnded() && !m_state.restartBudgets.empty())
        readTurns(); // They may say why it waits.
    Recovery recovery; // The present health of the hosts says nothing about an old rollout.
    if (m_state.phase == RolloutState::TakenBack) {
        recovery.refusal = inspectHosts().refusal;
        m_state = std::move(state);
    }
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
    if (m_state.maxUnavailable) {
        readTurns(); // After an abort, they soon forget which hosts were absent.
        m_turnsWatch.start();
    }
    if (!m_state.metrics.empty())
        m_readingsWatch.start();
    showProgress();
    if (const std::optional<int> code = awaitEnd())
        return *code;
    m_readingsWatch.stop();
    awaitRecovery();
    m_turnsWatch.stop();
    const int code = finish(m_recovery);
    if (!m_recovery.unknown.empty() && m_signal == 0)
        log("The hosts cannot be read: " + m_serviceProblem);
    return exitCodeOr(code);
}

/// Returns an exit code if the end is not known.
std::optional<int> RolloutFollower::awaitEnd()
{
    const auto isNotLater = [this](const RolloutRecord &state) { return state.version <= m_state.version; };
    Clock::time_point lastContact = Clock::now();
    bool isKnown = true; // The node that has responded last has this rollout.
    for (Clock::time_point sentAt; !m_state.hasEnded();) {
        waitUntil(sentAt + rolloutRequestInterval);
        sentAt = Clock::now();
        const HttpResponse response = poll("/rollout", m_etag, rolloutPoll);
        const std::optional<RolloutRecord> state = RolloutRecord::parse(response.body);
        if (response.status != 304)
            isKnown = state && state->version == m_state.version;
        if (isKnown)
            lastContact = Clock::now();
        const bool isReplaced = state && state->version > m_state.version;
        // A 404 comes from a node that lags, or the rollout has ended and was deleted.
        advanceTo(isReplaced || response.status == 404 ? findInHistory(isNotLater) : state);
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
    if (m_signal == 0 && isReplaced)
        return logError("A later rollout has replaced this one. To see whether the change was stored: nesoi history "
                        + m_application);
    if (m_signal == 0)
        log(response.status == 200 || response.status == 304 ? "The node does not know this rollout."
                                                             : problemOf(response));
    logHowToGoOn();
    return exitCodeOr(isRefusedAccess(response) ? Failure : NoNode);
}

std::optional<RolloutRecord> RolloutFollower::findInHistory(const std::function<bool(const RolloutRecord &)> &accepts)
{
    const std::string history = m_application + "/rollout/history";
    const ConfigValue versions = parseResponse(get(history + "?limit=50").body);
    for (const ConfigValue &version : versions.children) {
        const std::optional<std::string> name = versionName(version.at("etag").text);
        std::optional<RolloutRecord> state
            = name ? RolloutRecord::parse(get(history + '/' + *name).body) : std::nullopt;
        if (state && accepts(*state))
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

/// Waits as long as the rollback makes progress. Each batch may take the whole timeout.
void RolloutFollower::awaitRecovery()
{
    m_waitingSince = Clock::now();
    Clock::time_point lastProgress = m_waitingSince;
    RolloutTurns turns = m_turns;
    for (std::size_t maxHealthy = 0; m_state.isRolledBack();) {
        Recovery latest = inspectHosts();
        if (m_signal != 0) // The responses are missing.
            break;
        m_recovery = std::move(latest);
        if (m_recovery.healthy.size() > maxHealthy || m_turns.progress() > turns.progress())
            lastProgress = Clock::now();
        maxHealthy = std::max(maxHealthy, m_recovery.healthy.size());
        turns = m_turns;
        printPassedSteps();
        // Another node may have promoted it at the same time, and that wins.
        advanceTo(RolloutRecord::parse(poll("/rollout", m_etag, 0s).body));
        const SiteIndex sites(m_state.waves);
        const auto isLost = [&](const std::string &host) {
            return m_turns.version == m_state.version && m_turns.isLost(sites.of(host).label);
        };
        const bool isSettled
            = std::ranges::all_of(m_recovery.missing, isLost) && (m_recovery.unknown.empty() || m_lacksRights);
        const auto margin = batchMargin + (m_state.restartBudgets.empty() ? 0s : m_state.budgetPatience());
        if (isSettled || Clock::now() > lastProgress + m_state.healthTimeout() + (awaitsBatches() ? margin : 0s))
            break;
        if (awaitsBatches() && m_turns.isReturning(m_state.version) && m_recovery.missing.size() > 1)
            notify("Healthy instances roll back in batches. To roll all of them back at once: nesoi rollout "
                   + m_application + " --abort --now");
        const auto hosts = static_cast<int>(m_state.hostsInSteps(m_state.steps.size()));
        waitUntil(Clock::now()
                  + std::clamp(hosts * inspectionPausePerHost, rolloutRequestInterval, maxInspectionPause));
    }
}

bool RolloutFollower::awaitsBatches() const
{
    return m_state.maxUnavailable && !m_state.returnsNow && m_turns.version <= m_state.version
        && !m_turns.hasReturned(m_state.version);
}

/// Also corrects the state, which does not know all hosts that have got the candidate or have gone.
Recovery RolloutFollower::inspectHosts()
{
    Recovery recovery;
    std::map<std::string, std::optional<JsonMembers>> services;
    std::vector<std::string> absent;
    std::vector<std::string> quiet; // Without a program, a nesoi that stops leaves its host.
    for (const std::string &path : m_state.remainingHosts()) {
        const auto [service, isNew] = services.try_emplace(nameInPath(path));
        if (isNew)
            service->second = fetchLiveHosts(service->first);
        if (!service->second) {
            if (m_state.reached.contains(path))
                recovery.unknown.push_back(path);
            continue;
        }
        const ConfigValue &host = (*service->second)[path.substr(path.rfind('/') + 1)];
        const std::string used = usedApplications(host)[m_application];
        if (used == m_state.version)
            m_state.reached.insert(path);
        if (!m_state.reached.contains(path))
            continue;
        const ConfigValue &refusal = host.at(host_attribute::refused).at(m_application);
        const bool hasRefused = refusal.at("version").text == m_state.version;
        if (hasRefused && path == m_state.failure.blamedPath())
            recovery.refusal = RolloutHost::parse(refusal);
        if (host.type == ConfigValue::Type::Null && path != m_state.failure.blamedPath()) {
            absent.push_back(path);
            continue;
        }
        // A host that fails sends nothing, so its record from before the change is alive until the ttl has passed.
        const bool isRecent = hasRefused || host.at("updated_at").text > m_state.endedAt;
        const bool isBack = !used.empty() && used != m_state.version;
        if (isBack && !isRecent && path != m_state.failure.blamedPath())
            quiet.push_back(path);
        else
            (isBack && isRecent ? recovery.healthy : recovery.missing).push_back(path);
    }
    std::ranges::copy(quiet, std::back_inserter(absent));
    std::ranges::copy(skipGoneHosts(absent), std::back_inserter(recovery.missing));
    return recovery;
}

/// Skips the hosts that were gone at their turn, or were stopped. Returns the others, which may be restarting.
std::vector<std::string> RolloutFollower::skipGoneHosts(const std::vector<std::string> &absent)
{
    if (!m_state.maxUnavailable)
        return absent;
    std::set<std::string> dead;
    if (m_lastTrial.version == m_state.version)
        dead.insert(m_lastTrial.absent.begin(), m_lastTrial.absent.end());
    std::size_t lookups = 0;
    const auto wasStopped = [&](const std::string &host) {
        const ConfigValue report = parseResponse(++lookups <= maxReportLookups ? get(host + "/report").body : "");
        return report.at(host_attribute::stopped).at(m_application).text >= m_state.version;
    };
    std::vector<std::string> others;
    for (const std::string &host : absent) {
        if (dead.contains(host) || wasStopped(host))
            m_state.skipped.push_back({host, dead.contains(host) ? HostCause::Dead : HostCause::Stopped});
        else
            others.push_back(host);
    }
    return others;
}

/// Returns nothing if the request fails.
std::optional<JsonMembers> RolloutFollower::fetchLiveHosts(const std::string &service)
{
    const HttpResponse response = get("/srv/" + service + "?alive=true");
    if (ConfigValue list = parseResponse(response.body);
        response.status == 200 && list.type == ConfigValue::Type::Object) {
        JsonMembers hosts;
        std::erase_if(list.children, isHeldHost);
        for (ConfigValue &host : list.children) {
            ConfigValue &place = hosts[host.key];
            place = std::move(host);
        }
        return hosts;
    }
    m_serviceProblem = problemOf(response);
    m_lacksRights = isRefusedAccess(response);
    return std::nullopt;
}

std::string RolloutFollower::describeWaiting() const
{
    const auto share
        = [](std::size_t part, std::size_t all) { return std::to_string(part) + " of " + std::to_string(all); };
    if (m_state.hasEnded()) {
        const std::size_t all = m_recovery.healthy.size() + m_recovery.missing.size() + m_recovery.unknown.size();
        return all == 0 ? "not promoted"
                        : "rolling back: " + share(m_recovery.healthy.size(), all) + " instances are healthy again";
    }
    const bool hasTurns = m_turns.isTrying(m_state.version, m_state.step);
    const std::string step = "step " + RolloutReport(m_state).stepName(m_state.step, hasTurns ? m_turns.count : 0);
    if (hasTurns && !m_turns.lost.empty())
        return step + ": " + (m_turns.lost.size() == 1 ? "a site is" : "sites are") + " out of reach";
    if (hasTurns && !m_turns.awaitedService.empty())
        return step + ": other instances use the restart budget";
    if (m_turns.phase == RolloutTurns::Phase::Returning && m_turns.version < m_state.version)
        return step + " begins after the previous rollback";
    const std::size_t begin = m_state.hostsInSteps(m_state.step - 1);
    const std::size_t end = m_state.hostsInSteps(m_state.step);
    if (hasTurns && m_turns.count >= begin && m_turns.count < end)
        return step + ": " + share(m_turns.count - begin, end - begin) + " instances have had their turn";
    if (const std::string readings = m_readings.describe(m_state.step); !readings.empty())
        return step + ": " + readings;
    return step + " must be healthy for " + m_state.bake.substr(0, 10) + " s";
}

void RolloutFollower::showProgress()
{
    m_ticker.start(1s);
    const auto waited = std::chrono::duration_cast<std::chrono::seconds>(Clock::now() - m_waitingSince);
    m_progress.show(describeWaiting() + "; waiting, " + std::to_string(waited.count()) + " s");
}

/// Logs a message, unless it is empty or was the last one.
void RolloutFollower::notify(const std::string &message)
{
    if (message.empty() || std::exchange(m_notice, message) == message)
        return;
    m_progress.clear();
    log(message);
}

void RolloutFollower::printLine(const std::string &line)
{
    m_progress.clear();
    if (!m_printsJson)
        printLines({line});
}

void RolloutFollower::printLink(std::string_view proposal, std::string_view version)
{
    if (m_printsJson || isatty(STDOUT_FILENO) == 0)
        return;
    HttpRequest request;
    request.url = "/";
    request.timeout = pageLookupTimeout;
    std::optional<std::string> page;
    NodeRequest lookup(m_loop, m_nodes); // A link is not worth the search for another node.
    lookup.sendTo(m_nodes.current, std::move(request), [&page](const HttpResponse &response) {
        page = response.status == 200 ? parseResponse(response.body).at("page").text : "";
    });
    while (!page && m_signal == 0)
        m_loop.processEvents();
    if (page && isPageUrl(*page))
        printLine("In a browser: " + linkToRollout(*page, m_application, proposal, version));
}

/// Returns the hosts that are not printed yet.
std::vector<RolloutHost> RolloutFollower::takeUnnamed(const std::vector<RolloutHost> &hosts)
{
    std::vector<RolloutHost> unnamed;
    for (const RolloutHost &entry : hosts) {
        if (m_named.insert(entry.path + ' ' + entry.cause.name()).second)
            unnamed.push_back(entry);
    }
    return unnamed;
}

void RolloutFollower::printPassedSteps()
{
    const RolloutReport report(m_state);
    // Hosts that end before their step are added later.
    for (const std::string &line : report.skippedLines(takeUnnamed(m_state.skipped)))
        printLine(line);
    for (; m_step < m_state.step; ++m_step) {
        printLine(report.stepLine(m_step) + describeReadings(m_step));
        m_waitingSince = Clock::now();
    }
    for (const std::string &line : report.toleratedLines(takeUnnamed(m_state.tolerated)))
        printLine(line);
}

int RolloutFollower::finish(const Recovery &recovery)
{
    const RolloutReport report(m_state);
    printLine(report.stepLine(m_state.step, recovery) + describeReadings(m_state.step));
    if (m_state.hasEnded())
        printLine(report.endLine(recovery));
    if (m_state.failure.cause == HostCause::SiteLost)
        log("Check the link and the instances of the site. To continue without lost sites, raise --tolerate-sites.");
    if (report.failure(recovery).cause.mayBeSlowStart())
        log("If the program is only slow to start, try again with a longer --timeout, or give nesoi run a "
            "--start-timeout.");
    if (m_printsJson)
        printBody(m_state.text);
    return m_state.hasEnded() && m_state.phase != RolloutState::Promoted ? Failure : Success;
}

void RolloutFollower::logHowToGoOn() const
{
    log("The rollout continues in the cluster. To follow it: nesoi rollout " + m_application
        + ". To roll it back, add --abort.");
}

} // namespace nesoi::client
