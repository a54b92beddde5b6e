// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/runner.h"
#include "base/output.h"

#include <algorithm>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

namespace
{

Controller::Options controllerOptionsOf(const RunOptions &options)
{
    using enum Controller::Notice;
    const Controller::Notice command = options.reloadInterrupts ? RestartCommand : ReloadCommand;
    const Controller::Notice other = options.onChange == RunOptions::OnChange::Nothing ? None : Direct;
    return {.notice = options.reloads() ? command : other,
            .interrupts = options.reloadInterrupts || options.onChange == RunOptions::OnChange::Restart,
            .hasChild = options.hasProgram(),
            .hasHealthCheck = options.hasHealthCheck(),
            .ttl = options.host ? std::optional(1s * options.host->ttl) : std::nullopt,
            .fallback = toDuration(options.fallback),
            .startTimeout = toDuration(options.startTimeout)};
}

} // namespace

Runner::Runner(Nodes nodes, RunOptions options)
    : m_nodes(std::move(nodes))
    , m_options(std::move(options))
    , m_controller(controllerOptionsOf(m_options))
    , m_applications(m_loop, m_nodes, m_options, m_controller, [this] { reconcile(); })
    , m_reloader(m_loop, m_options, m_controller, m_applications, [this] { reconcile(); })
    , m_nextStep(m_loop, [this] { reconcile(); })
{
    // Instances with a short ttl leave a node soon, so they also come back soon.
    if (m_options.spreads)
        m_preferredNode.emplace(m_loop, m_nodes, std::min(30s, m_options.host ? 3s * m_options.host->ttl : 30s));
    if (!m_options.host)
        return;
    m_registration.emplace(m_loop, m_nodes, *m_options.host);
    m_reporter.emplace(m_loop, m_nodes, m_options.host->path(), m_applications);
    m_hostsTurn.emplace(m_loop, m_nodes, m_options.host->path(), m_controller, [this] { reconcile(); });
    m_registration->setCheckObserver([this](const std::optional<HealthCheck::Fault> &failure) {
        const bool isHealthy = !failure;
        if (failure && !failure->isResponse)
            m_controller.foundNoProgram();
        m_registration->setFailureUrgent(m_controller.watchesForDeploy());
        afterCheck(isHealthy);
        if (isHealthy && m_controller.isLoaded())
            m_registration->setAction(std::nullopt);
        reconcileSoon();
        return m_controller.checked(isHealthy, Clock::now());
    });
    m_registration->setOwnerObserver([this](bool isDisplaced) {
        m_controller.setDisplaced(isDisplaced);
        m_reporter->setDisplaced(isDisplaced);
        m_applications.reconsider();
    });
}

void Runner::processEvents()
{
    if (m_options.waitLimit)
        m_waitEnd.start(*m_options.waitLimit);
    m_applications.start();
    while (!m_exitCode)
        m_loop.processEvents();
}

int Runner::finish()
{
    const int exitCode = *m_exitCode; // A late signal must not change it.
    reportStop();
    if (m_reporter)
        m_reporter->finish();
    if (m_registration)
        m_registration->finish();
    m_applications.finish();
    return exitCode;
}

void Runner::collectCommands()
{
    m_applications.collectVerification();
    if (m_registration)
        m_registration->collectCheck();
    m_reloader.collectResult();
}

void Runner::reconcile()
{
    Controller::Plan plan;
    do {
        m_controller.advanceTo(Clock::now());
        const Controller::Files renderings = m_applications.follow();
        plan = m_controller.plan(renderings, randomDelay(toDuration(m_options.splay)), Clock::now());
        carryOut(plan);
    } while (plan.action != Controller::Action::Wait);
    m_nextStep.setDue(m_controller.dueTime());
    if (m_hostsTurn)
        m_hostsTurn->follow();
    const bool isCurrent = m_controller.isRunning() && m_controller.isLoaded();
    if (isCurrent)
        m_applications.confirmLoad();
    publish(isCurrent);
    if (m_controller.program() == Program::Waiting)
        reportState(InstanceState::Waiting, m_applications.waitReason());
    giveUpIfOverdue();
    advance();
}

