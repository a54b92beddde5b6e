// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/jobs/comparisonjob.h"
#include "editing/plan/plan.h"

#include <QCoreApplication>

namespace nesoi
{

/// Makes the plans that copy from one side of a comparison to the other one. from: the index of the source.
class CopyPlan
{
    Q_DECLARE_TR_FUNCTIONS(nesoi::CopyPlan)

public:
    using Difference = ComparisonJob::Difference;

    /// Copies resources to the same paths. Only a restore also copies their secrets, pins and patches by default.
    [[nodiscard]] static Plan ofResources(const QList<Difference> &differences, size_t from, bool isRestore);
    /// Copies the keys that the user ticks to another application.
    [[nodiscard]] static Plan ofKeys(const Difference &pair, size_t from, const ResourcePath &to, bool isOneCluster);
};

} // namespace nesoi
