// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "charts/charttheme.h"
#include "charts/map/clustermap.h"
#include "charts/map/islandshape.h"
#include "charts/map/maplayout.h"
#include "models/membertexts.h"
#include "shell/look/contrast.h"

#include <QApplication>
#include <QFrame>
#include <QSignalSpy>
#include <QToolButton>
#include <QtTest>

#include <memory>

namespace tst_clustermap
{

using namespace nesoi;
using namespace Qt::StringLiterals;
using State = MemberStatus::State;

namespace
{

constexpr QSize defaultSize(900, 600);

QByteArray idOf(int index)
{
    return QByteArray::number(0x5f0c3a9e11d24b07 + index * 0x1234567891LL, 16);
}

/// Creates members with ascending ids. The console is connected to the first one. The second one, if there is one, is
/// the leader.
ClusterStatus clusterOf(int count)
{
    ClusterStatus cluster{u"nesoi"_s, idOf(0), idOf(std::min(1, count - 1))};
    for (int i = 0; i < count; ++i) {
        MemberStatus member{idOf(i), u"10.2.2.%1:6553"_s.arg(i + 2)};
        member.phi = 0.2;
        member.comparedAgoS = 1.5;
        member.version = u"0.1.0"_s;
        cluster.members << member;
    }
    return cluster;
}

/// Creates a cluster with a member that lags, a suspect one, a dead one, and one that has left.
ClusterStatus unhealthyCluster(int count)
{
    ClusterStatus cluster = clusterOf(count);
    cluster.members[2].comparedAgoS = 75;
    cluster.members[3].state = State::Suspect;
    cluster.members[3].phi = 5.4;
    cluster.members[4].state = State::Left;
    cluster.members[5].state = State::Dead;
    cluster.members[5].phi = 300;
    return cluster;
}

MapFrame frameOf(QSizeF size, double zoom = 1)
{
    MapFrame frame;
    frame.area = QRectF(QPointF(), size);
    frame.zoom = zoom;
    frame.theme = ChartTheme(Theme::light());
    return frame;
}

QList<QRectF> labelsOf(const MapPicture &picture)
{
    QList<QRectF> labels;
    for (const IslandPicture &island : picture.islands) {
        if (island.label)
            labels << *island.label;
    }
    for (const LinkPicture &link : picture.links) {
        if (link.label)
            labels << *link.label;
    }
    return labels;
}

const IslandPicture &islandOf(const MapPicture &picture, const QByteArray &id)
{
    return *std::find_if(picture.islands.begin(), picture.islands.end(),
                         [&](const IslandPicture &island) { return island.id == id; });
}

const LinkPicture &linkTo(const MapPicture &picture, const QByteArray &id)
{
    return *std::find_if(picture.links.begin(), picture.links.end(),
                         [&](const LinkPicture &link) { return link.to == id; });
}

/// A translator that reverses all texts. So tests see whether a text was translated again.
class Backwards : public QTranslator
{
public:
    [[nodiscard]] QString translate(const char *, const char *text, const char *, int) const override
    {
        QString backwards = QString::fromUtf8(text);
        if (!backwards.contains(u'%'))
            std::reverse(backwards.begin(), backwards.end());
        return backwards;
    }
    [[nodiscard]] bool isEmpty() const override { return false; }
};

/// Returns a visible map.
std::unique_ptr<ClusterMap> shownMap(const ClusterStatus &cluster)
{
    auto map = std::make_unique<ClusterMap>();
    map->resize(defaultSize);
    map->setCluster(cluster);
    map->show();
    map->activateWindow();
    (void)QTest::qWaitForWindowActive(map.get(), testPatienceMs);
    return map;
}

/// Sends the event directly, because QTest::mouseMove() moves the cursor of the screen, which is slow.
void moveMouse(ClusterMap &map, QPointF place, Qt::MouseButtons buttons = {})
{
    QMouseEvent move(QEvent::MouseMove, place, map.mapToGlobal(place), Qt::NoButton, buttons, {});
    QCoreApplication::sendEvent(&map, &move);
}

QPointF middleOf(const ClusterMap &map, int index)
{
    return map.picture().islands.at(index).place;
}

} // namespace

class ClusterMapTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void contrastGrowsWithPhi_data();
    void contrastGrowsWithPhi();
    void textsHaveEnoughContrast_data();
    void textsHaveEnoughContrast();

