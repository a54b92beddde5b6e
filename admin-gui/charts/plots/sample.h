// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QList>
#include <QString>

#include <cmath>
#include <limits>

namespace nesoi
{

/// A measured value and its time.
struct Sample {
    qint64 atMs = 0; ///< Milliseconds since 1970, UTC.
    double value = std::numeric_limits<double>::quiet_NaN(); ///< Not a number: a gap begins here.

    [[nodiscard]] bool isKnown() const { return !std::isnan(value); }
    bool operator==(const Sample &) const = default;
};

/// The samples of the line in a plot.
struct TimeSeries {
    QString name; ///< Name for the user.
    QList<Sample> samples{}; ///< Ordered by time.

    bool operator==(const TimeSeries &) const = default;
};

/// If two samples are further apart, there is a gap between them, unless a plot allows more.
inline constexpr qint64 maxSampleGapMs = 5000;

/// Returns the newest sample up to this time. If it is older than maxGapMs, returns a gap. The last sample counts
/// for at most maxSampleGapMs, because no line goes on from it.
[[nodiscard]] Sample sampleAt(const QList<Sample> &samples, qint64 atMs, qint64 maxGapMs = maxSampleGapMs);

} // namespace nesoi
