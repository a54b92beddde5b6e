// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "charts/plots/clusterhistory.h"

#include <QWidget>

#include <array>

namespace nesoi
{

class TimePlot;

/// Plots of the last ten minutes: the writes of the cluster, and the memory, data file, requests and replication of one
/// node. They share a time axis and a crosshair.
class NodePlots : public QWidget
{
    Q_OBJECT

public:
    explicit NodePlots(QWidget *parent = nullptr);

    /// nowMs: the time at the right edge of the plots.
    void setHistory(const ClusterHistory &history, const QByteArray &member, qint64 nowMs);

    enum Plot : quint8 { Memory, File, Requests, Replication, Writes, PlotCount };
    [[nodiscard]] TimePlot *plot(Plot plot) const { return m_plots.at(plot); }

private:
    void retranslate();

    std::array<TimePlot *, PlotCount> m_plots{};
};

} // namespace nesoi