    void islandsKeepTheirShape();
    void islandsAndLabelsDoNotOverlap_data();
    void islandsAndLabelsDoNotOverlap();
    void everyMemberHasALabel_data();
    void everyMemberHasALabel();
    void entryNodeIsInTheMiddle();
    void shortensAddressesToTheDifference_data();
    void shortensAddressesToTheDifference();

    void statesDifferInTextAndOutline();
    void linksShowLaggingMembers();
    void inLargeClustersLabelsShowLaggingMembers();
    void unknownLagIsShown();
    void memberLagsAfterAMinute();
    void singleMemberDoesNotLag();
    void singleMemberDoesNotLagOnTheMap();
    void staleMapIsGrey();

    void clickSelectsAMember();
    void removedMemberIsNotSelected();
    void toolTipShowsAddressAndState();

    void wheelZoomsAtTheMousePointer();
    void zoomsByButtons();
    void draggingMovesAZoomedMap();
    void scrollsToTheSelectedMember();

    void updatesTextsForAnotherLanguage();
    void mirrorsTheMapForRightToLeftLanguages();
};

void ClusterMapTest::contrastGrowsWithPhi_data()
{
    QTest::addColumn<bool>("isDark");
    QTest::newRow("light") << false;
    QTest::newRow("dark") << true;
}

void ClusterMapTest::contrastGrowsWithPhi()
{
    QFETCH(bool, isDark);
    const ChartTheme theme(isDark ? Theme::dark() : Theme::light());
    for (double phi = 0; phi < ChartTheme::alarmPhi; phi += 1)
        QVERIFY(contrast(theme.phi(phi + 1), theme.sea) > contrast(theme.phi(phi), theme.sea));
    QCOMPARE(theme.phi(300), theme.phi(ChartTheme::alarmPhi));
}

void ClusterMapTest::textsHaveEnoughContrast_data()
{
    contrastGrowsWithPhi_data();
}

void ClusterMapTest::textsHaveEnoughContrast()
{
    QFETCH(bool, isDark);
    const ChartTheme theme(isDark ? Theme::dark() : Theme::light());
    for (const QColor &ground : {theme.sea, theme.surface, theme.window}) {
        for (const QColor &text : {theme.text, theme.mutedText, theme.warning, theme.bad, theme.accent})
            QVERIFY2(contrast(text, ground) >= 4.5, qPrintable(text.name() + u" on "_s + ground.name()));
    }
    QVERIFY(contrast(theme.accent, theme.onAccent) >= 4.5);
}

void ClusterMapTest::islandsKeepTheirShape()
{
    const QPainterPath shape = islandShape(idOf(0), 100);
    QCOMPARE(islandShape(idOf(0), 100), shape);
    QVERIFY(islandShape(idOf(1), 100) != shape);
    for (int i = 0; i < 200; ++i) {
        const QPainterPath path = islandShape(idOf(i), 100);
        for (int k = 0; k < path.elementCount(); ++k) {
            const double distance = std::hypot(path.elementAt(k).x, path.elementAt(k).y);
            QVERIFY(distance >= 80 && distance <= 120);
        }
    }
}

void ClusterMapTest::islandsAndLabelsDoNotOverlap_data()
{
    QTest::addColumn<int>("count");
    QTest::addColumn<QSize>("size");
    QTest::addColumn<double>("zoom");

    for (const int count : {1, 2, 3, 7, 12, 13, 30, 100}) {
        for (const QSize size :
             {QSize(900, 600), QSize(420, 340), QSize(1600, 500), QSize(300, 700), QSize(320, 260)}) {
            for (const double zoom : {1.0, 3.0}) {
                QTest::addRow("%d in %dx%d, %.0fx", count, size.width(), size.height(), zoom) << count << size << zoom;
            }
        }
    }
}

