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

std::string hostPath(const HostOptions &host)
{
    return "/srv/" + host.service + '/' + host.name;
}

} // namespace

CandidateWatch::CandidateWatch(EventLoop &loop, Nodes &nodes, const std::string &application, const RunOptions &options,
                               std::function<void()> changed)
    : m_loop(loop)
    , m_nodes(nodes)
    , m_path(application + "/rollout")
    , m_instance(options.instance)
    , m_changed(std::move(changed))
    , m_pause(loop, [this] { start(); })
    , m_lossTimer(loop, [this] { processLoss(); })
    , m_lastFailure("rollout", {CacheEntry(application + hostPath(*options.host), nodes.urls).path()})
    , m_rule(hostPath(*options.host), m_lastFailure.read().value_or(""))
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
    if (response.status == 200)
        receiveRollout(parseResponse(response.body));
    else if (response.status == 404)
        m_rule.observeAbsence(Clock::now());
    m_lossTimer.setDue(m_rule.lossTime());
    // Compat(0.1.0): The route is unknown to these nodes, which have no rollouts.
    if (isUnknownRoute(response) || response.status == 401 || response.status == 403) {
        m_watch->stop();
        m_pause.start(refusedRolloutPause);
    }
}

void CandidateWatch::receiveRollout(const ConfigValue &rollout)
{
    const CandidateRule::Action action = m_rule.observe(rollout, Clock::now());
    if (action == CandidateRule::Action::Ignore)
        return;
    if (action == CandidateRule::Action::ParseCandidate)
        m_rule.setCandidate(parseCandidate(rollout));
    else if (action == CandidateRule::Action::StoreFailure)
        std::ignore = m_lastFailure.write(memberOf(rollout, "version").text);
    m_changed();
}

SharedOffer CandidateWatch::parseCandidate(const ConfigValue &rollout) const
{
    Result<Configuration, Error> configuration
        = configurationFor(m_instance, printCompact(memberOf(rollout, "application")));
    if (!configuration) {
        log(m_path + " is ignored: " + configuration.error().text);
        return nullptr;
    }
    Offer offer{*std::move(configuration), Offer::Source::Rollout};
    offer.configuration.version = memberOf(rollout, "version").text;
    if (const double timeout = std::strtod(memberOf(rollout, "timeout").text.c_str(), nullptr); timeout > 0)
        offer.timeout = std::min(timeout, maxRolloutTimeout);
    return std::make_shared<const Offer>(std::move(offer));
}

void CandidateWatch::processLoss()
{
    m_rule.advanceTo(Clock::now());
    m_changed();
}

} // namespace nesoi
