// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// What counts as a failure of the program, and which version it gets after one.

#include "rules/controller.h"

#include <algorithm>
#include <csignal>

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

/// Changes the version if the health checks have failed for too long.
void Controller::followChecks(Time now)
{
    const bool mayNeedRefused = m_trial.isDown(now) && needsLastResort(HostCause::Check) && mayTryStored(now);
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
    const RefusedVersion failure{HostCause::Check, "The health check has failed since the change."};
    m_hasCompared |= m_doubt.has_value();
    m_doubt.reset();
    m_trial.setCandidate(nullptr, now);
    if (m_program != Program::Running)
        return;
    if (fallBack(failure, now)) {
        if (m_trial.isStarting())
            m_trial.start().noteMiss();
    } else if (isLoaded() && !restoreRotations(failure, now)) {
        restore(failure, now);
    }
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

void Controller::followScout(Time now)
{
    if (!isRunning() || m_lastCheck != Check::Failed || !scoutedLedger())
        m_scout.reset();
    else if (!m_scout)
        m_scout.emplace(Duration(m_options.ttl.value_or(0s)) / 2, now); // It may be about to recover by itself.
}

/// Returns the first ledger whose stored version a failing program could try, or is trying again. May return null.
const Ledger *Controller::scoutedLedger() const
{
    const auto ledger = std::ranges::find_if(m_ledgers, [](const Ledger &one) {
        const bool isRetrying = one.restored() && one.restored()->evidence.isProbablyBad();
        return one.canAskPeers() && (one.mayBeginTurn() || one.withholdsStored() || isRetrying);
    });
    return ledger == m_ledgers.end() ? nullptr : &*ledger;
}

/// Returns whether the program fails, so that it should try a version that waits for its turn or is held back.
bool Controller::needsWaitingVersion(Time now) const
{
    const auto isInTrial = [](const Ledger &ledger) { return ledger.isTrying() && !ledger.restored(); };
    if (isHealthy() || std::ranges::any_of(m_ledgers, isInTrial))
        return false;
    // A liveness probe may stop the program each time before its failure is certain.
    const auto triesAtStart = [](const Ledger &ledger) {
        return ledger.wasStoppedFailing() && ledger.mayBeginTurn() && !ledger.leavesTrialToScout();
    };
    if (m_trial.isStarting() && std::ranges::any_of(m_ledgers, triesAtStart))
        return true;
    return (m_trial.isFailing(now) || std::ranges::any_of(m_ledgers, &Ledger::restored)) && mayTryStored(now);
}

void Controller::observeScoutAdvice(std::optional<DoubtAdvice> advice, Time now)
{
    // The others have recovered with the earlier version, so this one need not wait for the end of its pause.
    const bool haveRecovered = m_scout->advice() == DoubtAdvice::Keep && advice == DoubtAdvice::Follow;
    m_scout->observe(advice, now);
    // The advice may be about another application, whose stored version this instance has not tried yet.
    if (haveRecovered && m_comparesAgainAt && scoutedLedger()->restored()) {
        const Time earliest = std::max(m_scout->switchesAt(), m_startedAt + m_trial.start().limitOfStored());
        m_comparesAgainAt = std::min(*m_comparesAgainAt, earliest);
    }
}

/// Versions of two applications may need each other, like a certificate and its key.
void Controller::tryTogether()
{
    const auto hasFailedJointly
        = [](const Ledger &ledger) { return hasFailed(ledger.jointState().value_or(VersionState::Ready)); };
    const auto mayJoin = [](const Ledger &ledger) { return !ledger.hasFailedAlone() && ledger.mayJoinTrial(); };
    const bool hasFailedAlone = std::ranges::any_of(m_ledgers, &Ledger::hasFailedAlone);
    const bool begins = hasFailedAlone && std::ranges::any_of(m_ledgers, mayJoin);
    if (std::ranges::any_of(m_ledgers, hasFailedJointly) || (hasFailedAlone && !begins)) {
        std::ranges::for_each(m_ledgers, &Ledger::stopTryingTogether);
        return;
    }
    for (Ledger &ledger : m_ledgers) {
        if (begins && (ledger.hasFailedAlone() || ledger.mayJoinTrial()))
            ledger.tryTogether();
    }
}

std::optional<Controller::Time> Controller::failsAt() const
{
    const std::optional<Time> time = m_trial.failsAt();
    if (!time || !m_doubt)
        return time;
    // The comparison and the second trial stop the only instance twice. A short outage is not worth that.
    const bool stopsService = m_options.interrupts && m_doubt->advice() == DoubtAdvice::Alone;
    return std::max(*time + (stopsService ? m_trial.start().lastStart() : Duration()), m_doubt->switchesAt());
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

void Controller::exited(const RefusedVersion &failure, Time now)
{
    if (m_program != Program::Running)
        return halt(m_program == Program::Restarting ? m_program : Program::Stopping, now);
    const Exit exit = classifyExit(failure, now);
    m_changedAt.reset();
    if (exit == Exit::Terminated)
        stoppedFromOutside(now);
    if (exit == Exit::Success) {
        m_lastRun
            = std::clamp<std::chrono::seconds>(std::chrono::ceil<std::chrono::seconds>(now - m_startedAt), 1s, 24h);
        shareHabits();
        for (Ledger &ledger : m_ledgers)
            ledger.succeed(now);
    }
    if (exit != Exit::Failure)
        return stop(now);
    // A reload may have killed the program, and the failure of its command may already have brought the old files back.
    const bool wasReloading = hasCommand() && !isLoaded() && m_options.fallback > Duration();
    const bool isExplained = wasReloading && std::ranges::any_of(m_ledgers, &Ledger::hasReturnedFromReload);
    const bool mustNotRepeat = failure.exitCode == 0 && (isJob() || mayHaveFinished(now));
    const bool isDown = failure.exitCode != 0 && (!isHealthy() || !m_options.hasHealthCheck);
    // A scout needs health checks. And a machine that has never served has no reason to prefer the earlier version.
    const bool isScout = !m_options.hasHealthCheck || m_trial.start().lastStart() == Duration()
        || std::ranges::none_of(m_ledgers, &Ledger::leavesTrialToScout);
    if (isExplained || fallBack(failure, now) || wasReloading || restoreRotations(failure, now))
        return halt(mustNotRepeat ? Program::Stopping : Program::Restarting, now);
    if (failure.exitCode != 0 && skipQueues(isDown && isScout, now)) {
        std::ranges::for_each(m_ledgers, &Ledger::noteOutage);
        return halt(Program::Restarting, now);
    }
    for (Ledger &ledger : m_ledgers) {
        if (isDown && ledger.leavesTrialToScout())
            ledger.noteExit();
    }
    restore(failure, now);
    stop(now);
}

bool Controller::mayHaveFinished(Time now) const
{
    return m_lastRun > 0s && 4 * (now - m_startedAt) >= m_lastRun - 1s; // It is rounded up.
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
    if (m_changedAt && now < *m_changedAt + reactionTime) {
        // The change may have interrupted the very first run of a job.
        const bool isLongestRun = !m_options.hasHealthCheck && m_lastRun == 0s && now > *m_changedAt + m_longestRun;
        const bool recyclesItself = m_lastRun > 0s && m_options.hasHealthCheck && isHealthy();
        return mayHaveFinished(now) || isLongestRun || recyclesItself ? Exit::Unclear : Exit::Failure;
    }
    return m_lastCheck == Check::Failed ? Exit::Unclear : Exit::Success;
}

void Controller::stoppedFromOutside(Time now)
{
    const RefusedVersion failure{HostCause::Check, "It was stopped while its health check was failing."};
    if (!isRunning() || isHealthy())
        return;
    // The next process would wait for a comparison again, and might be stopped as early.
    if (m_doubt && advice() != DoubtAdvice::Keep && now >= m_trial.failsAt().value_or(Time::max()))
        fallBack(failure, now);
    // An earlier version needs no second stop if it is clearly late, because the stored one waits meanwhile.
    const Duration margin = std::max<Duration>(m_options.ttl.value_or(0s), m_trial.start().lastStart() / 2);
    bool givesUp = m_trial.start().isEarlier() && m_trial.isOverdue(now - margin);
    const bool isUsualStart = m_trial.isStarting() && !m_trial.isOverdue(now);
    for (Ledger &ledger : m_ledgers) {
        const Ledger::Entry *entry = ledger.likelyCause(failure.cause);
        if (entry && entry->isOfRollout() && !isUsualStart)
            ledger.fallBack(failure, now);
        else if (m_trial.isOverdue(now))
            givesUp |= ledger.noteStop();
    }
    if (givesUp && !fallBack(failure, now))
        restore(failure, now);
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
            hasRestored |= ledger.restore(failure, false, now);
    }
    if (hasRestored)
        hurry();
    return hasRestored;
}

/// Returns whether a refused version is the only one that is left to try after a failure.
bool Controller::needsLastResort(const HostCause &cause) const
{
    // With a health check, the next start shows whether an exit was more than a crash.
    const bool isDown = cause == HostCause::Check || (cause == HostCause::Exit && !m_options.hasHealthCheck);
    const auto isUndecided = [](const Ledger &ledger) { return ledger.isReturning() || ledger.restored(); };
    // If another instance serves with it, that need not wait for the result of another application.
    const Ledger *scouted = m_scout && m_scout->advice() == DoubtAdvice::Follow ? scoutedLedger() : nullptr;
    return isDown && std::ranges::any_of(m_ledgers, &Ledger::withholdsStored)
        && (std::ranges::none_of(m_ledgers, isUndecided) || (scouted && scouted->withholdsStored()));
}

/// Call it only if no version is to blame, or two applications would bring each other's refused version back.
bool Controller::restore(const RefusedVersion &failure, Time now)
{
    // A version that was refused for good gets only the time for one start.
    const bool isLastResort = needsLastResort(failure.cause);
    const Duration firstPause = isLastResort ? m_trial.start().limitOfStored() : firstComparisonPause;
    bool hasRestored = false;
    for (Ledger &ledger : m_ledgers)
        hasRestored |= ledger.restore(failure, isLastResort, now);
    if (!hasRestored)
        return false;
    const auto has = [this](bool (Evidence::*matches)() const) {
        return std::ranges::any_of(m_ledgers, [matches](const Ledger &ledger) {
            return ledger.restored() && (ledger.restored()->evidence.*matches)();
        });
    };
    const bool mayBeSlow = has(&Evidence::mayBeSlow);
    Duration pause = mayBeSlow ? Duration() : maxComparisonPause;
    if (has(&Evidence::isProbablyBad))
        pause = m_comparisonPause = std::min(std::max(2 * m_comparisonPause, firstPause), maxComparisonPause);
    if (m_trial.isStarting() && (failure.cause == HostCause::Check || mayBeSlow))
        m_trial.start().extend(mayBeSlow);
    shareHabits();
    const Time end = now + std::max(pause, m_trial.start().limitOfStored());
    m_comparesAgainAt = std::min(m_comparesAgainAt.value_or(end), end);
    return true;
}

} // namespace nesoi::client
