// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "model/instance.h"
#include "offers.h"

#include <algorithm>
#include <memory>
#include <tuple>

namespace nesoi::client::model
{

using namespace std::chrono_literals;
using Action = Controller::Action;
using Program = Controller::Program;

Instance::Instance(World &world, std::vector<Checker> &checkers)
    : m_world(world)
    , m_controller(world.options)
{
    for (Application &application : world.applications) {
        if (application.goodFile) {
            application.file = std::move(application.goodFile);
            world.owesReload = true;
        }
        Ledger &ledger = m_controller.addLedger({.content = Ledger::Content::FileAndValues,
                                                 .verifies = world.verifies,
                                                 .hasPeers = world.options.ttl.has_value()},
                                                application.memory);
        m_watches.push_back({application, checkers[m_watches.size()], ledger});
    }
}

void Instance::passKillPoint()
{
    if (m_stepsLeft == 0U) {
        m_world.log("nesoi is killed");
        throw Exit();
    }
    if (m_stepsLeft)
        --*m_stepsLeft;
}

void Instance::reconcile()
{
    constexpr int maxSteps = 20;
    for (int step = 0;; ++step) {
        if (m_world.mutant != Mutant::NeverAdvances)
            m_controller.advanceTo(m_world.now);
        for (Watch &watch : m_watches) {
            Application &application = watch.application;
            if (m_controller.isRunning() && m_controller.isLoaded() && application.file != application.given
                && textOf(application.file) == textOf(application.given)) {
                watch.checker.loaded(application.file, false);
                application.given = application.file;
            }
            storeMemory(watch);
        }
        const Controller::Plan plan = m_controller.plan(Controller::Files::Current, m_world.splay, m_world.now);
        carryOut(plan);
        if (plan.action == Action::Wait && dueTime().value_or(Time::max()) > m_world.now)
            break;
        if (step == maxSteps)
            throw Violation{plan.action == Action::Wait ? "The due time spins." : "The plan never waits."};
    }
    const bool isCurrent = m_controller.isRunning() && m_controller.isLoaded();
    for (Watch &watch : m_watches) {
        if (isCurrent || (m_controller.isRunning() && m_world.options.hasChild))
            watch.checker.reported(watch.ledger.usedVersion());
    }
    if (m_controller.program() == Program::Stopping)
        throw Exit();
}

void Instance::storeMemory(Watch &watch)
{
    if (m_world.mutant != Mutant::KeepsTransitions)
        std::ignore = watch.ledger.takeTransitions();
    Ledger::Memory memory = watch.ledger.memory();
    if (m_world.mutant == Mutant::ForgetsRefusals)
        memory.refusal.reset();
    if (m_world.mutant == Mutant::KeepsOnlyTheLastVersion && memory.versions.size() > 1)
        memory.versions = {memory.versions.back()};
    if (!m_world.keepsVersions() && !memory.refusal)
        memory.versions.clear();
    if (memory != watch.application.memory) {
        passKillPoint();
        std::string versions;
        for (const SharedOffer &offer : memory.versions)
            versions += describe(offer) + ' ';
        m_world.log("   ", watch.application.name, "remembers",
                    versions + (memory.refusal ? "but not " + memory.refusal->version : ""));
        watch.application.memory = std::move(memory);
    }
    watch.checker.remembered(watch.ledger.refusal());
}

void Instance::carryOut(const Controller::Plan &plan)
{
    if (plan.action != Action::Wait)
        passKillPoint();
    if (plan.action == Action::Prepare || plan.action == Action::Write)
        write(plan);
    else if (plan.action == Action::Start)
        start();
    else if (plan.action == Action::Announce)
        announce();
    else if (plan.action == Action::Abort && m_world.options.hasChild)
        m_controller.stop(m_world.now);
}

void Instance::write(const Controller::Plan &plan)
{
    bool isWritten = true;
    for (std::size_t i = 0; i < m_watches.size(); ++i) {
        isWritten &= write(m_watches[i], plan.versions[i]);
        passKillPoint();
    }
    if (isWritten || m_world.mutant == Mutant::HidesFailedWrites)
        return;
    if (m_controller.isRunning() && m_world.options.notice == Notice::None)
        loadFiles(false);
    m_controller.writeFailed(plan, m_world.now);
}

bool Instance::write(Watch &watch, const SharedOffer &offer)
{
    Application &application = watch.application;
    const bool isChange = textOf(offer) != textOf(application.file);
    if (isChange && application.isUnwritable) {
        m_world.log("   ", application.name, "cannot write", describe(offer));
        if (offer->isCandidate())
            watch.checker.candidateFailed(offer);
        watch.ledger.writeFailed();
        if (!watch.ledger.written() && application.file && m_world.options.hasChild) {
            watch.ledger.keepFiles(makeOffer(Offer::Source::File, "", textOf(application.file)));
            application.file = watch.ledger.written();
        }
        return false;
    }
    if (offer != application.file)
        m_world.log("   ", application.name, "writes", describe(offer));
    m_world.owesReload |= isChange;
    if (m_world.hasCommand() && !m_world.options.hasChild && m_world.owesReload && application.memory.versions.empty())
        watch.ledger.setOriginal(makeOffer(Offer::Source::Original, "", "good0"));
    application.file = offer;
    application.goodFile = offer->isCandidate() ? watch.ledger.good() : nullptr;
    m_controller.written(watch.ledger, offer, m_world.now);
    return true;
}

void Instance::start()
{
    const bool owesReload = !m_world.options.hasChild && m_world.hasCommand() && m_world.owesReload;
    m_world.log("    start");
    m_world.isProgramUp |= m_world.options.hasChild;
    if (!owesReload) {
        offerFiles();
        loadFiles(true);
    }
    m_controller.started(owesReload, m_world.now);
    if (m_world.options.ttl)
        m_controller.beginChecks(m_world.options.hasChild, m_world.now);
    if (m_world.options.ttl && !m_world.options.hasChild)
        checkHealth();
}

void Instance::announce()
{
    m_world.log("    announce");
    if (m_world.restartsOnChange) {
        m_controller.restart(m_world.now);
        m_world.isProgramUp = false;
        for (Watch &watch : m_watches)
            watch.checker.stopped();
        return;
    }
    offerFiles();
    if (m_world.hasCommand())
        return m_controller.reloadStarted(m_world.now);
    loadFiles(false);
    m_controller.loaded(m_world.now);
}

void Instance::finishCommand()
{
    const bool restarts = m_world.options.notice == Notice::RestartCommand;
    const bool succeeds = !m_world.isCommandBroken && (restarts || m_world.isProgramUp)
        && std::ranges::none_of(m_world.applications,
                                [](const Application &one) { return textOf(one.file).starts_with("unloadable"); });
    m_world.log("  the command", succeeds ? "succeeds" : "fails");
    if (succeeds) {
        m_world.isProgramUp = true;
        loadFiles(false);
    }
    if (succeeds || m_world.mutant == Mutant::HidesFailedReloads) {
        m_controller.reloadSucceeded(m_world.now);
    } else {
        for (Watch &watch : m_watches)
            watch.checker.failed(HostCause::Reload);
        m_controller.reloadFailed({HostCause::Reload, ""}, true, m_world.now);
    }
    reconcile();
    if (restarts && m_world.options.ttl && !m_controller.isReloading())
        m_controller.beginChecks(m_controller.isLoaded(), m_world.now);
}

void Instance::offerFiles()
{
    const auto isInTurn = [](const Watch &watch) { return watch.application.file->isCandidate(); };
    const bool isTogether = m_world.hasBudget && std::ranges::count_if(m_watches, isInTurn) > 1;
    for (Watch &watch : m_watches)
        watch.checker.offered(watch.application.file, isTogether);
}

void Instance::loadFiles(bool isStart)
{
    m_world.owesReload = false;
    for (Watch &watch : m_watches) {
        watch.checker.loaded(watch.application.file, isStart);
        watch.application.given = watch.application.file;
        watch.application.running = textOf(watch.application.file);
    }
}

void Instance::programExited()
{
    for (Watch &watch : m_watches) {
        watch.checker.failed(HostCause::Exit);
        watch.checker.stopped();
    }
    m_controller.exited({HostCause::Exit, ""}, m_world.now);
}

void Instance::checkHealth()
{
    const bool works = m_world.isProgramUp && !m_world.isDatabaseDown
        && std::ranges::none_of(m_world.applications,
                                [](const Application &one) { return one.running.starts_with("sick"); });
    const bool isHealthy = works || !m_world.options.hasHealthCheck;
    if (isHealthy != m_controller.isHealthy() && m_world.mutant != Mutant::HidesFailedChecks)
        m_world.log("  the health check", isHealthy ? "passes" : "fails");
    for (Watch &watch : m_watches) {
        if (isHealthy || !m_controller.isReloading())
            watch.checker.checked(isHealthy);
        else
            watch.checker.failed(HostCause::Check);
    }
    if (isHealthy || m_world.mutant != Mutant::HidesFailedChecks)
        m_controller.checked(isHealthy, m_world.now);
}

void Instance::tick()
{
    passKillPoint();
    if (dueTime().value_or(Time::max()) <= m_world.now)
        reconcile();
    const bool isDrained = m_world.options.notice == Notice::RestartCommand && m_controller.isReloading();
    if (m_world.options.ttl && m_controller.isRunning() && !isDrained) {
        checkHealth();
        reconcile();
    }
    if (m_controller.isReloading()) {
        finishCommand();
    } else if (m_controller.program() == Program::Restarting) {
        m_controller.readyToRestart();
        reconcile();
    } else if (m_world.mutant == Mutant::ReloadsAgainAndAgain && m_controller.isRunning()) {
        m_controller.renderingChanged();
    }
    for (Watch &watch : m_watches) {
        verify(watch);
        poll(watch);
    }
}

void Instance::verify(Watch &watch)
{
    const SharedOffer offer = watch.ledger.toVerify();
    if (!offer || offer == watch.rejected || m_controller.isReloading())
        return;
    m_world.log(" ", watch.application.name, "verifies", describe(offer));
    if (textOf(offer).starts_with("invalid") && m_world.mutant != Mutant::SkipsVerification) {
        watch.rejected = offer;
        watch.ledger.verified(RefusedVersion{HostCause::Verify, ""});
        useLocalCopy(watch);
    } else {
        watch.ledger.verified(std::nullopt);
    }
    reconcile();
}

void Instance::useLocalCopy(Watch &watch)
{
    const SharedOffer &file = watch.application.file;
    watch.ledger.useLocalCopy(file ? makeOffer(Offer::Source::File, "", textOf(file)) : nullptr);
}

/// Gets one response. Those for the application and for its rollout arrive in any order.
void Instance::poll(Watch &watch)
{
    const Application &application = watch.application;
    const Version &candidate = application.candidate;
    const bool isBehind = watch.received.name != application.history.back().name || watch.lacksSecret;
    if (m_world.areNodesDown) {
        useLocalCopy(watch);
    } else if (watch.rollout != application.base + candidate.name && (!isBehind || m_world.oneIn(2))) {
        m_world.log(" ", application.name, "receives the rollout from", application.base, "to",
                    candidate.name.empty() ? "nothing" : candidate.name);
        watch.rollout = application.base + candidate.name;
        watch.ledger.setRollout(application.base,
                                candidate.name.empty() ? nullptr
                                                       : watch.checker.track(makeOffer(
                                                           Offer::Source::Rollout, candidate.name, candidate.text)));
    } else if (isBehind) {
        receive(watch, application.history.back(), false);
    } else if (m_controller.queueOf(watch.ledger) != Controller::Queue::None
               && m_world.mutant != Mutant::IgnoresItsTurn) {
        if (candidate.name.empty() && !m_world.isHeldBack)
            m_world.log(" ", application.name, "is first in the queue");
        const TurnPlace place{.version = watch.received.name,
                              .timeout = 20s,
                              .bake = 5s,
                              .batchesAhead = 0,
                              .isPaused = !candidate.name.empty(),
                              .refusedBy = m_world.isHeldBack ? "/srv/shop/other" : "",
                              .advice = m_world.advice};
        m_controller.observePlace(watch.ledger, place, m_world.now);
    } else {
        return;
    }
    reconcile();
}

void Instance::receive(std::size_t application, std::size_t age, bool lacksSecret)
{
    Watch &watch = m_watches[application];
    const std::vector<Version> &history = watch.application.history;
    const Version &version = history[history.size() - 1 - std::min(age, history.size() - 1)];
    // A watch ignores a version that is older than its file.
    if (age == 0 || !watch.application.file || version.name >= watch.application.file->version())
        receive(watch, version, lacksSecret);
}

void Instance::receive(Watch &watch, const Version &version, bool lacksSecret)
{
    m_world.log(" ", watch.application.name, "receives",
                version.name + '=' + version.text + (lacksSecret ? " without its secret" : ""));
    Offer offer = *makeOffer(Offer::Source::Application, version.name, version.text);
    if (lacksSecret)
        offer.failure = "No secret.";
    if (m_world.mutant == Mutant::HidesUndos)
        offer.configuration.values = ConfigValue::string(version.name);
    // Without its secrets, a version cannot be compared with another one.
    watch.checker.received(version, lacksSecret || watch.lacksSecret ? Version() : watch.received);
    const TurnReason withoutBudget = version.hadWaves ? TurnReason::Waves : TurnReason::None;
    watch.ledger.store(watch.checker.track(std::make_shared<const Offer>(std::move(offer))),
                       m_world.hasBudget ? TurnReason::Budget : withoutBudget,
                       version.patches != watch.received.patches);
    watch.received = version;
    watch.lacksSecret = lacksSecret;
    if (lacksSecret)
        useLocalCopy(watch);
}

void Instance::checkOutcome() const
{
    for (const Watch &watch : m_watches)
        watch.checker.checkOutcome(watch.ledger.usedVersion());
}

} // namespace nesoi::client::model
