// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/candidaterule.h"
#include "instancechecker.h"
#include "simulatedrunner.h"
#include "simulatedsites.h"
#include "statereporter.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::simulation
{

/// A program under `nesoi run`, which follows the application and its rollout through any node. It only observes and
/// acts: the real CandidateRule and Controller decide. The checkers are told what really happens to the program.
class SimulatedInstance
{
public:
    static constexpr VirtualTime maxFlawDelay = second; ///< A flaw shows within this time after the start-up.

    /// isOld: it behaves like release 0.2.0, which takes no turns, writes no reports and stores no refusals.
    /// sites: may be null.
    SimulatedInstance(Cluster &cluster, RolloutChecker &rollouts, InstanceChecker &checker, SimulatedSites *sites,
                      ResourcePath host, bool isOld);
    Q_DISABLE_COPY_MOVE(SimulatedInstance)

    /// From now on it is not stopped, and takes the application of its node, even if that is older than what it had.
    void heal() { m_isHealed = true; }
    [[nodiscard]] const ResourcePath &host() const { return m_host; }
    [[nodiscard]] StateReporter &reporter() { return m_reporter; }
    [[nodiscard]] const QByteArray &version() const { return m_process.running.version; }
    /// Returns the configuration that it runs, if that is a candidate.
    [[nodiscard]] std::optional<int> runningCandidate() const
    {
        return m_process.running.isCandidate ? std::optional(m_process.running.config) : std::nullopt;
    }
    /// Only valid while it runs a program. An older application from a node that is behind does not count, because the
    /// instance keeps its candidate then.
    [[nodiscard]] RecordVersion applicationVersion() const
    {
        return std::max(m_process.base, m_application->version());
    }

private:
    struct Program {
        QByteArray version{};
        int config = 0;
        bool isCandidate = false; ///< Also during the trial of a latecomer.

        bool operator==(const Program &) const = default;
    };
    /// What a stop loses.
    struct Process {
        CandidateRule rule;
        std::unique_ptr<SimulatedRunner> runner;
        QByteArray trialId{};
        RecordPointer application{}; ///< The last one that the ledger has got.
        RecordPointer rollout{}; ///< The last one that the node has had.
        RecordPointer nodeTurns{}; ///< The same.
        std::string meaning{}; ///< Of the last part that a node has sent; empty after a whole record.
        std::optional<CandidateRule::Time> refreshTime{}; ///< The last one at which it has read its part.
        RecordPointer turns{}; ///< The last one that a node has sent.
        client::Offer offered{}; ///< In the last rollout that the rule has accepted.
        client::SharedOffer candidate{}; ///< Of the rule; may be null.
        Program running{};
        RecordVersion base{}; ///< The application at the time when the program got its version.
        VirtualTime asksAt = 0; ///< For its place as a latecomer.
        std::optional<VirtualTime> rollbackSeenAt{}; ///< Or its last turns.
        std::optional<RefusedVersion> refusal{}; ///< What the host reports.
        std::optional<LateState> lateState{}; ///< The same.
        QByteArray report{}; ///< The last one that was sent.
        VirtualTime readyAt = 0;
        VirtualTime mayStartUntil = 0; ///< Until then, the instance may take a failing check for a usual start.
        SimulatedConfig::Flaw flaw = SimulatedConfig::Flaw::None;
        VirtualTime failsAt = 0; ///< Only valid with a flaw.
    };

    [[nodiscard]] Process newProcess(const std::string &lastFailure,
                                     const std::vector<client::Ledger::Memory> &memories) const;
    void tick();
    void read();
    [[nodiscard]] RolloutTurns givenTurns(const RecordPointer &record) const;
    void readPart(bool hasChanged);
    void readRollout(const RecordPointer &record, const ConfigValue &response);
    void receiveApplication();
    void offerCandidate();
    void askForPlace();
    void verify();
    void followPlan();
    void start(const Program &program);
    void rename(const Program &program);
    void restartProgram();
    void showFlaw();
    void noteFailure(const char *cause);
    void check();
    void stop();
    void unregister(InstanceState state);
    [[nodiscard]] QByteArray sharedAttributes(const QByteArray &usedVersion) const;
    void sendHeartbeat();
    void sendReport(bool isStopped);
    void noteClock();
    [[nodiscard]] bool isHealthy() const;
    [[nodiscard]] bool isFailing() const;
    [[nodiscard]] static Program programOf(const client::Offer &offer);
    [[nodiscard]] client::Controller &controller() { return m_process.runner->controller(); }
    [[nodiscard]] client::Ledger &ledger() { return m_process.runner->ledger(); }
    [[nodiscard]] bool has(Mutant mutant) const { return m_cluster.world().mutant == mutant; }
    [[nodiscard]] SimulatedConfig::Flaw flawOf(const Program &program);
    [[nodiscard]] VirtualTime now() const { return m_cluster.timeline().now(); }
    [[nodiscard]] CandidateRule::Time ruleTime() const { return m_process.runner->now(); }
    void trace(const char *what, int config);

    Cluster &m_cluster;
    RolloutChecker &m_rollouts;
    InstanceChecker &m_checker;
    SimulatedSites *m_sites;
    Random m_random;
    const ResourcePath m_host;
    const bool m_isOld;
    StateReporter m_reporter;
    SimulatedNode *m_node = nullptr;
    RecordPointer m_application; ///< As in the cache, it outlasts a stop.
    Program m_stored; ///< Of m_application.
    Process m_process;
    std::optional<qint64> m_clockAhead; ///< Of its first heartbeat with the running version.
    VirtualTime m_nextCheck = 0;
    HeartbeatState m_heartbeats;
    VirtualTime m_nextStop = 0;
    VirtualTime m_nextStart = 0;
    bool m_isHealed = false;
};

} // namespace nesoi::simulation
