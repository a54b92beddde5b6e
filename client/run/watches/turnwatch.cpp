// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/watches/turnwatch.h"

#include "base/document.h"
#include "base/output.h"

namespace nesoi::client
{

namespace
{

constexpr const char *inService = "&in=service";

HttpRequest turnRequest(std::string target)
{
    HttpRequest request;
    request.url = std::move(target);
    request.timeout = TurnPlace::gatheringTime;
    return request;
}

TurnPlace placeIn(const HttpResponse &response)
{
    return response.status == 200 ? TurnPlace::parse(parseResponse(response.body)) : TurnPlace();
}

void logAdvice(DoubtAdvice advice)
{
    if (advice == DoubtAdvice::Wait)
        log("The program keeps its configuration while another failing instance tries the earlier one.");
    else if (advice == DoubtAdvice::Keep)
        log("The program keeps its configuration, because another instance also fails with the earlier one.");
}

} // namespace

TurnWatch::TurnWatch(EventLoop &loop, Nodes &nodes, std::string application, const std::string &host,
                     Controller &controller, Ledger &ledger, std::function<void()> changed)
    : m_application(std::move(application))
    , m_target(m_application + "/rollout/turns?for=" + host)
    , m_controller(controller)
    , m_ledger(ledger)
    , m_changed(std::move(changed))
    , m_request(loop, nodes)
    , m_startReader(loop, nodes, m_application, m_target + inService)
    , m_pause(loop, [this] { ask(); })
{
}

void TurnWatch::follow()
{
    const std::string awaited = m_ledger.awaitedVersion();
    if (awaited == m_awaitedVersion && m_controller.queueOf(m_ledger) == m_queue)
        return;
    if (awaited != m_awaitedVersion && !awaited.empty())
        logWait();
    // This start may be its trial, or it may replace the last instance that knows of a hold.
    if (!awaited.empty() && m_startPlace.version == awaited)
        m_controller.observePlace(m_ledger, std::exchange(m_startPlace, {}), Clock::now());
    m_awaitedVersion = awaited;
    if (m_controller.queueOf(m_ledger) == m_queue) // Otherwise frequent writes would keep it from asking.
        return;
    m_queue = m_controller.queueOf(m_ledger);
    m_request.cancel();
    if (m_queue == Controller::Queue::None)
        return m_pause.stop();
    m_pause.start(std::chrono::seconds(awaited.empty() ? 0 : 1)); // Its heartbeat comes first.
}

void TurnWatch::logWait() const
{
    const std::string name = m_application + " (version " + m_ledger.awaitedVersion() + ')';
    if (m_ledger.turn().reason() == TurnReason::Waves)
        log("This instance has missed the rollout of " + name + ", and waits for its turn.");
    else if (m_ledger.turn().reason() == TurnReason::Budget)
        log("The service has a restart budget, so this instance waits for its turn to get " + name + '.');
    else
        log(name + " had been healthy, so the cause may have been another one. It may get a second trial.");
}

void TurnWatch::ask()
{
    m_request.send(turnRequest(m_target + (m_queue == Controller::Queue::Service ? inService : "")),
                   [this](const HttpResponse &response) { receive(response); });
}

void TurnWatch::receive(const HttpResponse &response)
{
    if (response.status == 0 || response.status == 429 || response.status >= 500)
        return m_pause.start(m_ledger.turn().pause());
    const bool wasHeld = m_ledger.lateState() == LateState::HeldBack;
    const DoubtAdvice advice = m_controller.advice();
    const TurnPlace place = placeIn(response);
    m_pause.start(m_controller.observePlace(m_ledger, place, Clock::now()));
    if (m_ledger.lateState() == LateState::HeldBack && !wasHeld)
        log("The program keeps its configuration, because "
            + (place.isHeld ? "other instances have" : place.refusedBy + " has") + " refused " + m_application
            + " (version " + place.version + ").");
    if (m_controller.advice() != advice)
        logAdvice(m_controller.advice());
    m_changed();
}

void TurnWatch::readStartVersion(const StartVersionReader::Done &done)
{
    m_startReader.read([this, done](const StartVersion &start) {
        m_startPlace = start.place;
        done(start);
    });
}

} // namespace nesoi::client
