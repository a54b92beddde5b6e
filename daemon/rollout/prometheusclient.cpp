// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/prometheusclient.h"

#include "http/boundedrequest.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QNetworkAccessManager>
#include <QNetworkProxy>
#include <QNetworkReply>

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qint64 maxQueryResponseBytes = 1024 * 1024;
constexpr qsizetype maxForeignTextSize = 220; ///< With its sentence, it fits MetricReading::problem.

/// Returns the beginning of a text from outside as one line of printable ASCII.
QByteArray printableBeginningOf(const QString &text)
{
    QByteArray line = text.left(2 * maxForeignTextSize).simplified().toLatin1();
    std::ranges::replace_if(
        line, [](char c) { return c < ' ' || c > '~'; }, '?');
    return line.size() > maxForeignTextSize ? line.first(maxForeignTextSize) + "..." : line;
}

/// samples: each is [time, "value"].
MetricReading highestOfSamples(const QJsonArray &samples)
{
    constexpr double infinity = std::numeric_limits<double>::infinity();
    if (samples.isEmpty())
        return {.problem = "The result is empty."};
    double highest = -infinity;
    for (const QJsonValue sample : samples) {
        bool isNumber = false;
        const double value = sample[1].toString().toDouble(&isNumber);
        if (!isNumber)
            return {.problem = "The result has a value that is not a number, such as a histogram."};
        if (std::isnan(value))
            return {.problem = "The result has NaN, for example because it divides 0 by 0."};
        if (value == -infinity)
            return {.problem = "The result has -Inf."};
        highest = std::max(highest, value);
    }
    return {.value = highest};
}

/// data: that key of a successful response.
MetricReading parseQueryResult(const QJsonValue &data)
{
    if (data["resultType"_L1] == "scalar"_L1)
        return highestOfSamples(QJsonArray() << data["result"_L1]);
    if (data["resultType"_L1] != "vector"_L1)
        return {.problem = "The result is neither an instant vector nor a scalar: change the query."};
    const QJsonArray vector = data["result"_L1].toArray();
    QJsonArray samples;
    for (const QJsonValue series : vector)
        samples.append(series["value"_L1]);
    return highestOfSamples(samples);
}

MetricReading parseQueryResponse(int status, const QByteArray &body)
{
    const QJsonDocument response = QJsonDocument::fromJson(body);
    if (status == 200 && response["status"_L1] == "success"_L1)
        return parseQueryResult(response["data"_L1]);
    const QByteArray error = printableBeginningOf(response["error"_L1].toString());
    if (status == 400 && response["errorType"_L1] == "bad_data"_L1)
        return {.problem = "The query is invalid: " + error, .isHopeless = true};
    if (!error.isEmpty())
        return {.problem = "Prometheus cannot evaluate the query: " + error};
    return {.problem = "Prometheus has sent the status " + QByteArray::number(status)
                + " without a result: check it and --prometheus-url."};
}

MetricReading readingOfReply(QNetworkReply &reply, std::chrono::seconds timeout)
{
    if (isOutOfBounds(reply))
        return {.problem = "Prometheus has taken more than " + QByteArray::number(qint64(timeout.count()))
                    + " s, or has sent more than 1 MiB."};
    if (const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt(); status != 0)
        return parseQueryResponse(status, reply.readAll());
    return {.problem = "Cannot reach Prometheus: " + printableBeginningOf(reply.errorString()) + '.'};
}

QNetworkRequest queryRequest(const QUrl &base)
{
    // Qt would quote the user in its errors, and send the password only after a refusal.
    QNetworkRequest request = plainRequest(QUrl::fromEncoded(base.toEncoded(QUrl::RemoveUserInfo) + "/api/v1/query"));
    if (!base.userInfo().isEmpty())
        request.setRawHeader("Authorization",
                             "Basic " + (base.userName().toUtf8() + ':' + base.password().toUtf8()).toBase64());
    request.setRawHeader("Content-Type", "application/x-www-form-urlencoded");
    return request;
}

} // namespace

PrometheusClient::PrometheusClient(const QUrl &url, std::chrono::seconds timeout)
    : m_url(url)
    , m_timeout(timeout)
    , m_network(std::make_unique<QNetworkAccessManager>())
{
    m_network->setProxy(QNetworkProxy::NoProxy);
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
    const auto send = [this, query, done = std::move(done)] {
        QNetworkReply *reply = m_network->post(queryRequest(m_url), "query=" + query.toPercentEncoding());
        boundReply(reply, m_timeout, maxQueryResponseBytes);
        QObject::connect(reply, &QNetworkReply::finished, m_network.get(),
                         [this, reply, done] { done(readingOfReply(*reply, m_timeout)); });
    };
    QMetaObject::invokeMethod(m_network.get(), send, Qt::QueuedConnection);
}

} // namespace nesoi
