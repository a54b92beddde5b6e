// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/preferrednode.h"
#include "net/sparenodes.h"
#include "run/applicationset.h"
#include "run/host/rolloutreporter.h"
#include "run/reloader.h"
#include "run/run.h"
#include "run/watches/hoststurnwatch.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// Carries out the plans of the Controller, and keeps the host up to date. The subclasses add the life
/// cycle: Supervisor starts the program itself, and Sidecar runs beside one that something else has started.
class Runner
{
public:
    Runner(Nodes nodes, RunOptions options);
    virtual ~Runner() = default;

protected:
    using Program = Controller::Program;

    /// Carry out Controller::Action::Start, Abort and Announce.
    virtual void start() = 0;
    virtual void abortStart() = 0;
    virtual void announceChange() = 0;
    /// Exits, because the first configuration has not come in time.
    virtual void giveUp(int exitCode) = 0;
    virtual void afterCheck(bool /*isHealthy*/) { }
    /// Takes the next step of a reload, a restart or a stop, when the controller has nothing more to do.
    virtual void advance() { }

    /// Handles events until there is an exit code.
    void processEvents();
    /// Returns the exit code.
    int finish();
    /// Handles SIGCHLD.
    void collectCommands();

    /// Takes all steps that are due. Within such a step, call only reconcileSoon().
    void reconcile();
    void reconcileSoon() { m_nextStep.start({}); }
    /// isJustStarted: false if the program may have been running for a while.
    void registerHost(std::vector<std::string> variables, bool isJustStarted);
    void deleteHost(std::function<void()> done);
    /// Call it before a restart, because a floor cannot hold a deleted host. Returns the time until the host has
    /// expired and is drained, or nothing if the caller must delete it.
    [[nodiscard]] std::optional<Clock::duration> letHostExpire();
    /// The program was told to exit. mayHaveFailed: see Controller::stoppedFromOutside().
    void noteStop(bool mayHaveFailed = true);

    /// Updates the attributes of the host, if there is one.
    void publish(bool hasCurrentVersions);
    /// These tell the nodes why the host is missing. The first crash or stop is final.
    void reportState(InstanceState state, std::string reason);
    void reportRestart();
    /// Lets the reports say why the program gets other files, until it is healthy with them.
    void reportAction(bool isRestart);
    void reportStop() { reportState(InstanceState::Stopped, "The instance was told to stop."); }
    void reportAbort();

    Nodes m_nodes;
    RunOptions m_options;
    EventLoop m_loop;
    Controller m_controller;
    ApplicationSet m_applications;
    std::optional<Registration> m_registration;
    std::optional<RolloutReporter> m_reporter;
    Reloader m_reloader;
    std::optional<int> m_exitCode;

private:
    void carryOut(const Controller::Plan &plan);
    void endWait();
    void giveUpIfOverdue();

    std::optional<PreferredNode> m_preferredNode;
    SpareNodes m_spareNodes{m_loop, m_nodes};
    std::optional<HostsTurnWatch> m_hostsTurn;
    Timer m_nextStep;
    Timer m_waitEnd{m_loop, [this] { endWait(); }}; ///< For RunOptions::waitLimit, until the first start
    bool m_isOverdue = false; ///< That time is up, and the program has never started.
};

} // namespace nesoi::client
