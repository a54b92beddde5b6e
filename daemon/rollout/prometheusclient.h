// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rollout/metricreading.h"

#include <QThread>
#include <QUrl>

#include <chrono>
#include <functional>
#include <memory>

class QNetworkAccessManager;

namespace nesoi
{

/// Sends instant queries to the HTTP API of Prometheus, on the thread "prometheus".
///
/// Threads: any.
class PrometheusClient
{
public:
    /// url: without a slash at the end. It may have a path, a user and a password.
    explicit PrometheusClient(const QUrl &url, std::chrono::seconds timeout = std::chrono::seconds(8));
    ~PrometheusClient(); ///< Drops the queries in flight.
    Q_DISABLE_COPY_MOVE(PrometheusClient)

    /// Calls done on the client's thread, at the latest after the timeout.
    void ask(const QByteArray &query, std::function<void(MetricReading)> done);

private:
    const QUrl m_url;
    const std::chrono::seconds m_timeout;
    std::unique_ptr<QNetworkAccessManager> m_network; ///< Lives in m_thread.
    QThread m_thread;
};

} // namespace nesoi
