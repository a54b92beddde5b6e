// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "charts/plots/clusterhistory.h"
#include "charts/plots/nodeplots.h"
#include "charts/plots/plotscale.h"
#include "charts/plots/serieslegend.h"
#include "charts/plots/timeplot.h"
#include "charts/plots/timeplots.h"

#include <QCheckBox>
#include <QMouseEvent>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QtTest>

namespace tst_plots
{

using namespace nesoi;
using namespace Qt::StringLiterals;
using State = MemberStatus::State;

namespace
{

constexpr qint64 start = 1'795'000'000'000;
constexpr qint64 second = 1000;
constexpr qint64 minute = 60 * second;

QByteArray idOf(int index)
{
    return QByteArray::number(0x1000 + index, 16);
}

ClusterStatus clusterOf(int count)
{
    ClusterStatus cluster{u"nesoi"_s, idOf(0), idOf(0)};
    for (int i = 0; i < count; ++i)
        cluster.members << MemberStatus{.id = idOf(i), .address = u"10.2.2.%1:6553"_s.arg(i + 2), .comparedAgoS = 1.5};
    return cluster;
}

/// Returns a history with one sample per second and different values for each member. The default is ten minutes.
ClusterHistory busyHistory(int members, qint64 seconds = 600)
{
    ClusterHistory history;
    ClusterStatus cluster = clusterOf(members);
    for (qint64 i = 0; i <= seconds; ++i) {
        for (int k = 0; k < members; ++k) {
            cluster.members[k].phi = static_cast<double>((i * 7919 + k * 104729) % 100) / 25;
            cluster.members[k].comparedAgoS = static_cast<double>((i * 31 + k * 17) % 50) / 10;
        }
        history.add(cluster, static_cast<double>(i % 40), start + i * second);
    }
    return history;
}

QList<Sample> samples(std::initializer_list<double> values)
{
    QList<Sample> list;
    for (const double value : values)
        list << Sample{start + second * list.size(), value};
    return list;
}

constexpr double unknown = std::numeric_limits<double>::quiet_NaN();

void moveMouse(QWidget &widget, QPointF place)
{
    QMouseEvent move(QEvent::MouseMove, place, widget.mapToGlobal(place), Qt::NoButton, Qt::NoButton, {});
    QCoreApplication::sendEvent(&widget, &move);
}

} // namespace

class PlotsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void historyKeepsTenMinutes();
    void historyIsLimited();
    void historyRemovesOldMembers();
    void historyKeepsTheLoadOfMembers();
    void unknownValuesAreGaps();

    void unknownComparisonsAreGaps();

    void scalesEndAtRoundNumbers_data();
    void scalesEndAtRoundNumbers();
    void scaleConvertsInBothDirections();
    void linesEndAtGaps();
    void constantValuesAreOneLine();

    void crosshairShowsTheValues();
    void plotsShareTheCrosshair();
    void keysMoveTheCrosshair();
    void legendHidesLines();
    void legendHighlightsLines();
    void membersKeepTheirColors();
    void longLegendScrolls();
    void plotsScrollInASmallWindow();
    void plotsAlignTheirNumbers();
    void hiddenPlotsAreNotUpdated();

    void memberLagsAfterAMinute();
    void singleMemberDoesNotLag();
};

void PlotsTest::historyKeepsTenMinutes()
{
    const ClusterHistory history = busyHistory(2, 3000);
    const QList<TimeSeries> phi = history.phi();
    QCOMPARE(phi.size(), 2);
    QCOMPARE(phi.first().name, u"10.2.2.2:6553"_s);
    const qint64 oldest = history.newestMs() - 10 * minute;
    // Includes one sample before the visible time, so that the line begins at the edge.
    QCOMPARE(phi.first().samples.size(), 602);
    QVERIFY(phi.first().samples.at(1).atMs >= oldest);
    QCOMPARE(phi.first().samples.last().atMs, start + 3000 * second);
    QCOMPARE(history.writes().size(), 602);
}

