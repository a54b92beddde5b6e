// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rollout/prometheusresponse.h"
#include "rollout/prometheusserver.h"

#include <QDeadlineTimer>
#include <QList>
#include <QSslCertificate>
#include <QThread>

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
    explicit PrometheusClient(PrometheusServer server, std::chrono::seconds timeout = std::chrono::seconds(8));
    ~PrometheusClient(); ///< Drops the queries in flight.
    Q_DISABLE_COPY_MOVE(PrometheusClient)

    /// Calls done on the client's thread, at the latest after the timeout.
    void ask(const QByteArray &query, std::function<void(MetricReading)> done);

private:
    using Receive = std::function<void(const PrometheusResponse &)>;

    void correctRanges(const QByteArray &query, QDeadlineTimer deadline, const MetricReading &first,
                       const std::function<void(MetricReading)> &done);
    void send(const QByteArray &query, QDeadlineTimer deadline, const Receive &receive);

    const PrometheusServer m_server;
    const std::chrono::seconds m_timeout;
    std::unique_ptr<QNetworkAccessManager> m_network; ///< Lives in m_thread.
    QList<QSslCertificate> m_authorities; ///< Those of its connections, if they are from a file.
    QThread m_thread;
};

} // namespace nesoi
