// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/watches/candidatewatch.h"
#include "base/apipath.h"
#include "base/output.h"

#include <algorithm>
#include <cassert>
#include <cstdlib>
#include <tuple>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Between two requests that a node refuses at once. It is well below the time that the leader waits for a host.
constexpr std::chrono::seconds refusedRolloutPause{15};
constexpr double maxRolloutTimeout = 1e7;
const std::size_t maxRolloutResponse = 2 * HttpRequest().maxResponse; // A document, and the lists of hosts

} // namespace

CandidateWatch::CandidateWatch(EventLoop &loop, Nodes &nodes, const std::string &application, const RunOptions &options,
                               std::function<void()> changed)
    : m_path(application + "/rollout")
    , m_host(options.host->path())
    , m_instance(options.instance)
    , m_changed(std::move(changed))
    , m_request(loop, nodes)
    , m_watch(loop, nodes, m_path + "?for=" + m_host, [this](const HttpResponse &response) { receive(response); })
    , m_turnsWatch(loop, nodes, m_path + "/turns", [this](const HttpResponse &response) { receiveTurns(response); })
    , m_pause(loop, [this] { fetch(false); })
    , m_ruleTimer(loop,
                  [this] {
                      m_rule.advanceTo(Clock::now());
                      processChange();
                  })
    , m_refreshTimer(loop, [this] { fetch(false); })
    , m_lastFailure("rollout", {CacheEntry(application + options.host->path(), nodes.cacheKeys()).path()})
    , m_rule(options.host->path(), m_lastFailure.read().value_or(""))
    , m_storedFailure(m_rule.lastFailure())
{
    m_watch.setMaxResponse(maxRolloutResponse);
}

ResourceWatch::Companion CandidateWatch::companion()
{
    const auto query = [this] {
        return "rollout_for=" + m_host
            + (m_announcedTag.empty() ? "" : "&rollout_tag=" + percentEncoded(m_announcedTag));
    };
    return {query, [this](const HttpResponse &response) { return receiveAnnouncement(response); }};
}

bool CandidateWatch::receiveAnnouncement(const HttpResponse &response)
{
    m_announcement = response.rolloutTag.empty() ? Announcement::Unusable : Announcement::Received;
    // After a break, a tag that no part has makes the next node respond at once, which ends the second long poll.
    m_announcedTag = response.status == 0 ? "unknown" : response.rolloutTag;
    chooseRequest();
    return !response.rolloutTag.empty();
}

bool CandidateWatch::hasAnnouncedPart() const
{
    // A proxy may have added something to the ETag.
    return m_etag && (m_etag->empty() ? m_announcedTag == "none" : m_etag->contains(m_announcedTag));
}

void CandidateWatch::chooseRequest()
{
    if (m_announcement != Announcement::Unusable || m_pause.isActive())
        m_watch.stop();
    if (m_request.isInFlight() || m_pause.isActive())
        return;
    if (m_announcement == Announcement::Unusable && !m_watch.isActive()) {
        m_watch.resume(m_etag);
    } else if (m_announcement == Announcement::Received) {
        assert(!m_announcedTag.empty());
        m_announcement = Announcement::Awaited;
        if (!hasAnnouncedPart())
            fetch(true);
    }
}

void CandidateWatch::fetch(bool isConditional)
{
    HttpRequest request;
    request.url = m_path + "?for=" + m_host;
    request.maxResponse = maxRolloutResponse;
    if (isConditional && m_etag && !m_etag->empty())
        request.fields.push_back("If-None-Match: " + *m_etag);
    m_request.send(std::move(request), [this](const HttpResponse &response) {
        if (response.status != 200 && response.status != 304 && response.status != 404)
            m_announcement = Announcement::Unusable; // The watch repeats the request.
        receive(response);
    });
}

void CandidateWatch::receive(const HttpResponse &response)
{
    if (response.status == 200 || response.status == 404)
        m_etag = response.status == 200 ? response.etag : std::string();
    if (response.status == 200) {
        if (ConfigValue rollout = parseResponse(response.body); m_rule.observe(rollout, Clock::now()))
            m_rollout = std::move(rollout);
        processChange();
    } else if (response.status == 404) {
        m_rule.observeAbsence(Clock::now());
        followRule();
    }
    // Compat(0.1.0): The route is unknown to these nodes, which have no rollouts.
    if (isUnknownRoute(response) || response.status == 401 || response.status == 403)
        m_pause.start(refusedRolloutPause - randomDelay(refusedRolloutPause / 3));
    chooseRequest();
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
    processChange();
}

void CandidateWatch::processChange()
{
    followRule();
    m_changed();
}

void CandidateWatch::followRule()
{
    m_ruleTimer.setDue(m_rule.dueTime());
    if (std::exchange(m_refreshTime, m_rule.refreshTime()) != m_rule.refreshTime())
        m_refreshTimer.setDue(m_refreshTime);
    if (std::exchange(m_storedFailure, m_rule.lastFailure()) != m_rule.lastFailure())
        std::ignore = m_lastFailure.write(m_storedFailure);
    if (std::exchange(m_parsedVersion, m_rule.candidate()) != m_rule.candidate())
        m_candidate = m_parsedVersion.empty() ? nullptr : parseCandidate();
    if (!m_rule.awaitsTurn()) {
        m_turnsWatch.stop();
        m_rollout = {};
    } else if (!m_turnsWatch.isActive()) {
        m_turnsWatch.resume(std::nullopt);
    }
}

SharedOffer CandidateWatch::parseCandidate() const
{
    Result<Configuration, Error> configuration
        = configurationFor(m_instance, printCompact(m_rollout.at("application")));
    if (!configuration) {
        log(m_path + " is ignored: " + configuration.error().text);
        const bool hasConfig = m_rollout.at("application").find("config") != nullptr;
        return hasConfig ? unpatchableOffer(m_rollout.at("version").text, Offer::Source::Rollout) : nullptr;
    }
    Offer offer{*std::move(configuration), Offer::Source::Rollout};
    offer.configuration.version = m_rollout.at("version").text;
    if (const double timeout = std::strtod(m_rollout.at("timeout").text.c_str(), nullptr); timeout > 0)
        offer.timeout = std::min(timeout, maxRolloutTimeout);
    if (const std::optional<Clock::duration> timeout = m_rule.timeout())
        offer.dueAt = Clock::now() + *timeout;
    return std::make_shared<const Offer>(std::move(offer));
}

} // namespace nesoi::client
