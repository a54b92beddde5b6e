// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "charts/plots/sample.h"

#include <QColor>
#include <QPolygonF>
#include <QRectF>

class QPainter;

namespace nesoi
{

/// Converts times and values to positions in a plot, and has grid lines at round numbers. Time runs from left to right
/// in every language.
struct PlotScale {
    QRectF area;
    qint64 fromMs = 0;
    qint64 toMs = 1;
    double top = 1; ///< The value at the upper edge; 0 is at the lower edge. Higher values are drawn at the upper edge.
    double step = 0.5; ///< Difference between two grid lines.
    int decimals = 1; ///< Number of decimals that the step needs.

    /// Returns a scale whose top is a round number, and not less than `top`.
    [[nodiscard]] static PlotScale of(const QRectF &area, qint64 fromMs, qint64 toMs, double top);

    [[nodiscard]] double x(qint64 atMs) const;
    [[nodiscard]] double y(double value) const;
    [[nodiscard]] qint64 timeAt(double x) const;

    /// Returns the lines of a series. A new line begins after each gap. If a value stays constant, only its first and
    /// last point are included. A line may consist of a single point.
    [[nodiscard]] QList<QPolygonF> lines(const QList<Sample> &samples, qint64 maxGapMs = maxSampleGapMs) const;
    void fillBelow(QPainter &painter, const QPolygonF &line,
                   QColor color) const; ///< Paints in a pale form of the colour.

    bool operator==(const PlotScale &) const = default;
};

} // namespace nesoi
