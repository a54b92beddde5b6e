// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/prometheusclient.h"

#include "http/boundedrequest.h"
#include "rollout/victoriametrics.h"

#include <QNetworkAccessManager>
#include <QNetworkProxy>
#include <QNetworkReply>
#include <QSslConfiguration>

#include <optional>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qint64 maxQueryResponseBytes = 1024 * 1024;

} // namespace

PrometheusClient::PrometheusClient(PrometheusServer server, std::chrono::seconds timeout)
    : m_server(std::move(server))
    , m_timeout(timeout)
    , m_network(std::make_unique<QNetworkAccessManager>())
{
    m_network->setProxy(m_server.proxy());
    m_network->setAutoDeleteReplies(true);
    m_network->moveToThread(&m_thread);
    m_thread.setObjectName(u"prometheus"_s);
    QObject::connect(
        &m_thread, &QThread::finished, &m_thread, [this] { m_network.reset(); }, Qt::DirectConnection);
    m_thread.start();
}

PrometheusClient::~PrometheusClient()
{
    m_thread.quit();
    m_thread.wait();
}

void PrometheusClient::ask(const QByteArray &query, std::function<void(MetricReading)> done)
{
    const QDeadlineTimer deadline(m_timeout);
    const Receive receive = [this, query, deadline, done = std::move(done)](const PrometheusResponse &response) {
        if (response.isOfVictoriaMetrics)
            correctRanges(query, deadline, response.reading, done);
        else
            done(response.reading);
    };
    QMetaObject::invokeMethod(
        m_network.get(), [this, query, deadline, receive] { send(query, deadline, receive); }, Qt::QueuedConnection);
}

/// Asks VictoriaMetrics again if its first reading may rest on samples from before the query's ranges.
void PrometheusClient::correctRanges(const QByteArray &query, QDeadlineTimer deadline, const MetricReading &first,
                                     const std::function<void(MetricReading)> &done)
{
    static const MetricReading tooShort{.problem = "The range has fewer than two samples.", .lacksSamples = true};
    const std::optional<QByteArray> inRange = shortenRanges(query, 1); // It rounds the present time down to a second.
    if (inRange == query || first.lacksSamples)
        return done(first);
    if (!inRange)
        return done(tooShort);
    const auto receive = [this, inRange = *inRange, deadline, first, done](const PrometheusResponse &response) {
        const MetricReading &interval = response.reading;
        std::optional<double> seconds = interval.value ? interval.value : interval.highestOfPart;
        if (interval.lacksSamples) // These ranges are empty, but the longer ones of the first reading may not be.
            seconds = 0;
        if (interval.isHopeless) // This is another server.
            done(first);
        else if (!seconds)
            done(interval);
        else if (const auto shortened = shortenRanges(inRange, *seconds))
            send(*shortened, deadline, [done](const PrometheusResponse &last) { done(last.reading); });
        else
            done(tooShort);
    };
    send(scrapeIntervalQuery(*inRange), deadline, receive);
}

void PrometheusClient::send(const QByteArray &query, QDeadlineTimer deadline, const Receive &receive)
{
    const auto request = m_server.request();
    if (!request)
        return receive({{.problem = request.error().toUtf8()}});
    if (!m_server.caFile.isEmpty()) { // Qt keeps the CAs of a server's first request.
        const QList<QSslCertificate> authorities = request->sslConfiguration().caCertificates();
        if (std::exchange(m_authorities, authorities) != authorities)
            m_network->clearConnectionCache();
    }
    // Without nocache, VictoriaMetrics evaluates the query 30 seconds in the past. Prometheus ignores it.
    QNetworkReply *reply = m_network->post(*request, "query=" + query.toPercentEncoding() + "&nocache=1");
    boundReply(reply, std::chrono::milliseconds(deadline.remainingTime()), maxQueryResponseBytes);
    QObject::connect(reply, &QNetworkReply::finished, m_network.get(), [this, reply, receive] {
        if (isOutOfBounds(*reply))
            receive({{.problem = "Prometheus has taken more than " + QByteArray::number(qint64(m_timeout.count()))
                          + " s, or has sent more than 1 MiB."}});
        else
            receive(PrometheusResponse::read(*reply));
    });
}

} // namespace nesoi
