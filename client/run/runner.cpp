// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/runner.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace std::chrono_literals;

Runner::Runner(Nodes nodes, RunOptions options)
    : m_nodes(std::move(nodes))
    , m_options(std::move(options))
    , m_applications(m_loop, m_nodes, m_options, [this] { processChange(); })
    , m_reloader(
          m_loop, m_options, m_applications, [this](bool hasOtherFiles) { processEndOfReload(hasOtherFiles); },
          [this] { retryReload(); })
    , m_trialFailure(m_loop, [this] { processFailedTrial(); })
    , m_splay(m_loop, [this] { m_restartRule.isRunning() ? applyChange() : processChange(); })
{
    // Instances with a short ttl leave a node soon, so they also come back soon.
    if (m_options.spreads)
        m_preferredNode.emplace(m_loop, m_nodes, std::min(30s, m_options.host ? 3s * m_options.host->ttl : 30s));
    if (!m_options.host)
        return;
    m_registration.emplace(m_loop, m_nodes, *m_options.host);
    m_reporter.emplace(m_loop, m_nodes, m_options.host->path(), m_applications);
    m_trialRule.emplace(std::chrono::seconds(m_options.host->ttl), toDuration(m_options.fallback));
    m_registration->setCheckObserver([this](bool isHealthy) { return processCheck(isHealthy); });
}

void Runner::processEvents()
{
    m_applications.start();
    while (!m_exitCode)
        m_loop.processEvents();
}

int Runner::finish()
{
    if (m_reporter)
        m_reporter->finish();
    if (m_registration)
        m_registration->finish();
    m_applications.finish();
    return *m_exitCode;
}

void Runner::collectCommands()
{
    m_applications.collectVerification();
    if (m_registration)
        m_registration->collectCheck();
    m_reloader.collectResult();
}

/// A file can be written, or a version was refused.
void Runner::processChange()
{
    publishRefusals();
    if (m_reloader.isBusy())
        return;
    if (m_restartRule.state() == State::Waiting && m_applications.isAvailable() && !m_splay.isActive()) {
        start();
    } else if (m_restartRule.isRunning() && !m_applications.hasChanged()) {
        applyChange(); // Only versions change, as at the promotion of a candidate.
    } else if (m_restartRule.isRunning() && !m_splay.isActive()) {
        m_splay.start(randomDelay(toDuration(m_options.splay)));
    } // If the program is being restarted, its start writes the files.
}

void Runner::applyChange()
{
    if (!m_restartRule.isRunning() || m_reloader.isBusy() || !writeFiles(false))
        return;
    if (std::exchange(m_hasPendingChange, false)) {
        m_restartRule.configurationChanged();
        announceChange();
    } else if (!isAnnouncing() && !m_reloader.isOwed()) {
        m_applications.confirmLoad();
        publishVersions();
    }
}

void Runner::processEndOfReload(bool hasOtherFiles)
{
    if (hasOtherFiles)
        applyChange();
    else if (m_restartRule.isRunning() && !m_reloader.isOwed())
        publishVersions();
    publishRefusals();
    afterReload();
    if (m_trialRule && m_trialRule->failsAt() && *m_trialRule->failsAt() <= Clock::now())
        processFailedTrial();
    processChange();
}

void Runner::retryReload()
{
    m_hasPendingChange |= m_reloader.isOwed();
    if (!m_splay.isActive())
        applyChange();
}

/// Returns an upper limit for the time until the next check.
Clock::duration Runner::processCheck(bool isHealthy)
{
    // A program that is exiting may fail its checks. One that is reloading does not fail because of its old version.
    if (m_restartRule.blamesConfiguration() && (isHealthy || !m_reloader.isBusy()))
        m_applications.setHealthy(isHealthy);
    if (!isAnnouncing())
        noteCandidate(); // A probation may have ended.
    const Clock::duration interval = m_trialRule->processCheck(isHealthy, Clock::now());
    m_trialFailure.setDue(m_trialRule->failsAt());
    m_reloader.noteCheck(isHealthy);
    afterCheck(isHealthy);
    return interval;
}

void Runner::processFailedTrial()
{
    if (m_reloader.isBusy()) // See processEndOfReload().
        return;
    m_trialRule->setCandidate(nullptr, Clock::now());
    if (m_restartRule.blamesConfiguration()
        && m_applications.blame({HostCause::Check, "The health check has been failing since the change."},
                                !m_reloader.isOwed()))
        applyChange();
}

void Runner::publishVersions()
{
    if (!m_registration)
        return;
    noteCandidate();
    m_registration->setVersions(m_applications.versions());
}

void Runner::noteCandidate()
{
    const SharedOffer candidate = m_applications.triedCandidate();
    m_trialRule->setCandidate(candidate ? candidate : m_applications.versionOnProbation(), Clock::now());
    m_trialFailure.setDue(m_trialRule->failsAt());
    m_registration->setTrial(candidate != nullptr);
}

void Runner::publishRefusals()
{
    if (!m_registration)
        return;
    m_registration->setRefusals(m_applications.refusals());
    m_registration->setLateStates(m_applications.lateStates());
    m_reporter->update();
}

/// The program was told to exit. A liveness probe does that, too, so a rollout must know whether it was healthy.
void Runner::noteStop()
{
    if (!m_reporter)
        return;
    if (m_restartRule.isRunning() && m_applications.isUnhealthyWithCandidate())
        m_applications.refuseTriedCandidates({HostCause::Check, "It was stopped while its health check was failing."});
    m_reporter->noteStop();
}

bool Runner::writeFiles(bool isStart)
{
    const ApplicationSet::Applied applied = m_applications.apply(isStart);
    m_hasPendingChange |= applied.hasChanged;
    if (!applied.isWritten)
        m_splay.start(10s);
    publishRefusals();
    return applied.isWritten;
}

void Runner::registerHost(Versions versions, std::vector<std::string> variables, bool isJustStarted)
{
    if (!m_registration)
        return;
    m_reporter->setUnlisted(false);
    m_trialRule->programStarted(Clock::now(), isJustStarted);
    noteCandidate();
    m_registration->start(std::move(versions), std::move(variables));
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

} // namespace nesoi
