// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>

#include <functional>
#include <optional>

namespace nesoi
{

/// What Prometheus has said to one query.
struct MetricReading {
    std::optional<double> value{}; ///< The highest one of the result. Never NaN or negative infinity.
    QByteArray problem{}; ///< Without a value: a sentence that says why. It has no secrets, and at most 300 bytes.
    bool isHopeless = false; ///< Asking again cannot help: the query is invalid, or the node knows no Prometheus.
    bool lacksSamples = false; ///< Without a value: a longer range might have one.
    std::optional<double> highestOfPart{}; ///< Without a value: of an incomplete result. It can only be bad.
};

/// Sends a PromQL query. It calls `done` later, within 10 seconds, on the thread of the caller.
using AskMetric = std::function<void(const QByteArray &query, std::function<void(MetricReading)> done)>;

} // namespace nesoi
