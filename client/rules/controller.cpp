// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// What the files should hold, and what happens next. controllerfailures.cpp has what follows from a failure.

#include "rules/controller.h"
#include "common/api/rollouts/rolloutstate.h"

#include <algorithm>
#include <cassert>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

namespace
{

constexpr Controller::Duration writeRetryPause = 10s;

bool differInHosts(Controller::Files files)
{
    return files == Controller::Files::NoHosts || files == Controller::Files::NewHosts;
}

} // namespace

Controller::Controller(Options options)
    : m_options(options)
    , m_trial(options.ttl.value_or(0s), options.fallback, options.startTimeout)
    , m_reloads({.interrupts = options.notice == Notice::RestartCommand,
                 .hasChecks = options.hasHealthCheck,
                 .fallback = options.hasChild ? Duration() : options.fallback})
{
}

Ledger &Controller::addLedger(Ledger::Options options, Ledger::Memory memory)
{
    options.probation = m_options.fallback;
    options.startTimeout = m_options.startTimeout;
    m_trial.start().recall(memory.habits.starts);
    m_hasHistory |= !memory.versions.empty();
    m_lastRun = std::max(m_lastRun, memory.habits.lastRun);
    // A job may fail once for any reason, and may not run long enough to wait for a second trial.
    if (isJob() && m_options.fallback > Duration())
        memory.retryRefused();
    return m_ledgers.emplace_back(options, std::move(memory));
}

void Controller::setDisplaced(bool isDisplaced)
{
    for (Ledger &ledger : m_ledgers)
        ledger.setDisplaced(isDisplaced);
}

void Controller::advanceTo(Time now)
{
    if (isRunning() && isLoaded()) // Only names may have changed, as at the promotion of a candidate.
        load(now);
    // A latecomer tries all its applications in one turn, because they may depend on each other.
    const bool hasTurn = std::ranges::count(m_ledgers, std::optional(LateState::Trying), &Ledger::lateState) > 0;
    tryTogether();
    for (Ledger &ledger : m_ledgers) {
        ledger.takeNext(isRunning() && m_trial.isFailing(now));
        ledger.advanceTo(now);
        ledger.losePatience(now);
        if (hasTurn)
            ledger.shareTurn(false);
    }
    followDoubt(now);
    followScout(now);
    if (!isRunning() || isReloading() || isWriteDue(now))
        return;
    if (needsWaitingVersion(now) && skipQueues(true, now))
        return;
    followChecks(now);
    tryTogether();
}

/// Returns true if a version that has waited for its turn gets it now.
bool Controller::skipQueues(bool evenIfHeld, Time now)
{
    const bool retriesWrite = now >= m_skippedAt + writeRetryPause && m_lastCheck == Check::Failed;
    bool hasSkipped = false;
    for (Ledger &ledger : m_ledgers)
        hasSkipped |= (retriesWrite || !ledger.isUnwritable()) && ledger.skipQueue(evenIfHeld);
    if (hasSkipped) {
        m_skippedAt = now;
        hurry();
    }
    return hasSkipped;
}

Controller::Queue Controller::queueOf(const Ledger &ledger) const
{
    if ((m_doubt && doubtedLedger() == &ledger) || (m_scout && scoutedLedger() == &ledger))
        return Queue::Service;
    if (ledger.awaitedVersion().empty())
        return Queue::None;
    return ledger.turn().reason() == TurnReason::Waves ? Queue::Site : Queue::Service;
}

std::chrono::seconds Controller::observePlace(Ledger &ledger, const TurnPlace &place, Time now)
{
    if (m_doubt && doubtedLedger() == &ledger)
        m_doubt->observe(place.advice, now);
    if (m_scout && scoutedLedger() == &ledger)
        observeScoutAdvice(place.scoutAdvice, now);
    const bool hasWaited = !ledger.awaitedVersion().empty();
    // A latecomer that has left discovery loses nothing by a restart. Nor does a program that starts anyway.
    const TurnReason reason = ledger.turn().reason();
    const bool startsAnyway = m_trial.isStarting() && (place.isServiceDown || place.mayStartWithIt);
    const bool isFree = reason == TurnReason::Waves || (reason == TurnReason::Budget && startsAnyway);
    const bool awaitsOthers = std::ranges::any_of(
        m_ledgers, [&ledger](const Ledger &other) { return &other != &ledger && !other.awaitedVersion().empty(); });
    ledger.observePlace(place, isFree && !isHealthy(), now, awaitsOthers);
    if (m_program == Program::Prepared && needsWaitingVersion(now)) // That saves a start with the earlier version.
        skipQueues(true, now);
    for (Ledger &other : m_ledgers) {
        if (hasWaited && ledger.awaitedVersion().empty())
            other.shareTurn(true);
    }
    return m_scout || (m_doubt && advice() != DoubtAdvice::Keep) ? 1s : ledger.turn().pause();
}

