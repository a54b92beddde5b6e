// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/controller.h"

#include <algorithm>
#include <cassert>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

namespace
{

/// A bad version may have arrived during an outage, which has made the earlier one fail, too.
constexpr Controller::Duration maxComparisonPause = 5min;
/// Such a version would outlast a short outage by minutes. So it first stays for this time, which then doubles.
constexpr Controller::Duration minComparisonPause = 30s;

} // namespace

Controller::Controller(Options options)
    : m_options(options)
    , m_trial(options.ttl.value_or(0s), options.fallback)
    , m_reloads({.interrupts = options.notice == Notice::RestartCommand,
                 .hasChecks = options.hasHealthCheck,
                 .fallback = options.hasChild ? Duration() : options.fallback})
{
}

Ledger &Controller::addLedger(Ledger::Options options, Ledger::Memory memory)
{
    options.probation = m_options.fallback;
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
    if (now >= failsAt().value_or(Time::max())) {
        m_hasCompared |= m_doubt.has_value();
        m_doubt.reset();
        m_trial.setCandidate(nullptr, now);
        const RefusedVersion failure{HostCause::Check, "The health check has been failing since the change."};
        if (m_program == Program::Running && !fallBack(failure, now) && isLoaded() && !restoreRotations(failure, now))
            restore(failure, now);
    }
    if (now >= m_comparesAgainAt.value_or(Time::max())) {
        for (Ledger &ledger : m_ledgers) {
            ledger.compareAgain(HostCause::Check);
            ledger.compareAgain(HostCause::Reload);
        }
        m_comparesAgainAt.reset();
    }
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
    return m_trial.processCheck(isHealthy, now);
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
    if (m_delivery != Delivery::Announced)
        m_trial.setCandidate(watched, now);
}

void Controller::exited(const RefusedVersion &failure, Time now)
{
    if (m_program != Program::Running)
        return halt(m_program == Program::Restarting ? m_program : Program::Stopping, now);
    // A reload may have killed the program, and the failure of its command may already have brought the old files back.
    const bool wasReloading = hasCommand() && !isLoaded() && m_options.fallback > Duration();
    const bool isExplained = wasReloading && std::ranges::any_of(m_ledgers, &Ledger::hasReturnedFromReload);
    if (isExplained || fallBack(failure, now) || wasReloading || restoreRotations(failure, now)
        || (failure.exitCode != 0 && skipQueues(!isHealthy())))
        return restart(now);
    restore(failure, now);
    stop(now);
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
    bool hasRestored = false;
    for (Ledger &ledger : m_ledgers)
        hasRestored |= ledger.restore(failure, now);
    if (hasRestored && !m_comparesAgainAt)
        m_comparesAgainAt = now + maxComparisonPause;
    if (hasRestored && std::ranges::any_of(m_ledgers, &Ledger::hasRestoredBadVersion)) {
        m_comparisonPause = std::clamp(2 * m_comparisonPause, minComparisonPause, maxComparisonPause);
        m_comparesAgainAt = std::min(*m_comparesAgainAt, now + m_comparisonPause);
    }
    return hasRestored;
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
    // The next process would wait for a comparison again, and might be stopped as early.
    if (m_doubt && advice() != DoubtAdvice::Keep && now >= m_trial.failsAt().value_or(Time::max()))
        fallBack(failure, now);
    for (Ledger &ledger : m_ledgers) {
        const bool isCanary = ledger.turn().reason() == TurnReason::Budget && ledger.turn().place().isUntried;
        const Ledger::Entry *entry = ledger.likelyCause(failure.cause);
        if (isRunning() && !isHealthy() && entry && (entry->isCandidate() || (isCanary && entry->isLate())))
            ledger.fallBack(failure, now);
    }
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
