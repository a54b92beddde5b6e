// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/rolloutmetrics.h"

#include "common/api/rollouts/rolloutrecord.h"

#include <QTextDocument>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

struct MetricSummary {
    QString text;
    bool isViolated = false; ///< The latest value is outside the limit.
};

MetricSummary summarizeMetric(const MetricGate &metric, const std::vector<RolloutReading> &readings)
{
    const RolloutReading *latest = nullptr;
    std::optional<double> worst;
    for (const RolloutReading &reading : readings) {
        // The metrics of the policy and of the rollout may have the same name.
        if (reading.name == asStd(metric.name) && qFuzzyCompare(toByteArray(reading.limit).toDouble(), metric.limit)) {
            latest = &reading;
            worst = std::max(worst, reading.value);
        }
    }
    // A negative limit is a lower bound with a negated query. The user sees the original values.
    const double sign = metric.limit < 0 ? -1 : 1;
    QStringList facts;
    if (latest == nullptr)
        facts << RolloutMetrics::tr("not measured yet");
    else if (latest->value)
        facts << RolloutMetrics::tr("latest value %L1").arg(sign * *latest->value);
    else
        //: Of a metric. %1: English text that says why.
        facts << RolloutMetrics::tr("no value (%1)").arg(QString::fromStdString(latest->problem));
    if (worst)
        facts << RolloutMetrics::tr("worst value %L1").arg(sign * *worst);
    facts << (sign < 0 ? RolloutMetrics::tr("lower limit %L1") : RolloutMetrics::tr("upper limit %L1"))
                 .arg(sign * metric.limit);
    const bool isViolated = latest != nullptr && latest->value > metric.limit;
    if (isViolated)
        facts << (sign < 0 ? RolloutMetrics::tr("below the limit") : RolloutMetrics::tr("above the limit"));
    return {QString::fromUtf8(metric.name) + u": "_s + facts.join(u" · "_s), isViolated};
}

} // namespace

RolloutMetrics::RolloutMetrics(QWidget *parent)
    : Label(Rank::Body, parent)
{
}

void RolloutMetrics::setReadings(const Rollout &rollout, const QByteArray &record)
{
    const auto readings
        = RolloutReading::parseAll(asStd(record), asStd(rollout.version())).value_or(std::vector<RolloutReading>());
    QStringList lines;
    QStringList queries;
    bool isViolated = false;
    for (const MetricGate &metric : rollout.metrics) {
        const MetricSummary summary = summarizeMetric(metric, readings);
        lines << summary.text;
        queries << QString::fromUtf8(metric.query);
        isViolated = isViolated || summary.isViolated;
    }
    setText(lines.join(u'\n'));
    setRank(isViolated ? Rank::Warning : Rank::Body);
    setToolTip(Qt::convertFromPlainText(queries.join(u'\n'), Qt::WhiteSpaceNormal));
}

} // namespace nesoi