void ClusterMapTest::islandsAndLabelsDoNotOverlap()
{
    QFETCH(int, count);
    QFETCH(QSize, size);
    QFETCH(double, zoom);

    const MapFrame frame = frameOf(size, zoom);
    const MapPicture picture = composeMap(count > 6 ? unhealthyCluster(count) : clusterOf(count), frame);
    QCOMPARE(picture.islands.size(), count);
    for (qsizetype i = 0; i < count; ++i) {
        const IslandPicture &island = picture.islands.at(i);
        if (zoom == 1)
            QVERIFY(frame.area.contains(island.place));
        for (qsizetype k = 0; k < i; ++k) {
            const QPointF away = island.place - picture.islands.at(k).place;
            QVERIFY(std::hypot(away.x(), away.y()) > 2 * island.radius);
        }
    }
    const QList<QRectF> labels = labelsOf(picture);
    for (qsizetype i = 0; i < labels.size(); ++i) {
        QVERIFY(frame.area.contains(labels.at(i)));
        for (qsizetype k = 0; k < i; ++k)
            QVERIFY(!labels.at(i).intersects(labels.at(k)));
    }
}

void ClusterMapTest::everyMemberHasALabel_data()
{
    QTest::addColumn<int>("count");
    for (const int count : {1, 2, 3, 7, 12, 13, 30, 100})
        QTest::addRow("%d", count) << count;
}

void ClusterMapTest::everyMemberHasALabel()
{
    QFETCH(int, count);
    const MapPicture picture = composeMap(clusterOf(count), frameOf(defaultSize));
    for (const IslandPicture &island : picture.islands)
        QVERIFY2(island.label, qPrintable(island.name));
}

void ClusterMapTest::entryNodeIsInTheMiddle()
{
    ClusterStatus cluster = clusterOf(30);
    const MapPicture before = composeMap(cluster, frameOf(defaultSize));
    const QPointF away = islandOf(before, cluster.self).place - QRectF(QPointF(), defaultSize).center();
    QVERIFY(std::hypot(away.x(), away.y()) < 120);

    // If the console connects to another node, most islands keep their places.
    cluster.self = idOf(7);
    const MapPicture after = composeMap(cluster, frameOf(defaultSize));
    int moved = 0;
    for (qsizetype i = 0; i < before.islands.size(); ++i)
        moved += before.islands.at(i).place != after.islands.at(i).place;
    QVERIFY(moved <= 3);
}

void ClusterMapTest::shortensAddressesToTheDifference_data()
{
    QTest::addColumn<QStringList>("addresses");
    QTest::addColumn<QStringList>("names");

    QTest::newRow("one") << QStringList{u"10.2.2.2:6553"_s} << QStringList{u"10.2.2.2:6553"_s};
    QTest::newRow("hosts") << QStringList{u"10.2.2.2:6553"_s, u"10.2.2.31:6553"_s} << QStringList{u"…2"_s, u"…31"_s};
    QTest::newRow("networks") << QStringList{u"10.2.2.2:6553"_s, u"10.2.31.2:6553"_s}
                              << QStringList{u"…2.2"_s, u"…31.2"_s};
    QTest::newRow("ports") << QStringList{u"127.0.0.1:6553"_s, u"127.0.0.1:6554"_s}
                           << QStringList{u"…6553"_s, u"…6554"_s};
    QTest::newRow("nothing in common") << QStringList{u"10.2.2.2:1"_s, u"[::1]:2"_s}
                                       << QStringList{u"10.2.2.2:1"_s, u"[::1]:2"_s};
    QTest::newRow("the same") << QStringList{u"10.2.2.2:1"_s, u"10.2.2.2:1"_s} << QStringList{u"…2"_s, u"…2"_s};
}

