// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Tests the whole console with 100,000 resources. The limits are for the processor time of the console's thread, so
// that tests do not fail on a busy machine. They also allow for builds without optimisation. bench/console.cpp measures
// the actual times.

#include "consolefixture.h"
#include "loopwatch.h"
#include "manyresources.h"
#include "pages/places.h"
#include "pages/search/searchpage.h"
#include "paintwatch.h"

#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QScrollBar>
#include <QThread>
#include <QTreeView>
#include <QtTest>

#include <algorithm>

namespace tst_manyresources
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr int applications = 60'000;
constexpr int services = 1'000;
constexpr int hostsEach = 40;
constexpr int all = applications + services * hostsEach;

TestResource written(int number)
{
    if (number < applications) {
        const QByteArray name = "app-" + QByteArray::number(number);
        return {"/app/" + name, applicationBody(name, R"({"replicas": 3, "zone": ["a", "b"]})")};
    }
    const int host = number - applications;
    const QByteArray name = "host-" + QByteArray::number(host % hostsEach);
    return {"/srv/service-" + QByteArray::number(host / hostsEach) + '/' + name, hostBody(name, R"(, "ttl": 3600)")};
}

} // namespace

class ManyResourcesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void listingDoesNotBlockTheWindow();
    void filtersQuickly();
    void filtersQuicklyIfSortedByTime();
    void scrollsQuickly();
    void showsChangesElsewhereQuickly();
    void paletteSearchesAllResources();
    void searchingContentsDoesNotBlockTheWindow();

private:
    [[nodiscard]] QTreeView &view()
    {
        return *m_fixture.console().window().findChild<QTreeView *>(u"applicationList"_s);
    }
    [[nodiscard]] QLineEdit &field()
    {
        return *m_fixture.console().window().findChild<QLineEdit *>(u"applicationFilter"_s);
    }
    /// Returns the time for the slowest letter.
    double typingMs(QWidget &where, const QString &text);

    ConsoleFixture m_fixture;
    PaintWatch m_paint{m_fixture.console().window()};
    /// Factor for all limits: the number of seconds that listing all resources took, but at least 1.
    double m_slowness = 1;
};

double ManyResourcesTest::typingMs(QWidget &where, const QString &text)
{
    double worst = 0;
    for (const QChar letter : text) {
        const auto times = m_paint.measure([&] { QTest::keyClick(&where, letter.toLatin1()); });
        worst = std::max(worst, times ? times->threadMs : qInf());
    }
    return worst;
}

void ManyResourcesTest::initTestCase()
{
    if (isSanitized)
        QSKIP("Sanitizers take their time.");
    QVERIFY(m_fixture.startNodes(1));
    QVERIFY(putMany(m_fixture.node(0).port(), all, written));
}

