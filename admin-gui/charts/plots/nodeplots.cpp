// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "charts/plots/nodeplots.h"

#include "charts/plots/timeplot.h"
#include "shell/language/keeptranslated.h"

#include <QGridLayout>

namespace nesoi
{

NodePlots::NodePlots(QWidget *parent)
    : QWidget(parent)
{
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(20);
    grid->setVerticalSpacing(10);
    for (int i = 0; i < PlotCount; ++i) {
        auto *plot = new TimePlot(this);
        m_plots.at(static_cast<size_t>(i)) = plot;
        grid->addWidget(plot, i / 2, i % 2, 1, i == Writes ? 2 : 1);
    }
    linkPlots(*this);
    keepTranslated(*this, [this] { retranslate(); });
}

void NodePlots::retranslate()
{
    //: Title of a plot, with the unit.
    m_plots[Memory]->setStyle({.title = tr("Memory in MB"), .minTop = 10});
    //: Title of a plot, with the unit: the size of the file in which a node stores everything.
    m_plots[File]->setStyle({.title = tr("Data file in MB"), .minTop = 1, .decimals = 1});
    //: Title of a plot: all requests of clients, and the failed ones.
    m_plots[Requests]->setStyle({.title = tr("Requests per second"), .minTop = 4, .decimals = 1, .timeAxis = true});
    //: Title of a plot: how many changes a node receives from others.
    m_plots[Replication]->setStyle(
        {.title = tr("Changes from other nodes per second"), .minTop = 4, .decimals = 1, .timeAxis = true});
    //: Title of a plot, with the unit.
    m_plots[Writes]->setStyle(
        {.title = tr("Writes per second in the whole cluster"), .minTop = 4, .decimals = 1, .timeAxis = true});
}

void NodePlots::setHistory(const ClusterHistory &history, const QByteArray &member, qint64 nowMs)
{
    const LoadSamples samples = history.loadOf(member);
    TimePlot::Content content;
    content.toMs = nowMs;
    content.fromMs = nowMs - std::chrono::milliseconds(ClusterHistory::span).count();
    const auto show = [&](Plot plot, const QList<Sample> &values) {
        content.series = {{"value", m_plots.at(plot)->accessibleName(), values}};
        m_plots.at(plot)->setContent(content);
    };
    show(Memory, samples.memory);
    show(File, samples.file);
    show(Replication, samples.replicated);
    show(Writes, history.writes());
    //: Names of two lines in a plot of requests per second.
    content.series = {{"requests", tr("all"), samples.requests}, {"errors", tr("failed (5xx)"), samples.errors}};
    content.colors = {0, 1};
    m_plots[Requests]->setContent(content);
    alignPlots(*this);
}

} // namespace nesoi