Controller::Plan Controller::plan(Files renderings, Duration splay, Time now)
{
    Plan plan{.versions = wantedVersions()};
    if (mustKeepFiles())
        return plan;
    if (!isRunning() || !differInHosts(compareFiles(renderings)))
        m_hostsTurn.reset();
    if (m_program == Program::Waiting || m_program == Program::Prepared)
        plan.action = planStart(renderings, now);
    else if (isRunning())
        plan.action = planChange(renderings, splay, now);
    if (plan.action != Action::Wait || !isRunning())
        return plan;
    if (isLoaded() && renderings != Files::HeldBack)
        m_reloads.scheduleRetry(false, now);
    followTrial(now);
    return plan;
}

/// Versions that are tried together must reach the program together.
bool Controller::mustKeepFiles() const
{
    return isReloading()
        || std::ranges::count(m_ledgers, std::optional(VersionState::Unverified), &Ledger::jointState) > 0;
}

Controller::Action Controller::planStart(Files renderings, Time now)
{
    const Files files = compareFiles(renderings);
    if (m_program == Program::Waiting) {
        if (files == Files::Unavailable || now < m_writeAt.value_or(now))
            return Action::Wait;
        m_program = Program::Prepared;
        hurry();
        return Action::Prepare;
    }
    if (files <= Files::NewHosts && isWriteDue(now)) // A candidate could not be written.
        return Action::Prepare;
    // A child can start with the files that it had. A service beside this process has them anyway.
    const Files least = m_options.hasChild ? Files::Changed : Files::Renamed;
    if (files >= least && std::ranges::all_of(m_ledgers, &Ledger::canStart))
        return Action::Start;
    m_program = Program::Waiting;
    m_writeAt = now + writeRetryPause;
    return Action::Abort;
}

Controller::Action Controller::planChange(Files renderings, Duration splay, Time now)
{
    const Files files = compareFiles(renderings);
    if (now >= m_reloads.retryAt().value_or(Time::max()) && retryReload(now))
        return Action::Retry;
    if (differInHosts(files) && awaitsTurnForHosts(files, now)) {
        m_writeAt.reset();
        return Action::Wait;
    }
    if (files <= Files::NewHosts) {
        const bool isDue = isWriteDue(now);
        m_writeAt = m_writeAt.value_or(now + splay);
        return isDue ? Action::Write : Action::Wait;
    }
    m_writeAt.reset();
    if (files == Files::Renamed)
        return Action::Write;
    if (m_delivery != Delivery::Written)
        return Action::Wait;
    m_program = Program::Running; // It has outlived any signal to exit.
    announce();
    if (m_options.notice != Notice::None)
        m_changedAt = now;
    m_longestRun = std::max<Duration>(m_longestRun, now - m_startedAt);
    return Action::Announce;
}

bool Controller::awaitsTurnForHosts(Files files, Time now)
{
    const auto hasTurn
        = [](const Ledger &ledger) { return ledger.wanted() != ledger.written() && ledger.wanted()->isCandidate(); };
    const bool expectsReturn = files == Files::NoHosts && (!m_hostsTurn || m_hostsTurn->isRecent(now));
    // The old hosts may be the cause of a failure. But a short outage is not worth a slow start.
    const bool isDown = !expectsReturn && m_trial.isFailing(now - m_trial.start().lastStart());
    if (!m_options.interrupts || !m_options.ttl || !isLoaded() || isDown || std::ranges::any_of(m_ledgers, hasTurn))
        return false;
    if (!m_hostsTurn)
        m_hostsTurn.emplace(now);
    m_hostsTurn->setPaused(expectsReturn);
    if (m_hostsTurn->hasCome() && !m_hostsTurn->waitsSince().empty() && !m_writeAt)
        hurry(); // The queue has spread the restarts, and would not wait for --splay.
    return !m_hostsTurn->hasCome();
}

/// Returns false if this attempt is left out.
bool Controller::retryReload(Time now)
{
    const ReloadRule::Retry decision = m_reloads.retry();
    m_reloads.scheduleRetry(true, now);
    if (decision == ReloadRule::Retry::Skip)
        return false;
    for (Ledger &ledger : m_ledgers) {
        if (decision == ReloadRule::Retry::Reexamine)
            ledger.compareAgain(HostCause::Reload);
    }
    if (m_delivery == Delivery::Failed)
        m_delivery = Delivery::Written;
    m_writeAt = m_writeAt.value_or(now);
    return true;
}

