// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "charts/charttheme.h"
#include "charts/plots/plotscale.h"

#include <QPixmap>
#include <QWidget>

#include <optional>

namespace nesoi
{

/// A plot of values over time, with gaps and a crosshair that shows the values at a time. The plot is painted only
/// after a change and then cached, so moving the crosshair is fast.
///
/// Qt Charts cannot show gaps.
///
/// Keys: Left and Right move the crosshair, Escape hides it.
class TimePlot : public QWidget
{
    Q_OBJECT

public:
    /// The data of the plot.
    struct Content {
        QList<TimeSeries> series{};
        /// Index for ChartTheme::series() for each series. Empty: uses the accent colour and fills the area below the
        /// line.
        QList<int> colors{};
        qint64 fromMs = 0;
        qint64 toMs = 1;
        qint64 maxGapMs = maxSampleGapMs; ///< No line joins samples that are further apart.

        bool operator==(const Content &) const = default;
    };

    /// The look of the plot.
    struct Style {
        QString title{}; ///< Includes the unit, such as "Writes per second".
        double minTop = 1; ///< Minimum for the top of the scale.
        double maxTop = 1e15; ///< Maximum for the top of the scale. Higher values are drawn at the upper edge.
        std::optional<double> threshold{}; ///< Value at which a dashed line is drawn.
        QString thresholdText{};
        int decimals = 0; ///< Number of decimals of the values at the crosshair.
        bool timeAxis = false; ///< Whether the plot shows times below the lines.

        bool operator==(const Style &) const = default;
    };

    explicit TimePlot(QWidget *parent = nullptr);

    void setStyle(const Style &style);
    void setContent(const Content &content);
    [[nodiscard]] const Content &content() const { return m_content; }

    void setCrosshair(std::optional<qint64> atMs);
    [[nodiscard]] std::optional<qint64> crosshair() const { return m_crosshair; }
    /// Returns the values at the crosshair, such as "all: 0.3", the highest first. Gaps are left out.
    [[nodiscard]] QStringList crosshairValues() const;

    /// Returns the width that the numbers on the left need. Plots above each other should all use the largest width.
    [[nodiscard]] int numbersWidth() const;
    void setNumbersWidth(int width);

    [[nodiscard]] PlotScale scale() const;

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    void crosshairMoved(std::optional<qint64> atMs); ///< Emitted only if the user moves the crosshair.

protected:
    void changeEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void leaveEvent(QEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    struct Reading {
        qsizetype series = 0;
        double value = 0;
    };

    [[nodiscard]] QColor colorOf(qsizetype series, const ChartTheme &theme) const;
    [[nodiscard]] double highest() const;
    [[nodiscard]] QList<Reading> readings() const;
    [[nodiscard]] QString number(double value, int decimals) const;
    void move(std::optional<qint64> atMs);
    void changed();
    [[nodiscard]] QPixmap paintPlot() const;
    void paintGrid(QPainter &painter, const PlotScale &scale, const ChartTheme &theme) const;
    void paintTimes(QPainter &painter, const PlotScale &scale, const ChartTheme &theme) const;
    void paintLines(QPainter &painter, const PlotScale &scale, const ChartTheme &theme) const;
    void paintCrosshair(QPainter &painter, const PlotScale &scale, const ChartTheme &theme) const;

    Style m_style;
    Content m_content;
    std::optional<qint64> m_crosshair;
    int m_numbersWidth = 0;
    bool m_focusByKeyboard = false; ///< The plot then has a frame.
    QPixmap m_cachedPlot; ///< The cached plot. Null: it must be painted again.
};

void linkPlots(QWidget &parent); ///< Gives all plots in a widget one crosshair.
void alignPlots(const QWidget &parent); ///< Gives their numbers the same width. Call it after setContent().

} // namespace nesoi
