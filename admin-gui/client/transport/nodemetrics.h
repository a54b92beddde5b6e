// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArrayView>
#include <QString>

#include <optional>

namespace nesoi
{

/// The metrics of a node that the console uses (docs/reference/metrics.md).
struct NodeMetrics {
    double memoryBytes = 0;
    std::optional<qint64> resources{}; ///< Of the kinds that an export has, so that a comparison counts the same.

    bool operator==(const NodeMetrics &) const = default;
};

/// What the console knows about the load of a node.
struct NodeLoad {
    std::optional<NodeMetrics> metrics{};
    QString failure{}; ///< If there are no metrics: why, as a sentence for the user.
};

/// Parses the response to GET /metrics. Returns nothing if it is not from a Nesoi node.
[[nodiscard]] std::optional<NodeMetrics> parseNodeMetrics(QByteArrayView page);

} // namespace nesoi
