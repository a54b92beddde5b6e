// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/plan/plan.h"
#include "rollout/records/proposal.h"
#include "rollout/records/rollout.h"

#include <QCoreApplication>

namespace nesoi
{

/// The plans that judge proposals, end rollouts and skip turns. The review shows what they do to the application.
class RolloutPlans
{
    Q_DECLARE_TR_FUNCTIONS(nesoi::RolloutPlans)

public:
    /// Approves or rejects only this proposal, not one that replaces it.
    [[nodiscard]] static Plan judge(const RolloutProposal &proposal, bool approves, const QByteArray &candidate,
                                    const ResourceSnapshot &now);
    /// Both act only on this rollout, not on a later one. candidate: as in ResourceSnapshot::text. now: the
    /// application.
    [[nodiscard]] static Plan promote(const Rollout &rollout, const QByteArray &candidate, const ResourceSnapshot &now);
    [[nodiscard]] static Plan abort(const Rollout &rollout, const QByteArray &candidate, const ResourceSnapshot &now);
    /// Stores the version that the user has seen again as an emergency write, so that all instances get it at once.
    [[nodiscard]] static Plan hurry(const ResourcePath &application, const ResourceSnapshot &seen,
                                    const QStringList &risks);
};

} // namespace nesoi
