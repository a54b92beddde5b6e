// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "timeplots.h"

#include "charts/charttheme.h"
#include "charts/plots/serieslegend.h"
#include "charts/plots/timeplot.h"
#include "models/membertexts.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"

#include <QEvent>
#include <QLocale>
#include <QScrollArea>
#include <QScrollBar>

#include <algorithm>

namespace nesoi
{

TimePlots::TimePlots(QWidget *parent)
    : QWidget(parent)
    , m_phi(new TimePlot(this))
    , m_compared(new TimePlot(this))
    , m_writes(new TimePlot(this))
    , m_legend(new SeriesLegend(this))
    , m_legendArea(new QScrollArea(this))
{
    boxColumn(10, {{m_phi, 1}, {m_compared, 1}, {m_writes, 1}, m_legendArea}, this);
    linkPlots(*this);
    m_legendArea->setWidget(m_legend);
    m_legendArea->setWidgetResizable(true);
    m_legendArea->setFrameShape(QFrame::NoFrame);
    m_legendArea->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_legendArea->setFocusPolicy(Qt::NoFocus); // The check boxes accept the focus.
    m_legend->setAutoFillBackground(false);
    m_legendArea->viewport()->setAutoFillBackground(false);
    connect(m_legend, &SeriesLegend::hiddenChanged, this, [this] {
        update();
        fitLegend();
    });
    connect(m_legend, &SeriesLegend::highlightedChanged, this, &TimePlots::update);
    onEvents(*this, {QEvent::Show}, [this] { update(); });
    onEvents(*this, {QEvent::Resize, QEvent::FontChange}, [this] { fitLegend(); });
    keepTranslated(*this, [this] { retranslate(); });
    fitLegend(); // Otherwise, a splitter would reserve too much space.
}

void TimePlots::retranslate()
{
    const auto whole = [](double number) { return QLocale().toString(number, 'f', 0); };
    //: Title of a plot. Phi shows how likely it is that a member has failed.
    m_phi->setStyle({.title = tr("Suspicion of failure (phi)"),
                     .minTop = 10,
                     .maxTop = 20, // A dead member reaches 300. This would flatten the lines of all others.
                     .threshold = ChartTheme::alarmPhi,
                     //: Next to a line in the plot of phi; %1 is 8
                     .thresholdText = tr("%1: almost certainly dead").arg(whole(ChartTheme::alarmPhi)),
                     .decimals = 1});
    //: Title of a plot: how long ago each member compared its data with another member's
    m_compared->setStyle({.title = tr("Seconds since the last comparison"),
                          .minTop = 80,
                          .maxTop = 160, // A member that lags for a long time would flatten the lines of all others.
                          .threshold = ClusterStatus::maxComparedAgoS,
                          //: Next to a line in the plot of comparisons; %1 is 60
                          .thresholdText = tr("over %1: lagging").arg(whole(ClusterStatus::maxComparedAgoS)),
                          .decimals = 1});
    //: Title of a plot, with the unit: writes in the whole cluster
    m_writes->setStyle({.title = tr("Writes per second"), .minTop = 4, .decimals = 1, .timeAxis = true});
    if (isVisible())
        update();
}

void TimePlots::setHistory(const ClusterHistory &history, qint64 nowMs)
{
    m_history = history;
    m_nowMs = nowMs;
    if (isVisible())
        update();
}

QList<int> TimePlots::colorsOf(const QList<TimeSeries> &series)
{
    QSet<int> taken;
    for (const TimeSeries &member : series)
        taken.insert(m_colors.value(member.key, -1));
    QHash<QByteArray, int> kept;
    QList<int> colors;
    int next = 0;
    for (const TimeSeries &member : series) {
        while (taken.contains(next))
            ++next;
        colors << (m_colors.contains(member.key) ? m_colors.value(member.key) : next++);
        kept.insert(member.key, colors.last());
    }
    m_colors = kept;
    return colors;
}

void TimePlots::update()
{
    TimePlot::Content content;
    content.toMs = m_nowMs;
    content.fromMs = m_nowMs - std::chrono::milliseconds(ClusterHistory::span).count();
    content.hidden = m_legend->hidden();
    content.highlighted = m_legend->highlighted();

    content.series = m_history.phi();
    content.colors = colorsOf(content.series);
    QList<SeriesLegend::Entry> entries;
    for (qsizetype i = 0; i < content.series.size(); ++i)
        entries << SeriesLegend::Entry{content.series.at(i).key, MemberTexts::isolated(content.series.at(i).name),
                                       content.colors.at(i)};
    m_legend->setEntries(entries);
    fitLegend();
    m_phi->setContent(content);
    content.series = m_history.compared();
    m_compared->setContent(content);

    content.series = {{"writes", m_writes->accessibleName(), m_history.writes()}};
    content.colors.clear();
    content.highlighted.clear();
    content.hidden.clear();
    m_writes->setContent(content);
    alignPlots(*this);
}

/// Limits the height of the legend, so that most of the space remains for the plots.
void TimePlots::fitLegend()
{
    const int wanted
        = m_legend->heightForWidth(std::max(width() - m_legendArea->verticalScrollBar()->sizeHint().width(), 60));
    const int line = m_legend->fontMetrics().height() + 10;
    const int limit = 7 * line / 2; // Half a line shows the user that the legend can be scrolled.
    m_legendArea->setVerticalScrollBarPolicy(wanted > limit ? Qt::ScrollBarAsNeeded : Qt::ScrollBarAlwaysOff);
    m_legendArea->setFixedHeight(std::min(wanted, limit));
}

} // namespace nesoi