void Runner::endWait()
{
    m_isOverdue = true;
    m_applications.stopAwaitingNodes();
}

/// A configuration that has arrived in time may take as long as its verification needs.
void Runner::giveUpIfOverdue()
{
    if (!m_isOverdue || m_controller.program() != Program::Waiting)
        return;
    const std::vector<MissingInput> missing = m_applications.missingInputs();
    if (missing.empty())
        return;
    m_isOverdue = false;
    std::string text = "There is no configuration at the end of --wait-ready, so nesoi gives up.";
    for (const MissingInput &input : missing)
        text += ' ' + input.text;
    log(text);
    reportState(InstanceState::Crashed, "The instance has given up waiting for its configuration.");
    giveUp(std::ranges::max(missing, {}, &MissingInput::exitCode).exitCode);
}

void Runner::publish(bool hasCurrentVersions)
{
    if (!m_registration)
        return;
    if (hasCurrentVersions)
        m_registration->setVersions(m_applications.versions(), m_controller.isRunning() && m_controller.isTrying());
    m_registration->setNotes(m_applications.notes());
    m_reporter->update();
}

void Runner::reportState(InstanceState state, std::string reason)
{
    if (m_registration)
        m_registration->enter(state, std::move(reason));
}

void Runner::reportRestart()
{
    reportState(InstanceState::Restarting,
                m_controller.isFallingBack() ? "The program has failed, and falls back to an earlier version."
                                             : "The configuration has changed.");
}

void Runner::reportAction(bool isRestart)
{
    if (const std::optional<LastAction> action = m_applications.nextAction(isRestart); action && m_registration)
        m_registration->setAction(action);
}

void Runner::reportAbort()
{
    reportState(InstanceState::Crashed,
                m_applications.isOutOfSpace() ? "The program cannot start, because the disk is full."
                                              : "The program cannot start, because a file cannot be written.");
}

void Runner::carryOut(const Controller::Plan &plan)
{
    using enum Controller::Action;
    switch (plan.action) {
    case Prepare:
    case Write:
        return m_applications.write(plan);
    case Start:
        m_waitEnd.stop();
        m_isOverdue = false;
        if (m_registration && m_registration->hasAction()) // The versions may have changed since the stop.
            reportAction(true);
        return start();
    case Abort:
        return abortStart();
    case Announce:
        if (m_options.onChange != RunOptions::OnChange::Nothing || m_options.reloads())
            reportAction(m_options.onChange == RunOptions::OnChange::Restart || m_options.reloadInterrupts);
        return announceChange();
    case Retry:
        return m_applications.releaseRenderings();
    case Wait:
        return;
    }
}

void Runner::noteStop(bool mayHaveFailed)
{
    if (mayHaveFailed)
        m_controller.stoppedFromOutside(Clock::now());
    if (m_reporter)
        m_reporter->noteStop();
    reconcileSoon();
}

void Runner::registerHost(std::vector<std::string> variables, bool isJustStarted)
{
    if (!m_registration)
        return;
    m_reporter->setUnlisted(false);
    m_controller.beginChecks(isJustStarted, Clock::now());
    publish(true);
    m_registration->start(std::move(variables), m_controller.expectedStart());
}

std::optional<Clock::duration> Runner::letHostExpire()
{
    // A rollout waits for a deleted host, but blames an expired one on its candidate.
    if (!m_registration || m_controller.isTryingCandidate())
        return std::nullopt;
    const std::optional<Clock::duration> remaining = m_registration->letExpire();
    return remaining ? std::optional(*remaining + toDuration(m_options.drain)) : std::nullopt;
}

void Runner::deleteHost(std::function<void()> done)
{
    if (!m_registration) {
        done();
        return;
    }
    m_registration->remove([this, next = std::move(done)] {
        m_reporter->setUnlisted(true);
        next();
    });
}

} // namespace nesoi::client
