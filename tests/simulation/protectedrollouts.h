// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "approvalchecker.h"
#include "simulatedprometheus.h"
#include "simulatedrollouts.h"

#include <map>
#include <vector>

namespace nesoi::simulation
{

/// Gives the application of SimulatedRollouts a policy with approvals and a metric, and replaces its clients.
class ProtectedRollouts
{
public:
    /// approvals: how many the policy needs; 1 or 2. isHealthy: the run has no faults.
    ProtectedRollouts(Cluster &cluster, SimulatedRollouts &rollouts, int approvals, bool isHealthy);
    Q_DISABLE_COPY_MOVE(ProtectedRollouts)

    void heal(); ///< From now on, clients only approve, and Prometheus has no faults.
    /// Returns what is wrong if a proposal is still waiting.
    [[nodiscard]] std::optional<QByteArray> trouble() const;

private:
    using Client = ApprovalChecker::Client;

    void observe();
    [[nodiscard]] bool ensurePolicy(SimulatedNode &node);
    void act();
    void propose(SimulatedNode &node, const std::optional<RolloutProposal> &last);
    void review(const RolloutProposal &proposal, bool approves);
    void write(SimulatedNode &node, std::optional<int> config, bool isEmergency);
    void endRollout(SimulatedNode &node, const Rollout &rollout);
    void mutate(const SimulatedNode &leader, LeaderWrites &writes) const;
    [[nodiscard]] std::optional<WriteRequest> admit(const SimulatedNode &node, WriteRequest &&write) const;
    [[nodiscard]] SimulatedNode *anyNode();
    [[nodiscard]] const Client &anyClient() { return m_clients.at(m_random.below(m_clients.size())); }
    [[nodiscard]] bool has(Mutant mutant) const { return m_cluster.world().mutant == mutant; }

    Cluster &m_cluster;
    SimulatedRollouts &m_rollouts;
    Random m_random;
    ApprovalChecker m_checker;
    SimulatedPrometheus m_prometheus;
    const std::vector<Client> m_clients;
    std::vector<Document> m_setup; ///< The policy and the tokens.
    std::map<int, const Client *> m_authors; ///< By the configuration.
    bool m_isHealed = false;
};

} // namespace nesoi::simulation
