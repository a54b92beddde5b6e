// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/prometheusresponse.h"

#include "rollout/victoriametrics.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QNetworkReply>

#include <algorithm>
#include <cmath>
#include <limits>
#include <optional>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qsizetype maxForeignTextSize = 220; ///< With its sentence, it fits MetricReading::problem.
constexpr qsizetype minCredentialSize = 10;

/// Returns the beginning of a text from outside as one line of printable ASCII, without credentials of the request.
QByteArray printableBeginningOf(QString text, const QNetworkRequest &request)
{
    for (const QByteArray &name : request.rawHeaderList()) {
        const QByteArray word = request.rawHeader(name).split(' ').last();
        if (word.size() >= minCredentialSize || name.toLower() == "authorization")
            text.replace(QString::fromLatin1(word), u"***"_s);
    }
    QByteArray line = text.left(2 * maxForeignTextSize).simplified().toLatin1();
    std::ranges::replace_if(
        line, [](char c) { return c < ' ' || c > '~'; }, '?');
    return line.size() > maxForeignTextSize ? line.first(maxForeignTextSize) + "..." : line;
}

/// samples: each is [time, "value"]. problem: why some are missing; may be empty.
MetricReading highestOfSamples(const QJsonArray &samples, QByteArray problem)
{
    if (samples.isEmpty() && problem.isEmpty())
        return {.problem = "The result is empty.", .lacksSamples = true};
    std::optional<double> highest;
    for (const QJsonValue sample : samples) {
        bool isNumber = false;
        const double value = sample[1].toString().toDouble(&isNumber);
        if (!isNumber)
            problem = "The result has a value that is not a number, such as a histogram.";
        else if (std::isnan(value))
            problem = "The result has NaN, for example because it divides 0 by 0.";
        else if (value == -std::numeric_limits<double>::infinity())
            problem = "The result has -Inf.";
        else
            highest = std::max(highest.value_or(value), value);
    }
    if (problem.isEmpty())
        return {.value = highest};
    return {.problem = std::move(problem), .highestOfPart = highest};
}

/// Returns a sentence if a successful response may lack series.
QByteArray whyPartial(const QJsonDocument &response, const QNetworkRequest &request)
{
    const QJsonArray warnings = response["warnings"_L1].toArray();
    for (const QJsonValue warning : warnings) {
        if (!warning.toString().startsWith("PromQL info"_L1)) // Prometheus 2 lists its mere hints here, too.
            return "The result is partial: " + printableBeginningOf(warning.toString(), request);
    }
    return response["isPartial"_L1].toBool() ? "The result is partial: a storage node has not responded." : "";
}

MetricReading parseQueryResult(const QJsonDocument &response, const QNetworkRequest &request)
{
    const QJsonValue data = response["data"_L1];
    const QJsonArray result = data["result"_L1].toArray();
    QJsonArray samples;
    if (data["resultType"_L1] == "scalar"_L1) {
        samples.append(result);
    } else if (data["resultType"_L1] == "vector"_L1) {
        for (const QJsonValue series : result)
            samples.append(series["value"_L1]);
    } else {
        return {.problem = "The result is neither an instant vector nor a scalar: change the query."};
    }
    return highestOfSamples(samples, whyPartial(response, request));
}

MetricReading parseQueryError(int status, const QByteArray &body, const QJsonDocument &response,
                              const QNetworkRequest &request)
{
    const QString error = withoutQuotedQuery(response["error"_L1].toString());
    if ((status == 400 && response["errorType"_L1] == "bad_data"_L1) || isMetricsQlSyntaxError(error))
        return {.problem = "The query is invalid: " + printableBeginningOf(error, request), .isHopeless = true};
    if (!error.isEmpty())
        return {.problem = "Prometheus cannot evaluate the query: " + printableBeginningOf(error, request)};

    const QByteArray problem = "Prometheus has sent the status " + QByteArray::number(status);
    const QByteArray text = printableBeginningOf(QString::fromUtf8(body), request);
    if (status < 400 || text.isEmpty() || text.startsWith('<') || text == "Unauthorized") // These explain nothing.
        return {.problem = problem + " without a result: check it and --prometheus-url."};
    return {.problem = problem + ": \"" + text + "\"."};
}

} // namespace

PrometheusResponse PrometheusResponse::read(QNetworkReply &reply)
{
    const QNetworkRequest request = reply.request();
    const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    if (status == 0 || status == 407) // The latter is from a proxy.
        return {{.problem = "Cannot reach Prometheus: " + printableBeginningOf(reply.errorString(), request) + '.'}};
    const QByteArray body = reply.readAll();
    const QJsonDocument response = QJsonDocument::fromJson(body);
    if (status != 200 || response["status"_L1] != "success"_L1)
        return {parseQueryError(status, body, response, request)};
    return {parseQueryResult(response, request),
            reply.hasRawHeader("X-Server-Hostname") || !response["stats"_L1]["seriesFetched"_L1].isUndefined()};
}

} // namespace nesoi
