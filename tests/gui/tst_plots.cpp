// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "charts/plots/clusterhistory.h"
#include "charts/plots/nodeplots.h"
#include "charts/plots/plotscale.h"
#include "charts/plots/timeplot.h"
#include "client/transport/clusterstatus.h"

#include <QMouseEvent>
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

constexpr auto node = "1000";

NodeLoad loadWith(double requests, double errors = 1)
{
    return {.metrics = NodeMetrics{.memoryBytes = 5e7, .fileBytes = 2e6},
            .perSecond = NodeCounters{.requests = requests, .errors = errors, .replicated = 3}};
}

/// Returns a history with one sample per second. The default is ten minutes.
ClusterHistory busyHistory(qint64 seconds = 600)
{
    ClusterHistory history;
    for (qint64 i = 0; i <= seconds; ++i) {
        history.addLoad(node, loadWith(static_cast<double>(i % 25)), start + i * second);
        history.addWrites(static_cast<double>(i % 40), start + i * second);
    }
    return history;
}

/// The plots of a history, which end ten minutes after its start.
struct ShownPlots : NodePlots {
    explicit ShownPlots(const ClusterHistory &history)
    {
        resize(800, 600);
        setHistory(history, node, start + 10 * minute);
        show();
    }
};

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
    void unknownValuesAreGaps();

    void scalesEndAtRoundNumbers_data();
    void scalesEndAtRoundNumbers();
    void scaleConvertsInBothDirections();
    void linesEndAtGaps();
    void constantValuesAreOneLine();

    void crosshairShowsTheValues();
    void plotsShareTheCrosshair();
    void keysMoveTheCrosshair();
    void plotsFollowTheTime();
    void plotsAlignTheirNumbers();

    void memberLagsAfterAMinute();
    void singleMemberDoesNotLag();
};

void PlotsTest::historyKeepsTenMinutes()
{
    const ClusterHistory history = busyHistory(3000);
    const LoadSamples load = history.loadOf(node);
    QCOMPARE(load.memory.last().value, 50.0);
    for (const QList<Sample> &line : {history.writes(), load.memory, load.replicated}) {
        // Includes one sample before the visible time, so that the line begins at the edge.
        QCOMPARE(line.size(), 602);
        QCOMPARE(line.at(1).atMs, start + 2400 * second);
        QCOMPARE(line.last().atMs, start + 3000 * second);
    }
}

void PlotsTest::historyIsLimited()
{
    ClusterHistory history;
    for (qint64 i = 0; i < 100'000; ++i)
        history.addWrites(1.0, start + i * 10);
    QVERIFY(history.writes().size() <= 1230);
    QCOMPARE(history.writes().last().atMs, start + 99'999 * 10);

    for (qint64 i = 0; i < 100'000; ++i)
        history.addWrites({}, start + 1'000'000 + i);
    QVERIFY(history.writes().size() <= 1231);
}

void PlotsTest::historyRemovesOldMembers()
{
    ClusterHistory history;
    history.addLoad(node, loadWith(1), start);
    history.addWrites({}, start + 9 * minute);
    QCOMPARE(history.loadOf(node).memory.size(), 1);
    history.addWrites({}, start + 11 * minute);
    QCOMPARE(history.loadOf(node), LoadSamples());
}

void PlotsTest::unknownValuesAreGaps()
{
    ClusterHistory history;
    history.addWrites(5.0, start);
    history.addWrites({}, start + second);
    history.addWrites({}, start + 2 * second);
    history.addWrites(6.0, start + 60 * second);
    const QList<Sample> writes = history.writes();
    QCOMPARE(writes.size(), 3);
    QVERIFY(!writes.at(1).isKnown());
    QVERIFY(writes.at(2).isKnown());
    QVERIFY(sampleAt(writes, start + 500).isKnown());
    QVERIFY(!sampleAt(writes, start + 30 * second).isKnown());
    QVERIFY(!sampleAt(writes, start - 1).isKnown());
    QVERIFY(!sampleAt(writes, start + 66 * second).isKnown()); // The last sample is too old to be valid at this time.

    const QList<Sample> rare{{start, 1}, {start + 30 * second, 2}};
    QVERIFY(sampleAt(rare, start + 20 * second, 60 * second).isKnown());
    QVERIFY(!sampleAt(rare, start + 50 * second, 60 * second).isKnown());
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
    ClusterHistory history;
    history.addLoad(node, loadWith(4.5, 0.31), start);
    history.addWrites(7.0, start);
    const ShownPlots plots(history);

    TimePlot &requests = *plots.plot(NodePlots::Requests);
    const PlotScale scale = requests.scale();
    moveMouse(requests, {scale.x(start + 2 * second), scale.area.center().y()});
    const QStringList values = requests.crosshairValues();
    QCOMPARE(values.size(), 2);
    QVERIFY(values.at(0).contains(u"all"_s) && values.at(0).endsWith(u"4.5"_s)); // The greatest value comes first.
    QVERIFY(values.at(1).endsWith(u"0.3"_s));
    QVERIFY(plots.plot(NodePlots::Writes)->crosshairValues().first().endsWith(u"7.0"_s));

    moveMouse(requests, {scale.x(start + 30 * second), scale.area.center().y()});
    QVERIFY(requests.crosshairValues().isEmpty()); // There is a gap at this time.
}

void PlotsTest::plotsShareTheCrosshair()
{
    const ShownPlots plots(busyHistory());
    TimePlot &memory = *plots.plot(NodePlots::Memory);
    moveMouse(memory, memory.scale().area.center());
    QVERIFY(memory.crosshair());
    QCOMPARE(plots.plot(NodePlots::Writes)->crosshair(), memory.crosshair());
    QEvent leave(QEvent::Leave);
    QCoreApplication::sendEvent(&memory, &leave);
    QVERIFY(!plots.plot(NodePlots::Writes)->crosshair());
}

void PlotsTest::keysMoveTheCrosshair()
{
    const ShownPlots plots(busyHistory());
    TimePlot *requests = plots.plot(NodePlots::Requests);
    QTest::keyClick(requests, Qt::Key_Left);
    QCOMPARE(requests->crosshair(), std::optional(start + 10 * minute - 5 * second));
    QVERIFY(requests->accessibleDescription().contains(u"failed (5xx)"_s));
    QTest::keyClick(requests, Qt::Key_Right);
    QTest::keyClick(requests, Qt::Key_Right);
    QCOMPARE(requests->crosshair(), std::optional(start + 10 * minute));
    QTest::keyClick(requests, Qt::Key_Home);
    QCOMPARE(plots.plot(NodePlots::Writes)->crosshair(), std::optional(start));
    QTest::keyClick(requests, Qt::Key_Escape);
    QVERIFY(!requests->crosshair());
}

void PlotsTest::plotsFollowTheTime()
{
    ShownPlots plots(busyHistory());
    plots.setHistory(busyHistory(601), node, start + 601 * second);
    QCOMPARE(plots.plot(NodePlots::Writes)->scale().fromMs, start + second);
    QCOMPARE(plots.plot(NodePlots::Writes)->scale().toMs, start + 601 * second);
}

void PlotsTest::plotsAlignTheirNumbers()
{
    ClusterHistory history;
    history.addWrites(1'234'567.0, start);
    const ShownPlots plots(history);
    QCOMPARE(plots.plot(NodePlots::Memory)->scale().area.left(), plots.plot(NodePlots::Writes)->scale().area.left());
    QVERIFY(plots.plot(NodePlots::Memory)->scale().area.left() > 50);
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