void ClusterMapTest::shortensAddressesToTheDifference()
{
    QFETCH(QStringList, addresses);
    QFETCH(QStringList, names);
    QCOMPARE(shortAddresses(addresses), names);
}

void ClusterMapTest::statesDifferInTextAndOutline()
{
    const ClusterStatus cluster = unhealthyCluster(7);
    const MapPicture picture = composeMap(cluster, frameOf(defaultSize));
    const auto words = [&](int index) { return islandOf(picture, idOf(index)).status; };
    const auto coast = [&](int index) { return islandOf(picture, idOf(index)).coastLine; };
    QCOMPARE(words(0), u"connected here"_s);
    QCOMPARE(words(1), u"leader"_s);
    QCOMPARE(words(3), u"suspect"_s);
    QCOMPARE(words(4), u"left"_s);
    QCOMPARE(words(5), u"dead"_s);
    QCOMPARE(words(6), QString());
    QCOMPARE(coast(1), IslandPicture::Coast::Solid);
    QCOMPARE(coast(3), IslandPicture::Coast::Dashed);
    QCOMPARE(coast(4), IslandPicture::Coast::Dotted);
    QCOMPARE(coast(5), IslandPicture::Coast::Dashed);
    QVERIFY(islandOf(picture, idOf(1)).leader);
    QVERIFY(islandOf(picture, idOf(0)).entry);
}

void ClusterMapTest::linksShowLaggingMembers()
{
    ClusterStatus cluster = unhealthyCluster(7);
    const MapPicture picture = composeMap(cluster, frameOf(defaultSize));
    QCOMPARE(picture.links.size(), 7); // The entry node has one, too, so that no side seems to be broken.
    for (const LinkPicture &link : picture.links)
        QCOMPARE(link.start, picture.links.first().start);
    QCOMPARE(linkTo(picture, idOf(1)).line, LinkPicture::Line::Solid);
    QCOMPARE(linkTo(picture, idOf(2)).line, LinkPicture::Line::Dashed);
    QCOMPARE(linkTo(picture, idOf(2)).text, u"lags by 75 s"_s);
    QVERIFY(linkTo(picture, idOf(2)).label);
    QCOMPARE(linkTo(picture, idOf(5)).line, LinkPicture::Line::Dotted);

    cluster.members[2].comparedAgoS = 12'000;
    const MapPicture later = composeMap(cluster, frameOf(defaultSize));
    QVERIFY(linkTo(later, idOf(2)).width > linkTo(picture, idOf(2)).width);

    cluster.members[0].comparedAgoS = 90;
    QCOMPARE(linkTo(composeMap(cluster, frameOf(defaultSize)), idOf(0)).text, u"lags by 90 s"_s);
}

void ClusterMapTest::inLargeClustersLabelsShowLaggingMembers()
{
    const MapPicture picture = composeMap(unhealthyCluster(30), frameOf(defaultSize));
    QCOMPARE(islandOf(picture, idOf(2)).status, u"lags by 75 s"_s);
    QVERIFY(islandOf(picture, idOf(2)).label);
    QVERIFY(!linkTo(picture, idOf(2)).label);
}

void ClusterMapTest::unknownLagIsShown()
{
    ClusterStatus cluster = clusterOf(3);
    cluster.members[2].comparedAgoS.reset();
    const MapPicture picture = composeMap(cluster, frameOf(defaultSize));
    QCOMPARE(linkTo(picture, idOf(1)).line, LinkPicture::Line::Solid);
    QCOMPARE(linkTo(picture, idOf(2)).line, LinkPicture::Line::Dashed);
    QCOMPARE(linkTo(picture, idOf(2)).text, u"lag unknown"_s);
    QCOMPARE(MemberTexts::freshness(cluster.members[1], cluster.comparisonOf(cluster.members[1])), u"up to date"_s);
    QVERIFY(MemberTexts::sentence(cluster.members[2], cluster).endsWith(u"lag unknown"_s));
}