void PlotsTest::historyIsLimited()
{
    ClusterHistory history;
    const ClusterStatus cluster = clusterOf(1);
    for (qint64 i = 0; i < 100'000; ++i)
        history.add(cluster, 1.0, start + i * 10);
    QVERIFY(history.phi().first().samples.size() <= 1230);
    QVERIFY(history.writes().size() <= 1230);
    QCOMPARE(history.writes().last().atMs, start + 99'999 * 10);

    for (qint64 i = 0; i < 100'000; ++i)
        history.addGap(start + 1'000'000 + i);
    QVERIFY(history.writes().size() <= 1231);
}

void PlotsTest::historyRemovesOldMembers()
{
    ClusterHistory history;
    history.add(clusterOf(3), {}, start);
    history.add(clusterOf(2), {}, start + second);
    QCOMPARE(history.phi().size(), 3);
    QVERIFY(!history.phi().last().samples.last().isKnown()); // The line ends when the member disappears.
    history.add(clusterOf(2), {}, start + 11 * minute);
    QCOMPARE(history.phi().size(), 2);
}

void PlotsTest::historyKeepsTheLoadOfMembers()
{
    ClusterHistory history;
    const NodeLoad load{.metrics = NodeMetrics{.memoryBytes = 5e7, .fileBytes = 2e6},
                        .perSecond = NodeCounters{.requests = 20, .errors = 1, .replicated = 3}};
    history.addLoad(idOf(0), load, start); // Unknown.
    QCOMPARE(history.loadOf(idOf(0)), LoadSamples());
    for (qint64 i = 0; i < 2000; i += 2) {
        history.add(clusterOf(1), {}, start + i * second);
        history.addLoad(idOf(0), load, start + i * second);
    }
    const LoadSamples samples = history.loadOf(idOf(0));
    QCOMPARE(samples.memory.size(), 302);
    QCOMPARE(samples.memory.last().value, 50.0);
    QCOMPARE(samples.replicated.size(), 302);

    NodePlots plots;
    plots.setSamples(samples, history.newestMs());
    plots.plot(NodePlots::Requests)->setCrosshair(history.newestMs());
    QCOMPARE(plots.plot(NodePlots::Requests)->crosshairValues().size(), 2);
    QVERIFY(plots.plot(NodePlots::Requests)->crosshairValues().last().endsWith(u"1.0"_s));
}

void PlotsTest::unknownValuesAreGaps()
{
    ClusterHistory history;
    history.add(clusterOf(1), 5.0, start);
    history.addGap(start + second);
    history.addGap(start + 2 * second);
    history.add(clusterOf(1), {}, start + 60 * second);
    const QList<Sample> phi = history.phi().first().samples;
    QCOMPARE(phi.size(), 3);
    QVERIFY(!phi.at(1).isKnown());
    QVERIFY(phi.at(2).isKnown());
    QVERIFY(sampleAt(phi, start + 500).isKnown());
    QVERIFY(!sampleAt(phi, start + 30 * second).isKnown());
    QVERIFY(!sampleAt(phi, start - 1).isKnown());
    QVERIFY(!sampleAt(phi, start + 66 * second).isKnown()); // The last sample is too old to be valid at this time.

    const QList<Sample> rare{{start, 1}, {start + 30 * second, 2}};
    QVERIFY(sampleAt(rare, start + 20 * second, 60 * second).isKnown());
    QVERIFY(!sampleAt(rare, start + 50 * second, 60 * second).isKnown());
}

void PlotsTest::unknownComparisonsAreGaps()
{
    ClusterHistory history;
    ClusterStatus cluster = clusterOf(3);
    cluster.members[1].comparedAgoS.reset();
    history.add(cluster, {}, start);
    QCOMPARE(history.compared().at(0).samples.last().value, 1.5);
    QVERIFY(history.compared().at(1).samples.isEmpty());
    cluster.members[0].state = State::Dead;
    cluster.members[1].comparedAgoS = 70;
    history.add(cluster, {}, start + second);
    QVERIFY(!history.compared().at(0).samples.last().isKnown());
    QCOMPARE(history.compared().at(1).samples.last().value, 70.0);
}

void PlotsTest::scalesEndAtRoundNumbers_data()
{
    QTest::addColumn<double>("highest");
    QTest::addColumn<double>("top");
    QTest::addColumn<double>("step");
    QTest::addColumn<int>("decimals");

    QTest::newRow("ten") << 10.0 << 10.0 << 2.0 << 0;
    QTest::newRow("some") << 37.0 << 40.0 << 10.0 << 0;
    QTest::newRow("many") << 12'345.0 << 15'000.0 << 5000.0 << 0;
    QTest::newRow("less than one") << 0.4 << 0.4 << 0.1 << 1;
    QTest::newRow("tiny") << 0.034 << 0.04 << 0.01 << 2;
}

void PlotsTest::scalesEndAtRoundNumbers()
{
    QFETCH(double, highest);
    const PlotScale scale = PlotScale::of({0, 0, 400, 180}, start, start + 10 * minute, highest);
    QTEST(scale.top, "top");
    QTEST(scale.step, "step");
    QTEST(scale.decimals, "decimals");
}

void PlotsTest::scaleConvertsInBothDirections()
{
    const PlotScale scale = PlotScale::of({40, 10, 400, 180}, start, start + 10 * minute, 10);
    QCOMPARE(scale.x(start), 40.0);
    QCOMPARE(scale.x(start + 10 * minute), 440.0);
    QCOMPARE(scale.y(0), 190.0);
    QCOMPARE(scale.y(10), 10.0);
    QCOMPARE(scale.y(300), 10.0); // Larger values are drawn at the edge.
    QCOMPARE(scale.timeAt(scale.x(start + 123'456)), start + 123'456);
}

void PlotsTest::linesEndAtGaps()
{
    const PlotScale scale = PlotScale::of({0, 0, 600, 100}, start, start + 10 * minute, 10);
    QList<Sample> known = samples({1, 2, 3, unknown, 4, 5});
    QCOMPARE(scale.lines(known).size(), 2);
    known << Sample{start + 60 * second, 6}; // A long time without samples is a gap, too.
    const QList<QPolygonF> lines = scale.lines(known);
    QCOMPARE(lines.size(), 3);
    QCOMPARE(lines.at(0).size(), 3);
    QCOMPARE(lines.at(1).size(), 2);
    QCOMPARE(lines.at(2).size(), 1);
    QVERIFY(scale.lines({}).isEmpty());
    QVERIFY(scale.lines(samples({unknown, unknown})).isEmpty());
}

void PlotsTest::constantValuesAreOneLine()
{
    const PlotScale scale = PlotScale::of({0, 0, 600, 100}, start, start + 10 * minute, 10);
    const QList<QPolygonF> lines = scale.lines(samples({0, 0, 0, 0, 0, 3, 0, 0}));
    QCOMPARE(lines.size(), 1);
    QCOMPARE(lines.first().size(), 5);
    QCOMPARE(lines.first().last().x(), scale.x(start + 7 * second));
}

void PlotsTest::crosshairShowsTheValues()
{
    TimePlots plots;
    plots.resize(800, 600);
    ClusterHistory history;
    ClusterStatus cluster = clusterOf(2);
    cluster.members[0].phi = 0.31;
    cluster.members[1].phi = 4.5;
    history.add(cluster, 7.0, start);
    history.addGap(start + 10 * second);
    plots.setHistory(history, start + minute);
    plots.show();

    TimePlot *phi = plots.phi();
    const PlotScale scale = phi->scale();
    moveMouse(*phi, {scale.x(start + 2 * second), scale.area.center().y()});
    const QStringList values = phi->crosshairValues();
    QCOMPARE(values.size(), 2);
    QVERIFY(values.at(0).contains(u"10.2.2.3:6553"_s)); // The greatest value comes first.
    QVERIFY(values.at(0).endsWith(u"4.5"_s));
    QVERIFY(values.at(1).endsWith(u"0.3"_s));
    QVERIFY(plots.writes()->crosshairValues().first().endsWith(u"7.0"_s));

    moveMouse(*phi, {scale.x(start + 30 * second), scale.area.center().y()});
    QVERIFY(phi->crosshairValues().isEmpty()); // There is a gap at this time.
}

void PlotsTest::plotsShareTheCrosshair()
{
    TimePlots plots;
    plots.resize(800, 600);
    plots.setHistory(busyHistory(3), start + 10 * minute);
    plots.show();
    moveMouse(*plots.compared(), plots.compared()->scale().area.center());
    QVERIFY(plots.compared()->crosshair());
    QCOMPARE(plots.phi()->crosshair(), plots.compared()->crosshair());
    QCOMPARE(plots.writes()->crosshair(), plots.compared()->crosshair());
    QEvent leave(QEvent::Leave);
    QCoreApplication::sendEvent(plots.compared(), &leave);
    QVERIFY(!plots.phi()->crosshair());
}

void PlotsTest::keysMoveTheCrosshair()
{
    TimePlots plots;
    plots.resize(800, 600);
    plots.setHistory(busyHistory(3), start + 10 * minute);
    plots.show();
    QTest::keyClick(plots.phi(), Qt::Key_Left);
    QCOMPARE(plots.phi()->crosshair(), std::optional(start + 10 * minute - 5 * second));
    QVERIFY(plots.phi()->accessibleDescription().contains(u"10.2.2.2:6553"_s));
    QTest::keyClick(plots.phi(), Qt::Key_Right);
    QTest::keyClick(plots.phi(), Qt::Key_Right);
    QCOMPARE(plots.phi()->crosshair(), std::optional(start + 10 * minute));
    QTest::keyClick(plots.phi(), Qt::Key_Home);
    QCOMPARE(plots.writes()->crosshair(), std::optional(start));
    QTest::keyClick(plots.phi(), Qt::Key_Escape);
    QVERIFY(!plots.phi()->crosshair());
}

void PlotsTest::legendHidesLines()
{
    TimePlots plots;
    plots.resize(800, 600);
    plots.setHistory(busyHistory(3), start + 10 * minute);
    plots.show();
    const QList<QCheckBox *> boxes = plots.legend()->findChildren<QCheckBox *>();
    QCOMPARE(boxes.size(), 3);
    auto *showAll = plots.legend()->findChild<QPushButton *>();
    QVERIFY(!showAll->isVisible());
    QTest::keyClick(boxes.at(1), Qt::Key_Space);
    QCOMPARE(plots.phi()->content().hidden, QSet<QByteArray>{idOf(1)});
    QCOMPARE(plots.compared()->content().hidden, QSet<QByteArray>{idOf(1)});
    plots.phi()->setCrosshair(start + 5 * minute);
    QCOMPARE(plots.phi()->crosshairValues().size(), 2);

    // The member stays hidden after an update.
    plots.setHistory(busyHistory(3, 610), start + 10 * minute + 10 * second);
    QCOMPARE(plots.phi()->content().hidden, QSet<QByteArray>{idOf(1)});
    QVERIFY(!boxes.at(1)->isChecked());

    QVERIFY(showAll->isVisible());
    QTest::mouseClick(showAll, Qt::LeftButton);
    QVERIFY(plots.phi()->content().hidden.isEmpty());
    QVERIFY(boxes.at(1)->isChecked());
    QVERIFY(!showAll->isVisible());
}

void PlotsTest::legendHighlightsLines()
{
    TimePlots plots;
    plots.resize(800, 600);
    plots.setHistory(busyHistory(3), start + 10 * minute);
    plots.show();
    const QList<QCheckBox *> boxes = plots.legend()->findChildren<QCheckBox *>();
    QEnterEvent enter({}, {}, {});
    QCoreApplication::sendEvent(boxes.at(2), &enter);
    QCOMPARE(plots.phi()->content().highlighted, idOf(2));
    plots.phi()->setCrosshair(start + 5 * minute);
    QVERIFY(plots.phi()->crosshairValues().first().contains(u"10.2.2.4:6553"_s));
    QEvent leave(QEvent::Leave);
    QCoreApplication::sendEvent(boxes.at(2), &leave);
    QVERIFY(plots.phi()->content().highlighted.isEmpty());
}

void PlotsTest::membersKeepTheirColors()
{
    TimePlots plots;
    plots.resize(800, 600);
    plots.show();
    ClusterHistory history;
    ClusterStatus cluster = clusterOf(3);
    cluster.members.removeAt(1);
    history.add(cluster, {}, start);
    plots.setHistory(history, start);
    QCOMPARE(plots.phi()->content().colors, (QList<int>{0, 1}));
    history.add(clusterOf(3), {}, start + second); // A member joins whose row is between the two others.
    plots.setHistory(history, start + second);
    QCOMPARE(plots.phi()->content().colors, (QList<int>{0, 2, 1}));
}

void PlotsTest::longLegendScrolls()
{
    for (const int members : {1, 7, 100}) {
        TimePlots plots;
        plots.resize(800, 600);
        plots.show();
        plots.setHistory(busyHistory(members, 2), start + 10 * second);
        QCoreApplication::sendPostedEvents();
        QCOMPARE(plots.height(), 600); // The plots do not become higher than the available space.
        auto *area = plots.findChild<QScrollArea *>();
        QVERIFY(area->height() >= plots.legend()->findChild<QCheckBox *>()->height());
        QVERIFY(area->height() < 130);
        QCOMPARE(area->verticalScrollBar()->isVisible(), members == 100);
        QVERIFY(plots.phi()->height() > 90);
    }
}

void PlotsTest::plotsScrollInASmallWindow()
{
    TimePlots plots;
    plots.resize(800, 600);
    plots.show();
    plots.setHistory(busyHistory(1, 10), start + 10 * second);
    QCOMPARE(plots.writes()->scale().toMs, start + 10 * second);
    QCOMPARE(plots.writes()->scale().fromMs, start + 10 * second - 10 * minute);
    plots.setHistory(busyHistory(1, 11), start + 11 * second);
    QCOMPARE(plots.writes()->scale().toMs, start + 11 * second);
}

void PlotsTest::plotsAlignTheirNumbers()
{
    TimePlots plots;
    plots.resize(800, 600);
    ClusterHistory history;
    history.add(clusterOf(1), 1'234'567.0, start);
    plots.setHistory(history, start);
    plots.show();
    QCOMPARE(plots.phi()->scale().area.left(), plots.compared()->scale().area.left());
    QCOMPARE(plots.writes()->scale().area.left(), plots.compared()->scale().area.left());
    QVERIFY(plots.phi()->scale().area.left() > 50);
}

void PlotsTest::hiddenPlotsAreNotUpdated()
{
    TimePlots plots;
    plots.setHistory(busyHistory(3), start + 10 * minute);
    QVERIFY(plots.phi()->content().series.isEmpty());
    plots.show();
    QCOMPARE(plots.phi()->content().series.size(), 3);
}

void PlotsTest::memberLagsAfterAMinute()
{
    ClusterStatus cluster = clusterOf(3);
    cluster.members[1].comparedAgoS = 60;
    QVERIFY(!cluster.mayLag(cluster.members[1]));
    cluster.members[1].comparedAgoS = 60.1;
    QVERIFY(cluster.mayLag(cluster.members[1]));
    cluster.members[1].state = State::Left; // A member that has left does not have to compare.
    QVERIFY(!cluster.mayLag(cluster.members[1]));
}

void PlotsTest::singleMemberDoesNotLag()
{
    ClusterStatus cluster = clusterOf(1);
    cluster.members[0].comparedAgoS.reset();
    QVERIFY(!cluster.mayLag(cluster.members[0]));

    cluster = clusterOf(2);
    cluster.members[0].comparedAgoS = 3600;
    cluster.members[1].state = State::Left;
    QVERIFY(!cluster.mayLag(cluster.members[0]));
    cluster.members[1].state = State::Alive;
    QVERIFY(cluster.mayLag(cluster.members[0]));
}

QTEST_MAIN(PlotsTest)

} // namespace tst_plots

#include "tst_plots.moc"
