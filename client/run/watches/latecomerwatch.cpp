// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/watches/latecomerwatch.h"

#include "base/document.h"
#include "base/output.h"

#include <chrono>
#include <memory>
#include <utility>

namespace nesoi
{

LatecomerWatch::LatecomerWatch(EventLoop &loop, Nodes &nodes, std::string application, std::string host,
                               VersionRule &versions, std::function<void()> changed)
    : m_application(std::move(application))
    , m_host(std::move(host))
    , m_versions(versions)
    , m_changed(std::move(changed))
    , m_request(loop, nodes)
    , m_pause(loop, [this] { ask(); })
{
}

void LatecomerWatch::update()
{
    const SharedOffer deferred = m_versions.isDeferred() ? m_versions.application() : nullptr;
    const bool isOvertaken = m_rule.state() == LateState::Trying && !m_versions.deferredTrial();
    if (std::exchange(m_deferred, deferred) == deferred && !isOvertaken)
        return;
    m_rule = {};
    m_request.cancel();
    m_pause.stop();
    if (!deferred)
        return;
    log("This instance has missed the rollout of " + m_application + " (version " + deferred->version()
        + "), and waits for its turn.");
    m_pause.start(std::chrono::seconds(1)); // Its heartbeat comes first.
}

void LatecomerWatch::shareTurn()
{
    if (!m_rule.shareTurn())
        return;
    beginTrial();
    m_changed();
}

void LatecomerWatch::setHealthy(bool isHealthy, const SharedOffer &loaded)
{
    m_isHealthy = isHealthy;
    if (state() == LateState::Trying
        && m_rule.processCheck(isHealthy && loaded == m_versions.deferredTrial(), Clock::now())) {
        m_versions.setApplication(m_deferred);
        m_changed();
    }
}

std::optional<LateState> LatecomerWatch::state() const
{
    return m_versions.isDeferred() ? std::optional(m_rule.state()) : std::nullopt;
}

void LatecomerWatch::ask()
{
    HttpRequest request;
    request.url = m_application + "/rollout/turns?for=" + m_host;
    request.timeout = LatecomerRule::gatheringTime;
    m_request.send(std::move(request), [this](const HttpResponse &response) { receive(response); });
}

/// Without a place, the program keeps its configuration. The watch of the application logs why requests fail.
void LatecomerWatch::receive(const HttpResponse &response)
{
    const LateState before = m_rule.state();
    const LatePlace place = LatePlace::parse(parseResponse(response.body));
    if (response.status == 200 && place.version == m_deferred->version())
        m_rule.observe(place, m_isHealthy, Clock::now());
    if (m_rule.state() == LateState::Trying)
        beginTrial();
    else
        m_pause.start(m_rule.pause());
    if (m_rule.state() == before)
        return;
    if (m_rule.state() == LateState::HeldBack)
        log("The program keeps its configuration, because " + place.refusedBy + " has refused " + m_application
            + " (version " + place.version + ").");
    m_changed();
}

/// As a candidate, the version is taken back if the program fails, even without --fallback.
void LatecomerWatch::beginTrial()
{
    m_request.cancel();
    m_pause.stop();
    const std::chrono::milliseconds timeout = m_rule.place().timeout;
    m_versions.tryDeferred(
        std::make_shared<const Offer>(Offer{.configuration = m_deferred->configuration,
                                            .source = Offer::Source::Rollout,
                                            .timeout = std::chrono::duration<double>(timeout).count()}));
}

} // namespace nesoi
