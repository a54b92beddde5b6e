// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "charts/plots/clusterhistory.h"

#include <QWidget>

#include <array>

namespace nesoi
{

class TimePlot;

/// Plots of the load of one node in the last ten minutes: memory, data file, requests and replication. They share a
/// time axis and a crosshair.
class NodePlots : public QWidget
{
    Q_OBJECT

public:
    explicit NodePlots(QWidget *parent = nullptr);

    /// nowMs: the time at the right edge of the plots.
    void setSamples(const LoadSamples &samples, qint64 nowMs);

    enum Plot : quint8 { Memory, File, Requests, Replication, PlotCount };
    [[nodiscard]] TimePlot *plot(Plot plot) const { return m_plots.at(plot); }

private:
    void retranslate();

    std::array<TimePlot *, PlotCount> m_plots{};
};

} // namespace nesoi
