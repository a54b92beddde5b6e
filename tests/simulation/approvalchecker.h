// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rolloutchecker.h"

#include <QByteArrayList>

#include <map>
#include <set>

namespace nesoi::simulation
{

/// Compares what happens to a protected application with what its clients have asked for. It takes neither an author
/// nor an approval from a record. Configurations are the numbers of RolloutChecker::add().
class ApprovalChecker
{
public:
    struct Client {
        QByteArray name; ///< Record::client.
        QByteArray person;
        bool mayApprove = true;
        bool mayActInEmergency = false;
    };

    /// needed: the approvals that the policy asks for. isHealthy: the run has no faults.
    ApprovalChecker(Cluster &cluster, RolloutChecker &rollouts, int needed, bool isHealthy);

    // A client sends a request, whatever the response will be:
    void creates(int config);
    void writesInEmergency(const Client &client, int config);
    /// Only one person proposes each configuration.
    void proposes(const Client &client, int config, bool allowsUntested);
    /// config, base: what the client was shown.
    void approves(const Client &client, int config, const RecordVersion &base);

    /// An instance runs a candidate. base: the version of the application that it would run otherwise.
    void runs(const ResourcePath &host, int candidate, const RecordVersion &base);
    void written(const std::vector<RecordPointer> &records); ///< A leader has applied LeaderWrites.
    void committed(const SimulatedNode &node, const Commit &commit);

private:
    struct Approvals {
        std::set<QByteArray> clients{};
        std::set<QByteArray> persons{}; ///< Only those that count.
    };
    struct Requests {
        bool isCreation = false;
        bool isEmergency = false;
        bool allowsUntested = false;
        QByteArray author{}; ///< A person.
        std::map<RecordVersion, Approvals> approvals{}; ///< By the base.
    };

    void checkApplication(const SimulatedNode &node, const Change &change);
    void checkNames(int config, const RecordVersion &base, const QByteArrayList &approvers);
    /// isMeant: selects the bases.
    [[nodiscard]] bool isApproved(int config, const std::function<bool(const RecordVersion &)> &isMeant);
    void violated(int config, const QByteArray &what);

    Cluster &m_cluster;
    RolloutChecker &m_rollouts;
    const int m_needed;
    const bool m_isHealthy;
    std::map<int, Requests> m_requests; ///< By the configuration.
};

} // namespace nesoi::simulation