/// Adds the applications that the program gets itself.
Controller::Files Controller::compareFiles(Files renderings) const
{
    Files files = renderings;
    for (const Ledger &ledger : m_ledgers) {
        if (ledger.options().content == Ledger::Content::OnlyTemplates)
            continue;
        if (!ledger.wanted())
            return Files::Unavailable;
        if (ledger.wanted() != ledger.written())
            files = std::min(files, ledger.hasChanged() ? Files::Changed : Files::Renamed);
    }
    return files;
}

std::vector<SharedOffer> Controller::wantedVersions() const
{
    std::vector<SharedOffer> versions(m_ledgers.size());
    std::ranges::transform(m_ledgers, versions.begin(), &Ledger::wanted);
    return versions;
}

std::optional<Controller::Time> Controller::dueTime() const
{
    std::vector<std::optional<Time>> times;
    if (isRunning() && !mustKeepFiles())
        times = {m_writeAt, failsAt(), m_reloads.retryAt(), m_comparesAgainAt};
    else if (m_program == Program::Waiting && !mustKeepFiles())
        times = {m_writeAt};
    for (const Ledger &ledger : m_ledgers)
        times.push_back(ledger.probationEnd());
    std::erase(times, std::nullopt);
    return times.empty() ? std::nullopt : std::ranges::min(times);
}

void Controller::written(Ledger &ledger, const SharedOffer &offer, Time now)
{
    assert(!isReloading());
    if (ledger.options().content != Ledger::Content::OnlyTemplates && ledger.hasChanged())
        m_delivery = Delivery::Written;
    ledger.write(offer, now);
}

void Controller::writeFailed(const Plan &plan, Time now)
{
    if (plan.versions == wantedVersions()) // Otherwise a candidate is refused, and the good version is due at once.
        m_writeAt = now + writeRetryPause;
    if (m_hostsTurn && !m_hostsTurn->waitsSince().empty()) // The budget may be in use when the write succeeds.
        m_hostsTurn.reset();
    if (isRunning() && m_options.notice == Notice::None) // The program may watch the other files.
        loaded(now);
}

void Controller::started(bool owesReload, Time now)
{
    assert(m_program == Program::Prepared);
    m_program = Program::Running;
    m_startedAt = now;
    if (m_changedAt)
        m_changedAt = now;
    if (m_comparesAgainAt) // A slow stop must not use up the time of a restored version.
        m_comparesAgainAt = std::max(*m_comparesAgainAt, now + m_trial.start().limitOfStored());
    m_delivery = owesReload ? Delivery::Written : Delivery::Loaded;
    m_reloads.expectStart(owesReload, now);
    if (!owesReload)
        load(now);
}

void Controller::confirmFiles()
{
    std::ranges::for_each(m_ledgers, &Ledger::confirm);
}

void Controller::loaded(Time now)
{
    if (m_options.notice == Notice::None)
        std::ranges::for_each(m_ledgers, &Ledger::leaveUnconfirmed);
    else
        m_changedAt = now;
    m_delivery = Delivery::Loaded;
    load(now);
    followTrial(now);
}

void Controller::load(Time now)
{
    for (Ledger &ledger : m_ledgers) {
        if (!m_options.hasChild && m_firstCheck == Check::Passed) // The service was healthy before any change.
            ledger.proveOriginal();
        ledger.load(now);
        if (!m_options.ttl) // Without checks, a program is healthy while it runs.
            ledger.check(true, now);
    }
}

void Controller::reloadSucceeded(Time now)
{
    assert(isReloading());
    if (m_reloads.succeed())
        std::ranges::for_each(m_ledgers, &Ledger::retryReload);
    m_reloads.scheduleRetry(true, now); // For renderings that are held back
    loaded(now);
}

Controller::ReloadFailure Controller::reloadFailed(const RefusedVersion &failure, bool isConclusive, Time now)
{
    assert(isReloading());
    m_delivery = Delivery::Failed;
    m_reloads.scheduleRetry(true, now);
    if (m_reloads.fail(std::ranges::any_of(m_ledgers, &Ledger::hasReturnedFromReload), now))
        return ReloadFailure::MayBeStarting;
    if (!isConclusive || !isRunning())
        return ReloadFailure::Ignored;
    if (!fallBack(failure, now) && !restore(failure, now))
        return ReloadFailure::Unexplained;
    m_delivery = Delivery::Written; // The next version needs its own attempt, even if it has the same content.
    hurry();
    return ReloadFailure::OtherFiles;
}

void Controller::beginChecks(bool isJustStarted, Time now)
{
    m_trial.programStarted(now, isJustStarted);
    if (isJustStarted) {
        for (Ledger &ledger : m_ledgers)
            ledger.beginStart(now);
    }
    followTrial(now);
}