void ClusterMapTest::memberLagsAfterAMinute()
{
    ClusterStatus cluster = clusterOf(3);
    cluster.members[1].comparedAgoS = 60;
    QVERIFY(!cluster.mayLag(cluster.members[1]));
    cluster.members[1].comparedAgoS = 60.1;
    QVERIFY(cluster.mayLag(cluster.members[1]));
    cluster.members[1].state = State::Left; // A member that has left does not have to compare.
    QVERIFY(!cluster.mayLag(cluster.members[1]));
}

void ClusterMapTest::singleMemberDoesNotLag()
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

void ClusterMapTest::singleMemberDoesNotLagOnTheMap()
{
    ClusterStatus cluster = clusterOf(2);
    cluster.members[0].comparedAgoS.reset();
    QCOMPARE(cluster.comparisonOf(cluster.members[0]), Comparison::Unknown);
    cluster.members[1].state = State::Left;
    QCOMPARE(cluster.comparisonOf(cluster.members[0]), Comparison::NotNeeded);
    QCOMPARE(MemberTexts::freshness(cluster.members[0], cluster.comparisonOf(cluster.members[0])), u"up to date"_s);
    QCOMPARE(MemberTexts::freshness(cluster.members[1], cluster.comparisonOf(cluster.members[1])), QString());
    QCOMPARE(islandOf(composeMap(cluster, frameOf(defaultSize)), idOf(0)).status, u"connected here"_s);
}

void ClusterMapTest::staleMapIsGrey()
{
    MapFrame frame = frameOf(defaultSize);
    frame.stale = true;
    const MapPicture picture = composeMap(unhealthyCluster(7), frame);
    for (const IslandPicture &island : picture.islands) {
        QVERIFY(island.land.hslSaturationF() < 0.35F);
        QCOMPARE(island.statusColor, frame.theme.mutedText);
    }
    QCOMPARE(islandOf(picture, idOf(5)).status, u"dead"_s); // The texts stay.

    const std::unique_ptr<ClusterMap> map = shownMap(unhealthyCluster(7));
    const QImage live = map->grab().toImage();
    map->setAge(std::chrono::minutes(3));
    const QImage stale = map->grab().toImage();
    QVERIFY(live != stale);
    map->setAge({});
    QCOMPARE(map->grab().toImage(), live);
}

void ClusterMapTest::clickSelectsAMember()
{
    const std::unique_ptr<ClusterMap> map = shownMap(clusterOf(7));
    QSignalSpy changed(map.get(), &ClusterMap::currentChanged);
    QTest::mouseClick(map.get(), Qt::LeftButton, {}, middleOf(*map, 4).toPoint());
    QCOMPARE(map->current(), idOf(4));
    QCOMPARE(changed.last().first().toByteArray(), idOf(4));

    // The label belongs to the island.
    const QPointF label = map->picture().islands.at(2).label->center();
    QTest::mouseClick(map.get(), Qt::LeftButton, {}, label.toPoint());
    QCOMPARE(map->current(), idOf(2));
}

void ClusterMapTest::removedMemberIsNotSelected()
{
    const std::unique_ptr<ClusterMap> map = shownMap(clusterOf(3));
    map->setCurrent(idOf(2));
    QSignalSpy changed(map.get(), &ClusterMap::currentChanged);
    map->setCluster(clusterOf(2));
    QCOMPARE(map->current(), QByteArray());
    QCOMPARE(changed.size(), 1);
    map->setCurrent("unknown");
    QCOMPARE(map->current(), QByteArray());
    map->clear();
    QCOMPARE(map->picture(), MapPicture());
}

void ClusterMapTest::toolTipShowsAddressAndState()
{
    const ClusterStatus cluster = unhealthyCluster(7);
    const std::unique_ptr<ClusterMap> map = shownMap(cluster);
    moveMouse(*map, middleOf(*map, 3));
    for (const QString &text : {cluster.members[3].address, u"suspect"_s})
        QVERIFY2(map->toolTip().contains(text), qPrintable(text));
    QEvent leave(QEvent::Leave);
    map->setCurrent({});
    QCoreApplication::sendEvent(map.get(), &leave);
    QVERIFY(map->toolTip().isEmpty());
}

