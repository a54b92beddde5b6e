// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/controller.h"
#include "common/api/rollouts/rolloutstate.h"

#include <algorithm>
#include <cassert>
#include <csignal>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

namespace
{

/// A bad version may have arrived during an outage, which has made the earlier one fail, too.
constexpr Controller::Duration maxComparisonPause = 5min;
/// Such a version would outlast a short outage by minutes. So it first stays for this time, which then doubles.
constexpr Controller::Duration firstComparisonPause = 30s;

/// Some programs exit with 0 when they dislike a change.
constexpr Controller::Duration reactionTime = 10s;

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
    m_trial.remember(memory.habits.starts);
    m_endsOnPurpose |= memory.habits.endsOnPurpose;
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
    for (Ledger &ledger : m_ledgers) {
        ledger.advanceTo(now);
        ledger.losePatience(now);
        if (hasTurn)
            ledger.shareTurn(false);
    }
    followDoubt(now);
    if (!isRunning() || isReloading() || isWriteDue(now))
        return;
    if (m_trial.isFailing(now) && !isTrying() && skipQueues(false))
        return;
    const bool mayNeedRefused = m_trial.isDown(now) && std::ranges::any_of(m_ledgers, &Ledger::withholdsStored);
    if (now >= failsAt().value_or(Time::max()) || mayNeedRefused)
        giveUpChecks(now);
    if (now >= m_comparesAgainAt.value_or(Time::max())) {
        for (Ledger &ledger : m_ledgers) {
            ledger.compareAgain(HostCause::Check);
            ledger.compareAgain(HostCause::Reload);
        }
        m_comparesAgainAt.reset();
    }
}

/// The program will not become healthy with its present versions.
void Controller::giveUpChecks(Time now)
{
    const RefusedVersion failure{HostCause::Check, "The health check has been failing since the change."};
    m_hasCompared |= m_doubt.has_value();
    m_doubt.reset();
    m_trial.setCandidate(nullptr, now);
    if (m_program == Program::Running && !fallBack(failure, now) && isLoaded() && !restoreRotations(failure, now))
        restore(failure, now);
}

/// Returns true if a version that has waited for its turn gets it now.
bool Controller::skipQueues(bool cannotStart)
{
    bool hasSkipped = false;
    for (Ledger &ledger : m_ledgers)
        hasSkipped |= ledger.skipQueue(cannotStart);
    if (hasSkipped)
        hurry();
    return hasSkipped;
}

void Controller::followDoubt(Time now)
{
    if (!isRunning() || !m_trial.failsAt() || !doubtedLedger())
        m_doubt.reset();
    else if (!m_doubt)
        m_doubt.emplace(m_options.ttl.value_or(0s), now);
}

/// Returns null unless a failing health check would be blamed only on stored versions that have been healthy.
const Ledger *Controller::doubtedLedger() const
{
    const Ledger *doubted = nullptr;
    for (const Ledger &ledger : m_ledgers) {
        const Ledger::Entry *entry = ledger.likelyCause(HostCause::Check);
        if (ledger.doubtState() == DoubtState::Comparing
            || (entry && (!entry->isRegular() || !entry->evidence.mayBeGood())))
            return nullptr;
        if (entry && ledger.canAskPeers())
            doubted = &ledger;
    }
    return doubted;
}

std::optional<Controller::Time> Controller::failsAt() const
{
    const std::optional<Time> time = m_trial.failsAt();
    return time && m_doubt ? std::max(*time, m_doubt->fallsBackAt()) : time;
}

std::optional<DoubtState> Controller::doubtState() const
{
    if (m_doubt)
        return m_hasCompared ? DoubtState::WaitingAgain : DoubtState::Waiting;
    for (const DoubtState state : {DoubtState::Comparing, DoubtState::Excused}) {
        if (std::ranges::count(m_ledgers, std::optional(state), &Ledger::doubtState) > 0)
            return state;
    }
    return std::nullopt;
}

Controller::Queue Controller::queueOf(const Ledger &ledger) const
{
    if (m_doubt && doubtedLedger() == &ledger)
        return Queue::Service;
    if (ledger.awaitedVersion().empty())
        return Queue::None;
    return ledger.turn().reason() == TurnReason::Waves ? Queue::Site : Queue::Service;
}

