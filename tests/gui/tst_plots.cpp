// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "charts/plots/plotscale.h"
#include "charts/plots/timeplot.h"
#include "client/transport/clusterstatus.h"
#include "pagewindow.h"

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

/// A plot of ten minutes.
struct ShownPlot : TimePlot {
    explicit ShownPlot(const QList<Sample> &samples)
    {
        resize(800, 200);
        setStyle({.title = u"errors"_s, .decimals = 1});
        setContent({.series = {u"errors"_s, samples}, .fromMs = start, .toMs = start + 10 * minute});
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
    void unknownValuesAreGaps();

    void scalesEndAtRoundNumbers_data();
    void scalesEndAtRoundNumbers();
    void scaleConvertsInBothDirections();
    void linesEndAtGaps();
    void constantValuesAreOneLine();

    void crosshairShowsTheValues();
    void keysMoveTheCrosshair();
    void largeNumbersGetRoom();

    void memberLagsAfterAMinute();
    void singleMemberDoesNotLag();
};

void PlotsTest::unknownValuesAreGaps()
{
    const QList<Sample> writes{{start, 5}, {start + second}, {start + 60 * second, 6}};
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
    ShownPlot plot(samples({4.5}));
    const PlotScale scale = plot.scale();
    moveMouse(plot, {scale.x(start + 2 * second), scale.area.center().y()});
    QVERIFY(plot.accessibleDescription().contains(u"errors"_s) && plot.accessibleDescription().endsWith(u"4.5"_s));
    moveMouse(plot, {scale.x(start + 30 * second), scale.area.center().y()});
    QVERIFY(plot.crosshair() && plot.accessibleDescription().isEmpty()); // There is a gap at this time.
    QEvent leave(QEvent::Leave);
    QCoreApplication::sendEvent(&plot, &leave);
    QVERIFY(!plot.crosshair());
}

void PlotsTest::keysMoveTheCrosshair()
{
    ShownPlot plot(samples({4.5}));
    QTest::keyClick(&plot, Qt::Key_Left);
    QCOMPARE(plot.crosshair(), std::optional(start + 10 * minute - 5 * second));
    QTest::keyClick(&plot, Qt::Key_Right);
    QTest::keyClick(&plot, Qt::Key_Right);
    QCOMPARE(plot.crosshair(), std::optional(start + 10 * minute));
    QTest::keyClick(&plot, Qt::Key_Home);
    QCOMPARE(plot.crosshair(), std::optional(start));
    takePicture(plot, u"plot-crosshair"_s);
    QTest::keyClick(&plot, Qt::Key_Escape);
    QVERIFY(!plot.crosshair());
}

void PlotsTest::largeNumbersGetRoom()
{
    QVERIFY(ShownPlot(samples({1})).scale().area.left() < 50);
    QVERIFY(ShownPlot(samples({1'234'567})).scale().area.left() > 50);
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