void ManyResourcesTest::listingDoesNotBlockTheWindow()
{
    m_fixture.console().window().open({pageId::applications});
    const LoopWatch loop;
    const double before = threadMs();
    QVERIFY(m_fixture.connect());
    QVERIFY(m_paint.measure([] {}, [this] { return view().model()->rowCount() == applications; }));
    const double took = threadMs() - before;
    qInfo("%.0f ms of processor time; the event loop was held up for %.1f ms at most", took, loop.longestMs());
    const CatalogCounts &counts = m_fixture.console().catalog().counts();
    QCOMPARE(counts,
             (CatalogCounts{.applications = applications, .services = services, .hosts = services * hostsEach}));
    QCOMPARE(m_fixture.console().catalog().progress().resources, all);
    for (const ServiceRow &service : m_fixture.console().catalog().services().rows())
        QVERIFY(service.isRead && service.hosts == hostsEach);
    m_fixture.picture(u"many-resources"_s);
    QVERIFY2(took < 4'000, qPrintable(QString::number(took)));
    m_slowness = std::max(1.0, took / 1000);
    QVERIFY2(loop.longestMs() < 60 * m_slowness, qPrintable(QString::number(loop.longestMs())));
}

void ManyResourcesTest::filtersQuickly()
{
    field().setFocus();
    const double worst = typingMs(field(), u"app 77 9"_s);
    qInfo("The slowest letter: %.1f ms", worst);
    QCOMPARE(view().model()->index(0, 0).data().toString(), u"app-10779"_s);
    const auto emptied = m_paint.measure([this] { field().clear(); });
    QCOMPARE(view().model()->rowCount(), applications);
    QVERIFY2(worst < 100 * m_slowness, qPrintable(QString::number(worst)));
    QVERIFY(emptied && emptied->threadMs < 100 * m_slowness);
}

void ManyResourcesTest::filtersQuicklyIfSortedByTime()
{
    view().sortByColumn(1, Qt::DescendingOrder);
    const double worst = typingMs(field(), u"app-59"_s);
    const auto emptied = m_paint.measure([this] { field().clear(); });
    view().sortByColumn(0, Qt::AscendingOrder);
    qInfo("The slowest letter: %.1f ms; emptied: %.1f ms", worst, emptied ? emptied->threadMs : qInf());
    QVERIFY2(worst < 100 * m_slowness, qPrintable(QString::number(worst)));
    QVERIFY(emptied && emptied->threadMs < 200 * m_slowness);
}

void ManyResourcesTest::scrollsQuickly()
{
    QScrollBar &bar = *view().verticalScrollBar();
    view().scrollToTop();
    double sum = 0;
    constexpr int pages = 50;
    for (int i = 0; i < pages; ++i) {
        const auto times = m_paint.measure([&] { bar.triggerAction(QScrollBar::SliderPageStepAdd); });
        QVERIFY(times);
        sum += times->threadMs;
    }
    qInfo("A page: %.1f ms", sum / pages);
    QVERIFY(view().indexAt({10, 10}).row() >= pages * 10);
    QVERIFY2(sum / pages < 16 * m_slowness, qPrintable(QString::number(sum / pages)));
    view().scrollToTop();
}

void ManyResourcesTest::showsChangesElsewhereQuickly()
{
    view().scrollToTop();
    double sum = 0;
    constexpr int changes = 20;
    for (int i = 0; i < changes; ++i) {
        const QByteArray name = "a-" + QByteArray::number(200 - i); // Becomes the first row of the list.
        const std::unique_ptr<QThread> writer(
            QThread::create([&] { (void)m_fixture.put("/app/" + name, applicationBody(name)); }));
        const auto times
            = m_paint.measure([&] { writer->start(); },
                              [&] {
                                  return view().indexAt({10, 10}).data().toString() == QString::fromLatin1(name);
                              });
        QVERIFY(writer->wait());
        QVERIFY(times);
        sum += times->threadMs;
    }
    qInfo("A change: %.1f ms", sum / changes);
    QVERIFY2(sum / changes < 100 * m_slowness, qPrintable(QString::number(sum / changes)));
}

void ManyResourcesTest::paletteSearchesAllResources()
{
    MainWindow &window = m_fixture.console().window();
    const auto opened = m_paint.measure([&] { QTest::keyClick(&window, Qt::Key_K, Qt::ControlModifier); });
    auto *query = window.findChild<QLineEdit *>(u"query"_s);
    QVERIFY(opened && query->isVisible());
    const double worst = typingMs(*query, u"service-77"_s);
    qInfo("It opens in %.1f ms; the slowest letter: %.1f ms", opened->threadMs, worst);
    QTest::keyClick(query, Qt::Key_Escape);
    QVERIFY2(opened->threadMs < 300 * m_slowness, qPrintable(QString::number(opened->threadMs)));
    QVERIFY2(worst < 200 * m_slowness, qPrintable(QString::number(worst)));
}

void ManyResourcesTest::searchingContentsDoesNotBlockTheWindow()
{
    MainWindow &window = m_fixture.console().window();
    const LoopWatch loop;
    window.open({pageId::search, u"replicas"_s});
    auto &list = *window.findChild<QListWidget *>(u"matches"_s);
    const auto &button = *window.findChild<SearchPage *>()->findChild<QPushButton *>(u"replace"_s);
    QVERIFY(m_fixture.waitUntil([&] { return button.isEnabled(); }));
    QVERIFY(list.count() >= SearchJob::maxMatches);
    list.scrollToBottom();
    qInfo("The event loop was held up for %.1f ms at most", loop.longestMs());
    QVERIFY2(loop.longestMs() < 100 * m_slowness, qPrintable(QString::number(loop.longestMs())));
}

QTEST_MAIN(ManyResourcesTest)

} // namespace tst_manyresources

#include "tst_manyresources.moc"
