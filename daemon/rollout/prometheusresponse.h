// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rollout/records/metricreading.h"

class QNetworkReply;

namespace nesoi
{

/// What a server with the API of Prometheus has responded to an instant query.
struct PrometheusResponse {
    MetricReading reading;
    bool isOfVictoriaMetrics = false;

    /// reply: has finished within its bounds, perhaps with an error.
    [[nodiscard]] static PrometheusResponse read(QNetworkReply &reply);
};

} // namespace nesoi
