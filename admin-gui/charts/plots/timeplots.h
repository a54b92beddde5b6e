// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "charts/plots/clusterhistory.h"

#include <QHash>
#include <QWidget>

class QScrollArea;

namespace nesoi
{

class SeriesLegend;
class TimePlot;

/// Plots of the last ten minutes: phi and the time since the last comparison for each member, and the writes of the
/// cluster. They share a time axis, a crosshair and a legend.
class TimePlots : public QWidget
{
    Q_OBJECT

public:
    explicit TimePlots(QWidget *parent = nullptr);

    /// nowMs: the time at the right edge of the plots.
    void setHistory(const ClusterHistory &history, qint64 nowMs);

    [[nodiscard]] TimePlot *phi() const { return m_phi; }
    [[nodiscard]] TimePlot *compared() const { return m_compared; }
    [[nodiscard]] TimePlot *writes() const { return m_writes; }
    [[nodiscard]] SeriesLegend *legend() const { return m_legend; }

private:
    void retranslate();
    void update();
    [[nodiscard]] QList<int> colorsOf(const QList<TimeSeries> &series);
    void fitLegend();

    TimePlot *m_phi;
    TimePlot *m_compared;
    TimePlot *m_writes;
    SeriesLegend *m_legend;
    QScrollArea *m_legendArea; ///< Shows a few lines of m_legend and scrolls if there are more.
    ClusterHistory m_history;
    qint64 m_nowMs = 0;
    QHash<QByteArray, int> m_colors; ///< Index of each member's colour. A member keeps its colour.
};

} // namespace nesoi
