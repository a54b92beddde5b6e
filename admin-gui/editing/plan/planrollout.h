// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/plan/plan.h"

#include <QCoreApplication>

namespace nesoi
{

/// The rules by which the change of an application becomes a rollout.
class PlanRollout
{
    Q_DECLARE_TR_FUNCTIONS(nesoi::PlanRollout)

public:
    /// Returns whether the item writes a new version of an application that exists.
    [[nodiscard]] static bool isPossible(const Plan &plan, const PlanItem &item);
    /// Returns why the item cannot be delivered in this way. Empty: it can.
    [[nodiscard]] static QString problemOf(const PlanItem &item, const PlanDelivery &delivery, bool mayHaveInstances);
    [[nodiscard]] static ApiRequest startRequest(const PlanItem &item, const PlanDelivery &delivery);
    [[nodiscard]] static bool needsApproval(const PlanItem &item, const PlanDelivery &delivery);
    /// Says what its rollout and its policy mean.
    [[nodiscard]] static QStringList notesOf(const PlanItem &item, const PlanDelivery &delivery);
    [[nodiscard]] static QString resultText(const PlanResult &items); ///< Names the rollouts that were requested.
};

} // namespace nesoi
