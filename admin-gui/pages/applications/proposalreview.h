// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutrisks.h"
#include "resource/policy.h"
#include "rollout/records/proposal.h"

#include <QCoreApplication>
#include <QStringList>

namespace nesoi
{

class ClusterClient;

/// What an approver needs to know about a proposal. An application without a policy has a default Policy here.
class ProposalReview
{
    Q_DECLARE_TR_FUNCTIONS(nesoi::ProposalReview)

public:
    [[nodiscard]] static QStringList steps(const RolloutOptions &options, const Policy &policy);
    /// Explains the options that may be riskier than the defaults, as `nesoi approve` does.
    [[nodiscard]] static QStringList risks(const RolloutOptions &options, const Policy &policy);
    [[nodiscard]] static QString urgencyText();
    /// Returns the English text of the node if the console has none for this kind.
    [[nodiscard]] static QString describe(const ApiWarning &warning);

    [[nodiscard]] static bool mayReject(const ClusterClient &client, const RolloutProposal &proposal,
                                        const Policy &policy);
    /// Returns why the user may not approve, or an empty text.
    [[nodiscard]] static QString obstacle(const ClusterClient &client, const RolloutProposal &proposal,
                                          const Policy &policy);

private:
    [[nodiscard]] static QString describe(const OptionRisk &risk, bool hasWaves);
};

} // namespace nesoi
