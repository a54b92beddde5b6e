// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/candidatewatch.h"
#include "base/output.h"

#include <algorithm>
#include <cstdlib>
#include <tuple>
#include <utility>

namespace nesoi
{

namespace
{

/// Between two requests that a node refuses at once. It is well below the time that the leader waits for a host.
constexpr std::chrono::seconds refusedRolloutPause{15};
constexpr double maxRolloutTimeout = 1e7;

} // namespace

CandidateWatch::CandidateWatch(EventLoop &loop, Nodes &nodes, const std::string &application, const RunOptions &options,
                               std::function<void()> changed)
    : m_loop(loop)
    , m_nodes(nodes)
    , m_path(application + "/rollout")
    , m_instance(options.instance)
    , m_changed(std::move(changed))
    , m_turnsWatch(loop, nodes, m_path + "/turns", [this](const HttpResponse &response) { receiveTurns(response); })
    , m_pause(loop, [this] { start(); })
    , m_ruleTimer(loop,
                  [this] {
                      m_rule.advanceTo(Clock::now());
                      processChange();
                  })
    , m_lastFailure("rollout", {CacheEntry(application + options.host->path(), nodes.urls).path()})
    , m_rule(options.host->path(), m_lastFailure.read().value_or(""))
    , m_storedFailure(m_rule.lastFailure())
{
}

void CandidateWatch::start()
{
    m_watch.emplace(m_loop, m_nodes, m_path, [this](const HttpResponse &response) { receive(response); });
    m_watch->setMaxResponse(2 * HttpRequest().maxResponse); // A document, and the lists of hosts
    m_watch->start();
}

void CandidateWatch::receive(const HttpResponse &response)
{
    if (response.status == 200) {
        if (ConfigValue rollout = parseResponse(response.body); m_rule.observe(rollout, Clock::now()))
            m_rollout = std::move(rollout);
        processChange();
    } else if (response.status == 404) {
        m_rule.observeAbsence(Clock::now());
        followRule();
    }
    // Compat(0.1.0): The route is unknown to these nodes, which have no rollouts.
    if (isUnknownRoute(response) || response.status == 401 || response.status == 403) {
        m_watch->stop();
        m_pause.start(refusedRolloutPause);
    }
}

void CandidateWatch::receiveTurns(const HttpResponse &response)
{
    if (response.status != 200)
        return;
    m_rule.observeTurns(RolloutTurns::parse(parseResponse(response.body)), Clock::now());
    processChange();
}

void CandidateWatch::skipQueue()
{
    m_rule.skipQueue();
    followRule();
}

void CandidateWatch::processChange()
{
    followRule();
    m_changed();
}

void CandidateWatch::followRule()
{
    m_ruleTimer.setDue(m_rule.dueTime());
    if (std::exchange(m_storedFailure, m_rule.lastFailure()) != m_rule.lastFailure())
        std::ignore = m_lastFailure.write(m_storedFailure);
    if (std::exchange(m_parsedVersion, m_rule.candidate()) != m_rule.candidate())
        m_candidate = m_parsedVersion.empty() ? nullptr : parseCandidate();
    const bool hasWatchedTurns = std::exchange(m_watchesTurns, m_rule.awaitsTurn());
    if (!m_watchesTurns) {
        m_turnsWatch.stop();
        m_rollout = {};
    } else if (!hasWatchedTurns) {
        m_turnsWatch.resume(std::nullopt);
    }
}

SharedOffer CandidateWatch::parseCandidate() const
{
    Result<Configuration, Error> configuration
        = configurationFor(m_instance, printCompact(memberOf(m_rollout, "application")));
    if (!configuration) {
        log(m_path + " is ignored: " + configuration.error().text);
        return nullptr;
    }
    Offer offer{*std::move(configuration), Offer::Source::Rollout};
    offer.configuration.version = memberOf(m_rollout, "version").text;
    if (const double timeout = std::strtod(memberOf(m_rollout, "timeout").text.c_str(), nullptr); timeout > 0)
        offer.timeout = std::min(timeout, maxRolloutTimeout);
    if (const std::optional<Clock::duration> timeout = m_rule.timeout())
        offer.dueAt = Clock::now() + *timeout;
    return std::make_shared<const Offer>(std::move(offer));
}

} // namespace nesoi
