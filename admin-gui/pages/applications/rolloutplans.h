// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/plan/plan.h"
#include "rollout/rollout.h"

#include <QCoreApplication>

namespace nesoi
{

/// The plans that start and end rollouts. The review shows what they do to the application.
class RolloutPlans
{
    Q_DECLARE_TR_FUNCTIONS(nesoi::RolloutPlans)

public:
    /// Gives the file of this document to the instances, step by step. seen: the version that the user has edited.
    [[nodiscard]] static Plan start(const PageContext &context, const ResourcePath &application,
                                    const QByteArray &document, const ResourceSnapshot &seen);
    /// Both act only on this rollout, not on a later one. candidate: as in ResourceSnapshot::text. now: the
    /// application.
    [[nodiscard]] static Plan promote(const Rollout &rollout, const QByteArray &candidate, const ResourceSnapshot &now);
    [[nodiscard]] static Plan abort(const Rollout &rollout, const QByteArray &candidate, const ResourceSnapshot &now);
};

} // namespace nesoi
