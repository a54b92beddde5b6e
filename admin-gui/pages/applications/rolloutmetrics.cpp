// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/rolloutmetrics.h"

#include "charts/plots/timeplot.h"
#include "client/transport/timeparser.h"
#include "common/api/rollouts/rolloutrecord.h"
#include "shell/look/boxes.h"

#include <QLocale>

#include <algorithm>
#include <cmath>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

void plotRolloutMetric(TimePlot &plot, const MetricGate &metric, const std::vector<RolloutReading> &readings,
                       qint64 startedAt)
{
    // A negative limit is a lower bound with a negated query. The plot begins at 0, so it shows the original values.
    const double sign = metric.limit < 0 ? -1 : 1;
    const double limit = sign * metric.limit;
    TimeSeries series{QString::fromUtf8(metric.name)};
    QString title = series.name;
    for (const RolloutReading &reading : readings) {
        const auto time = parseTime(toByteArray(reading.at));
        if (!time || reading.name != asStd(metric.name)
            || !qFuzzyCompare(toByteArray(reading.limit).toDouble(), metric.limit))
            continue;
        const Sample sample{*time / 1000, sign * reading.value.value_or(Sample().value)};
        series.samples << sample;
        title = series.name + u": "_s
            + (sample.isKnown() ? QLocale().toString(sample.value) : QString::fromStdString(reading.problem));
    }
    std::ranges::sort(series.samples, {}, &Sample::atMs);
    TimePlot::Style style{.title = title, .threshold = limit};
    style.minTop = limit > 0 ? std::min(limit * 1.25, style.maxTop) : 1;
    style.decimals = std::clamp(2 - int(std::floor(std::log10(style.minTop))), 0, 9);
    //: The limit of a metric. %1: a number.
    style.thresholdText
        = (sign < 0 ? RolloutMetrics::tr("at least %L1") : RolloutMetrics::tr("at most %L1")).arg(limit);
    plot.setStyle(style);
    constexpr qint64 minute = 60'000; // Twice the longest pause between the readings of a bake
    const qint64 from = series.samples.value(0, {startedAt / 1000}).atMs;
    const qint64 to = std::max(from + minute, series.samples.value(series.samples.size() - 1).atMs);
    plot.setContent({.series = series, .fromMs = from, .toMs = to, .maxGapMs = minute});
    plot.setToolTip(title + u'\n' + QString::fromUtf8(metric.query));
}

} // namespace

RolloutMetrics::RolloutMetrics(QWidget *parent)
    : QWidget(parent)
{
    // One is for the metric of the policy, and one for that of the rollout.
    boxRow(8, {new TimePlot(this), new TimePlot(this)}, this);
    setFixedHeight(8 * fontMetrics().height());
}

void RolloutMetrics::setReadings(const Rollout &rollout, const QByteArray &record)
{
    const auto readings
        = RolloutReading::parseAll(asStd(record), asStd(rollout.version())).value_or(std::vector<RolloutReading>());
    size_t index = 0;
    for (TimePlot *plot : findChildren<TimePlot *>()) {
        plot->setVisible(index < rollout.metrics.size());
        if (index < rollout.metrics.size())
            plotRolloutMetric(*plot, rollout.metrics[index++], readings, rollout.startedAt);
    }
}

} // namespace nesoi
