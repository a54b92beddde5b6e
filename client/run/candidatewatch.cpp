// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/candidatewatch.h"
#include "base/output.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace nesoi
{

namespace
{

/// Between two requests that a node refuses at once. It is well below the time that the leader waits for a host.
constexpr std::chrono::seconds refusedRolloutPause{15};
/// A node that is behind has the known state after this time. A node that was restored from a backup has not.
constexpr std::chrono::seconds lostRolloutDelay{10};
constexpr double maxRolloutTimeout = 1e7;

bool isHostInSteps(const std::string &host, const ConfigValue &steps, std::size_t count)
{
    for (std::size_t step = 0; step < std::min(count, steps.children.size()); ++step) {
        const std::vector<ConfigValue> &hosts = steps.children[step].children;
        if (std::ranges::find(hosts, host, &ConfigValue::text) != hosts.end())
            return true;
    }
    return false;
}

} // namespace

CandidateWatch::CandidateWatch(EventLoop &loop, Nodes &nodes, const std::string &application, const RunOptions &options,
                               std::function<void()> changed)
    : m_loop(loop)
    , m_nodes(nodes)
    , m_path(application + "/rollout")
    , m_host("/srv/" + options.host->service + '/' + options.host->name)
    , m_instance(options.instance)
    , m_changed(std::move(changed))
    , m_pause(loop, [this] { start(); })
    , m_lossTimer(loop, [this] { dropCandidate(); })
    , m_lastFailure("rollout", {CacheEntry(application + m_host, nodes.urls).path()})
    , m_progress(m_lastFailure.read().value_or(""), true, 0)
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
        noteMissingState();
    if (isUnknownRoute(response) || response.status == 401 || response.status == 403) {
        m_watch->stop();
        m_pause.start(refusedRolloutPause);
    }
}

void CandidateWatch::receiveRollout(const ConfigValue &rollout)
{
    const std::string &version = memberOf(rollout, "version").text;
    const std::string &state = memberOf(rollout, "state").text;
    const bool hasFailed = state != "running" && state != "promoting" && state != "promoted";
    const std::size_t step = std::strtoul(memberOf(rollout, "step").text.c_str(), nullptr, 10);
    Progress progress(version, hasFailed, hasFailed ? 0 : step);
    if (progress < m_progress) {
        noteMissingState();
        return;
    }
    m_lossTimer.stop();
    m_progress = std::move(progress);
    m_base = memberOf(rollout, "base").text;
    if (hasFailed && m_candidate)
        std::ignore = m_lastFailure.write(version);
    if (hasFailed || !isHostInSteps(m_host, memberOf(rollout, "steps"), step))
        m_candidate.reset();
    else if (!m_candidate || m_candidate->version() != version)
        m_candidate = parseCandidate(rollout);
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

void CandidateWatch::noteMissingState()
{
    if (!m_base.empty() && !m_lossTimer.isActive())
        m_lossTimer.start(lostRolloutDelay);
}

/// Without its rollout, a candidate would be neither promoted nor taken back.
void CandidateWatch::dropCandidate()
{
    m_candidate.reset();
    m_base.clear();
    m_changed();
}

} // namespace nesoi