std::chrono::seconds Controller::observePlace(Ledger &ledger, const TurnPlace &place, Time now)
{
    if (m_doubt && doubtedLedger() == &ledger)
        m_doubt->observe(place.advice, now);
    const bool hasWaited = !ledger.awaitedVersion().empty();
    ledger.observePlace(place, isHealthy(), now);
    for (Ledger &other : m_ledgers) {
        if (hasWaited && ledger.awaitedVersion().empty())
            other.shareTurn(true);
    }
    return m_doubt && advice() != DoubtAdvice::Keep ? 1s : ledger.turn().pause();
}

Controller::Plan Controller::plan(Files renderings, Duration splay, Time now)
{
    Plan plan{.versions = wantedVersions()};
    if (isReloading())
        return plan;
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
    if (files <= Files::Changed && isWriteDue(now)) // A candidate could not be written.
        return Action::Prepare;
    // A child can start with the files that it had. A service beside this process has them anyway.
    const Files least = m_options.hasChild ? Files::Changed : Files::Renamed;
    if (files >= least && std::ranges::all_of(m_ledgers, &Ledger::canStart))
        return Action::Start;
    m_program = Program::Waiting;
    m_writeAt = now + 10s;
    return Action::Abort;
}

Controller::Action Controller::planChange(Files renderings, Duration splay, Time now)
{
    const Files files = compareFiles(renderings);
    if (now >= m_reloads.retryAt().value_or(Time::max()) && retryReload(now))
        return Action::Retry;
    if (files <= Files::Changed) {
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
    return Action::Announce;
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
    if (isRunning() && !isReloading())
        times = {m_writeAt, failsAt(), m_reloads.retryAt(), m_comparesAgainAt};
    else if (m_program == Program::Waiting && !isReloading())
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
        m_writeAt = now + 10s;
    if (isRunning() && m_options.notice == Notice::None) // The program may watch the other files.
        loaded(now);
}

void Controller::started(bool owesReload, Time now)
{
    assert(m_program == Program::Prepared);
    m_program = Program::Running;
    if (m_changedAt)
        m_changedAt = now;
    if (m_comparesAgainAt) // A slow stop must not use up the time of a restored version.
        m_comparesAgainAt = std::max(*m_comparesAgainAt, now + m_trial.startLimit());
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
    for (Ledger &ledger : m_ledgers) {
        if (isJustStarted)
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
    return interval;
}

/// Each ledger has its own memory, and the next run may use only some of the applications.
void Controller::shareHabits()
{
    for (Ledger &ledger : m_ledgers)
        ledger.remember({m_options.hasHealthCheck ? m_trial.starts() : TrialRule::Starts(), m_endsOnPurpose});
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
    m_trial.setEarlier(std::ranges::none_of(m_ledgers, hasNewVersion)
                       && std::ranges::any_of(m_ledgers, &Ledger::hasEarlierVersion));
}

void Controller::exited(const RefusedVersion &failure, Time now)
{
    if (m_program != Program::Running)
        return halt(m_program == Program::Restarting ? m_program : Program::Stopping, now);
    const Exit exit = classifyExit(failure, now);
    m_changedAt.reset();
    if (exit == Exit::Terminated)
        stoppedFromOutside(now);
    if (exit == Exit::Success) {
        m_endsOnPurpose = true;
        shareHabits();
        for (Ledger &ledger : m_ledgers)
            ledger.succeed(now);
    }
    if (exit != Exit::Failure)
        return stop(now);
    // A reload may have killed the program, and the failure of its command may already have brought the old files back.
    const bool wasReloading = hasCommand() && !isLoaded() && m_options.fallback > Duration();
    const bool isExplained = wasReloading && std::ranges::any_of(m_ledgers, &Ledger::hasReturnedFromReload);
    if (isExplained || fallBack(failure, now) || wasReloading || restoreRotations(failure, now)
        || (failure.exitCode != 0 && skipQueues(!isHealthy())))
        return halt(failure.exitCode == 0 && isJob() ? Program::Stopping : Program::Restarting, now);
    restore(failure, now);
    stop(now);
}

Controller::Exit Controller::classifyExit(const RefusedVersion &failure, Time now) const
{
    const bool hasRolloutFailed = std::ranges::any_of(m_ledgers, [](const Ledger &ledger) {
        const Ledger::Entry *entry = ledger.likelyCause(HostCause::Exit);
        return entry && entry->isOfRollout();
    });
    if (hasRolloutFailed)
        return Exit::Failure;
    if (failure.exitCode == 128 + SIGTERM)
        return Exit::Terminated;
    const auto isUnread = [](const Ledger &ledger) { return ledger.lastConfirmed() != nullptr; };
    if (isJob() && std::ranges::any_of(m_ledgers, isUnread))
        return Exit::Unclear;
    if (failure.exitCode != 0 || (m_options.hasHealthCheck && m_trial.isStarting()))
        return Exit::Failure;
    if (m_changedAt && now < *m_changedAt + reactionTime)
        return isJob() ? Exit::Unclear : Exit::Failure;
    return m_lastCheck == Check::Failed ? Exit::Unclear : Exit::Success;
}

/// Blames all candidates, or else all stored versions on trial. Returns false if there is none.
bool Controller::fallBack(const RefusedVersion &failure, Time now)
{
    std::vector<Ledger *> causes;
    for (Ledger &ledger : m_ledgers) {
        ledger.noteFailure(failure.cause, now);
        if (ledger.likelyCause(failure.cause))
            causes.push_back(&ledger);
    }
    const auto spareIfOthersRemain = [&](bool (*isSpared)(const Ledger::Entry &)) {
        const auto matches = [&](const Ledger *ledger) { return isSpared(*ledger->likelyCause(failure.cause)); };
        if (!std::ranges::all_of(causes, matches))
            std::erase_if(causes, matches);
    };
    // A version that was never healthy must not take those of other applications with it that were healthy until then.
    spareIfOthersRemain([](const Ledger::Entry &entry) { return entry.evidence.mayBeGood(); });
    spareIfOthersRemain([](const Ledger::Entry &entry) { return entry.isRegular(); });
    bool isExplained = false;
    for (Ledger *ledger : causes)
        isExplained |= ledger->fallBack(failure, now);
    if (isExplained)
        hurry();
    return isExplained;
}

/// An old password may have been removed. That must not restore the versions that have fallen back with its rotation.
bool Controller::restoreRotations(const RefusedVersion &failure, Time now)
{
    const bool comparesOthers = std::ranges::any_of(m_ledgers, [&failure](const Ledger &ledger) {
        return ledger.isReturning() && !ledger.hasLeftRotation(failure.cause);
    });
    bool hasRestored = false;
    for (Ledger &ledger : m_ledgers) {
        if (comparesOthers && ledger.hasLeftRotation(failure.cause))
            hasRestored |= ledger.restore(failure, now);
    }
    if (hasRestored)
        hurry();
    return hasRestored;
}

/// Call it only if no version is to blame, or two applications would bring each other's refused version back.
bool Controller::restore(const RefusedVersion &failure, Time now)
{
    // A version that was refused for good gets only the time for one start.
    const bool isLastResort = std::ranges::any_of(m_ledgers, &Ledger::withholdsStored);
    const Duration firstPause = isLastResort ? m_trial.startLimit() : firstComparisonPause;
    bool hasRestored = false;
    for (Ledger &ledger : m_ledgers)
        hasRestored |= ledger.restore(failure, now);
    if (!hasRestored)
        return false;
    const auto has = [this](bool (Evidence::*matches)() const) {
        return std::ranges::any_of(m_ledgers, [matches](const Ledger &ledger) { return ledger.hasRestored(matches); });
    };
    Duration pause = maxComparisonPause;
    if (has(&Evidence::isProbablyBad))
        pause = m_comparisonPause = std::min(std::max(2 * m_comparisonPause, firstPause), maxComparisonPause);
    if (failure.cause == HostCause::Check && m_trial.isStarting())
        m_trial.extendStart(has(&Evidence::mayBeSlow));
    shareHabits();
    const Time end = now + std::max(pause, m_trial.startLimit());
    m_comparesAgainAt = std::min(m_comparesAgainAt.value_or(end), end);
    return true;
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

void Controller::stoppedFromOutside(Time now)
{
    const RefusedVersion failure{HostCause::Check, "It was stopped while its health check was failing."};
    if (!isRunning() || isHealthy())
        return;
    // The next process would wait for a comparison again, and might be stopped as early.
    if (m_doubt && advice() != DoubtAdvice::Keep && now >= m_trial.failsAt().value_or(Time::max()))
        fallBack(failure, now);
    bool isSecondStop = false;
    for (Ledger &ledger : m_ledgers) {
        if (const Ledger::Entry *entry = ledger.likelyCause(failure.cause); entry && entry->isOfRollout())
            ledger.fallBack(failure, now);
        else if (m_trial.isOverdue(now))
            isSecondStop |= ledger.noteStop();
    }
    if (isSecondStop && !fallBack(failure, now))
        restore(failure, now);
}

void Controller::halt(Program next, Time now)
{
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
    const auto limit = std::chrono::ceil<std::chrono::seconds>(stopTime + knownStartLimit());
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
