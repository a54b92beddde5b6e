// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/preferrednode.h"
#include "rules/restartrule.h"
#include "rules/trialrule.h"
#include "run/applicationset.h"
#include "run/host/rolloutreporter.h"
#include "run/reloader.h"
#include "run/run.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace nesoi
{

/// Brings changes to a program, judges them by its health, and keeps its host up to date. The subclasses add the life
/// cycle: Supervisor starts the program itself, and Sidecar runs beside one that something else has started.
class Runner
{
public:
    Runner(Nodes nodes, RunOptions options);
    virtual ~Runner() = default;

protected:
    using State = RestartRule::State;

    /// The first configuration is available.
    virtual void start() = 0;
    /// The files have changed.
    virtual void announceChange() = 0;
    /// Returns whether announceChange() has not reached the program yet.
    [[nodiscard]] virtual bool isAnnouncing() const { return m_reloader.isBusy(); }
    virtual void afterCheck(bool /*isHealthy*/) { }
    virtual void afterReload() { }

    /// Handles events until there is an exit code.
    void processEvents();
    /// Returns the exit code.
    int finish();
    /// Handles SIGCHLD.
    void collectCommands();

    /// Returns false if a file cannot be written. It is then tried again later.
    [[nodiscard]] bool writeFiles(bool isStart);
    /// The program has got the current versions.
    void publishVersions();
    void publishRefusals();
    /// isJustStarted: false if the program may have been running for a while.
    void registerHost(Versions versions, std::vector<std::string> variables, bool isJustStarted);
    void deleteHost(std::function<void()> done);
    void noteStop();

    Nodes m_nodes;
    RunOptions m_options;
    EventLoop m_loop;
    ApplicationSet m_applications;
    std::optional<Registration> m_registration;
    std::optional<RolloutReporter> m_reporter;
    Reloader m_reloader;
    RestartRule m_restartRule;
    bool m_hasPendingChange = false; ///< A configuration was applied, and not announced yet.
    std::optional<int> m_exitCode;

private:
    void processChange();
    void applyChange();
    void processEndOfReload(bool hasOtherFiles);
    void retryReload();
    Clock::duration processCheck(bool isHealthy);
    void processFailedTrial();
    void noteCandidate();

    std::optional<PreferredNode> m_preferredNode;
    std::optional<TrialRule> m_trialRule;
    Timer m_trialFailure;
    Timer m_splay;
};

} // namespace nesoi
