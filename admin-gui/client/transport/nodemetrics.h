// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArrayView>
#include <QString>

#include <optional>

namespace nesoi
{

/// Counters of a node since it started, or how much they grow per second.
struct NodeCounters {
    double writes = 0; ///< Of this node's clients.
    double requests = 0;
    double errors = 0; ///< Requests with a 5xx response.
    double replicated = 0; ///< Records from other nodes.

    bool operator==(const NodeCounters &) const = default;
};

/// The metrics of a node that the console uses (docs/reference/metrics.md).
struct NodeMetrics {
    NodeCounters total{};
    double memoryBytes = 0;
    double fileBytes = 0; ///< Of the data file.
    std::optional<qint64> resources{}; ///< Of the kinds that an export has, so that a comparison counts the same.

    bool operator==(const NodeMetrics &) const = default;
};

/// What the console knows about the load of a node.
struct NodeLoad {
    std::optional<NodeMetrics> metrics{};
    std::optional<NodeCounters> perSecond{}; ///< Nothing: the metrics were read only once.
    QString failure{}; ///< If there are no metrics: why, as a sentence for the user.
};

/// Parses the response to GET /metrics. Returns nothing if it is not from a Nesoi node.
[[nodiscard]] std::optional<NodeMetrics> parseNodeMetrics(QByteArrayView page);

} // namespace nesoi
