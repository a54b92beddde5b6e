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

/// A plot of values over time, with gaps and a crosshair that shows the value at a time. The plot is painted only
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
        TimeSeries series{};
        qint64 fromMs = 0;
        qint64 toMs = 1;
        qint64 maxGapMs = maxSampleGapMs; ///< No line joins samples that are further apart.

        bool operator==(const Content &) const = default;
    };

    /// The look of the plot.
    struct Style {
        QString title{}; ///< Includes the unit, if there is one.
        double minTop = 1; ///< Minimum for the top of the scale.
        double maxTop = 1e15; ///< Maximum for the top of the scale. Higher values are drawn at the upper edge.
        std::optional<double> threshold{}; ///< Value at which a dashed line is drawn.
        QString thresholdText{};
        int decimals = 0; ///< Number of decimals of the values at the crosshair.

        bool operator==(const Style &) const = default;
    };

    explicit TimePlot(QWidget *parent = nullptr);

    void setStyle(const Style &style);
    void setContent(const Content &content);
    [[nodiscard]] const Content &content() const { return m_content; }

    [[nodiscard]] std::optional<qint64> crosshair() const { return m_crosshair; }
    [[nodiscard]] PlotScale scale() const;

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void changeEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void leaveEvent(QEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] double highest() const;
    [[nodiscard]] Sample reading() const; ///< At the crosshair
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
    bool m_focusByKeyboard = false; ///< The plot then has a frame.
    QPixmap m_cachedPlot; ///< The cached plot. Null: it must be painted again.
};

} // namespace nesoi
