// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "charts/plots/clusterhistory.h"
#include "client/transport/nodemetrics.h"

#include <QCoreApplication>
#include <QStringList>

namespace nesoi
{

/// Says in the user's language what is unusual about the load of a node.
class NodeHints
{
    Q_DECLARE_TR_FUNCTIONS(nesoi::NodeHints)

public:
    static constexpr double minFreeBytes = 1e9;
    static constexpr double maxStorageUsed = 0.8; ///< Of --max-storage.

    /// samples: of the last minutes. Returns one sentence for each problem.
    [[nodiscard]] static QStringList of(const NodeMetrics &metrics, const LoadSamples &samples);
};

} // namespace nesoi