void ClusterMapTest::wheelZoomsAtTheMousePointer()
{
    const std::unique_ptr<ClusterMap> map = shownMap(clusterOf(30));
    const QPointF place = middleOf(*map, 12);
    QWheelEvent wheel(place, map->mapToGlobal(place), {}, QPoint(0, 240), {}, {}, Qt::NoScrollPhase, false);
    QCoreApplication::sendEvent(map.get(), &wheel);
    QVERIFY(map->zoom() > 1.3);
    QVERIFY((middleOf(*map, 12) - place).manhattanLength() < 0.5);
}

void ClusterMapTest::zoomsByButtons()
{
    const std::unique_ptr<ClusterMap> map = shownMap(clusterOf(30));
    const QList<QToolButton *> buttons = map->findChildren<QToolButton *>();
    QCOMPARE(buttons.size(), 3);
    QTest::mouseClick(buttons.at(0), Qt::LeftButton);
    QVERIFY(map->zoom() > 1);
    for (int i = 0; i < 20; ++i)
        QTest::mouseClick(buttons.at(0), Qt::LeftButton);
    QCOMPARE(map->zoom(), ClusterMap::maxZoom);
    QTest::mouseClick(buttons.at(2), Qt::LeftButton);
    QCOMPARE(map->zoom(), 1.0);
    for (QToolButton *button : buttons)
        QVERIFY(!button->accessibleName().isEmpty());
}

void ClusterMapTest::draggingMovesAZoomedMap()
{
    const std::unique_ptr<ClusterMap> map = shownMap(clusterOf(2));
    map->setZoom(2);
    const QPointF before = middleOf(*map, 0);
    const QPoint sea(450, 60);
    QTest::mousePress(map.get(), Qt::LeftButton, {}, sea);
    moveMouse(*map, sea + QPoint(40, 30), Qt::LeftButton);
    QTest::mouseRelease(map.get(), Qt::LeftButton, {}, sea + QPoint(40, 30));
    QCOMPARE(middleOf(*map, 0), before + QPointF(40, 30));
}

void ClusterMapTest::scrollsToTheSelectedMember()
{
    const std::unique_ptr<ClusterMap> map = shownMap(clusterOf(100));
    map->setZoom(4);
    for (const int index : {0, 50, 99, 12}) {
        map->setCurrent(idOf(index));
        QVERIFY(QRectF(map->rect()).contains(middleOf(*map, index)));
    }
}

void ClusterMapTest::updatesTextsForAnotherLanguage()
{
    const std::unique_ptr<ClusterMap> map = shownMap(clusterOf(3));
    QCOMPARE(islandOf(map->picture(), idOf(1)).status, u"leader"_s);
    Backwards translator;
    QVERIFY(QCoreApplication::installTranslator(&translator));
    QCoreApplication::sendPostedEvents();
    QCOMPARE(islandOf(map->picture(), idOf(1)).status, u"redael"_s);
    QCOMPARE(map->accessibleName(), u"retsulc eht fo paM"_s);
    QCoreApplication::removeTranslator(&translator);
    QCoreApplication::sendPostedEvents();
    QCOMPARE(islandOf(map->picture(), idOf(1)).status, u"leader"_s);
}

void ClusterMapTest::mirrorsTheMapForRightToLeftLanguages()
{
    MapFrame frame = frameOf(defaultSize);
    const MapPicture leftToRight = composeMap(clusterOf(30), frame);
    frame.direction = Qt::RightToLeft;
    const MapPicture rightToLeft = composeMap(clusterOf(30), frame);
    for (qsizetype i = 0; i < 30; ++i) {
        QCOMPARE(rightToLeft.islands.at(i).place.x(), defaultSize.width() - leftToRight.islands.at(i).place.x());
        QVERIFY(rightToLeft.islands.at(i).label);
    }
}

QTEST_MAIN(ClusterMapTest)

} // namespace tst_clustermap

#include "tst_clustermap.moc"