Controller::Duration Controller::checked(bool isHealthy, Time now)
{
    const Check check = isHealthy ? Check::Passed : Check::Failed;
    if (m_firstCheck == Check::None)
        m_firstCheck = check;
    // A program that is exiting may fail its checks. One that is reloading does not fail because of its old version.
    if (m_program == Program::Running && (isHealthy || !isReloading())) {
        m_lastCheck = check;
        m_hasCompared &= !isHealthy;
        if (isHealthy)
            m_comparisonPause = {};
        for (Ledger &ledger : m_ledgers) {
            if (isHealthy)
                ledger.noteHealth(m_options.hasHealthCheck, now);
            ledger.check(isHealthy, now);
        }
    }
    followTrial(now);
    m_reloads.processCheck(isHealthy, now);
    const Duration interval = m_trial.processCheck(isHealthy, now);
    shareHabits();
    // The next turn waits for the result of a trial, and a program that has recovered must not become the scout.
    return isTrying() || m_scout || watchesForDeploy() ? std::min<Duration>(interval, 1s) : interval;
}

void Controller::foundNoProgram()
{
    if (!m_options.hasChild) // A child cannot be restarted unnoticed.
        m_trial.suspectRestart();
}

bool Controller::watchesForDeploy() const
{
    const auto awaitsTurn = [](const Ledger &ledger) {
        return ledger.lateState() == LateState::Waiting && ledger.turn().reason() == TurnReason::Budget;
    };
    return !m_options.hasChild && m_options.hasHealthCheck && std::ranges::any_of(m_ledgers, awaitsTurn);
}

/// Each ledger has its own memory, and the next run may use only some of the applications.
void Controller::shareHabits()
{
    for (Ledger &ledger : m_ledgers)
        ledger.remember({m_options.hasHealthCheck ? m_trial.start().memory() : StartLimit::Memory(), m_lastRun});
}

/// Lets the health checks decide on a candidate, or else on any version that is in doubt.
void Controller::followTrial(Time now)
{
    SharedOffer watched;
    for (const Ledger &ledger : m_ledgers) {
        if (SharedOffer offer = ledger.watched();
            offer && (!watched || (offer->isCandidate() && !watched->isCandidate())))
            watched = std::move(offer);
    }
    if (m_delivery == Delivery::Announced)
        return;
    m_trial.setCandidate(watched, now);
    const auto hasNewVersion = [](const Ledger &ledger) { return ledger.likelyCause(HostCause::Check) != nullptr; };
    m_trial.start().setEarlier(std::ranges::none_of(m_ledgers, hasNewVersion)
                               && std::ranges::any_of(m_ledgers, &Ledger::hasEarlierVersion));
}

void Controller::restart(Time now)
{
    m_changedAt = now;
    halt(Program::Restarting, now);
}

void Controller::readyToRestart()
{
    assert(m_program == Program::Restarting);
    m_program = Program::Waiting;
    hurry();
}

void Controller::askedToExit()
{
    if (m_program == Program::Running)
        m_program = Program::AskedToExit;
    else if (m_program == Program::Restarting)
        m_program = Program::Stopping;
}

void Controller::halt(Program next, Time now)
{
    // On a new machine, nothing says how long a start takes, or that the earlier version would be better.
    const bool isFirstStart = !m_hasHistory && m_trial.isStarting() && m_trial.start().knownLimit() == Duration();
    if (isRunning() && m_options.hasChild && m_options.hasHealthCheck && isFirstStart) {
        m_trial.start().extend(true);
        shareHabits();
    }
    m_program = next;
    if (!m_options.hasChild) // The service keeps running, and so does its reload command.
        return;
    m_delivery = Delivery::Written;
    m_lastCheck = Check::None;
    m_reloads.processCheck(false, now);
    std::ranges::for_each(m_ledgers, &Ledger::stop);
}

std::optional<std::chrono::seconds> Controller::restartLimit(Duration stopTime) const
{
    const auto limit = std::chrono::ceil<std::chrono::seconds>(stopTime + m_trial.start().knownLimit());
    return limit.count() > defaultRolloutTimeout ? std::optional(limit) : std::nullopt;
}

bool Controller::isFallingBack() const
{
    return std::ranges::any_of(m_ledgers, &Ledger::isFallingBack);
}

bool Controller::isTrying() const
{
    return std::ranges::any_of(m_ledgers, &Ledger::isTrying);
}

bool Controller::isTryingCandidate() const
{
    return std::ranges::any_of(m_ledgers, &Ledger::isTryingCandidate);
}

} // namespace nesoi::client
