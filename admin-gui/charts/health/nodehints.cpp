// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "charts/health/nodehints.h"

#include <QLocale>

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr qint64 minuteMs = 60'000;
constexpr double minFailures = 5; ///< Single failures are normal, for example while a node starts.
constexpr double maxFailedShare = 0.01;
constexpr double minGrowth = 100; ///< In MB. Less is normal, for example when clients connect.

/// Returns the sum of a rate over the last minute.
double lastMinute(const QList<Sample> &perSecond)
{
    double sum = 0;
    for (qsizetype i = perSecond.size() - 1; i > 0; --i) {
        const qint64 duration = perSecond.at(i).atMs - perSecond.at(i - 1).atMs;
        if (perSecond.last().atMs - perSecond.at(i).atMs >= minuteMs)
            break;
        if (duration <= maxSampleGapMs)
            sum += perSecond.at(i).value * static_cast<double>(duration) / 1000;
    }
    return sum;
}

/// Returns whether the memory has grown in each third of the last minutes, and by half in total.
bool growsSteadily(const QList<Sample> &memory)
{
    if (memory.isEmpty() || memory.last().atMs - memory.first().atMs < 6 * minuteMs)
        return false;
    const auto valueAt = [&](qsizetype third) { return memory.at(third * (memory.size() - 1) / 3).value; };
    const bool grows = valueAt(0) < valueAt(1) && valueAt(1) < valueAt(2) && valueAt(2) < valueAt(3);
    return grows && valueAt(3) > valueAt(0) * 1.5 && valueAt(3) - valueAt(0) > minGrowth;
}

} // namespace

QStringList NodeHints::of(const NodeMetrics &metrics, const LoadSamples &samples)
{
    const QLocale locale;
    const auto size = [&](double bytes) { return locale.formattedDataSize(static_cast<qint64>(bytes)); };
    QStringList hints;
    if (!metrics.isStorageReady)
        hints << tr("The node cannot write to its disk. See its log.");
    if (metrics.diskFreeBytes && *metrics.diskFreeBytes < minFreeBytes)
        //: %1: a size, such as "512 MB".
        hints << tr("The disk is nearly full: only %1 is free.").arg(size(*metrics.diskFreeBytes));
    if (metrics.storageUsed > maxStorageUsed)
        //: %1: a number. --max-storage is an option of the node.
        hints << tr("%1 % of --max-storage is used.").arg(locale.toString(metrics.storageUsed * 100, 'f', 0));
    if (growsSteadily(samples.memory))
        //: %1 and %2: sizes, such as "512 MB".
        hints << tr("Memory use is growing steadily: from %1 to %2 in the last few minutes.")
                     .arg(size(samples.memory.first().value * 1e6), size(samples.memory.last().value * 1e6));
    const double failures = lastMinute(samples.errors);
    if (failures >= minFailures && failures > maxFailedShare * lastMinute(samples.requests))
        hints << tr("%Ln request(s) failed in the last minute (5xx). See the node's log.", nullptr,
                    static_cast<int>(std::min(failures, 1e9)));
    return hints;
}

} // namespace nesoi
