// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

// Tests the whole console with more resources than a page of a listing or a search returns. bench-console checks
// its speed.

#include "consolefixture.h"
#include "editing/places.h"
#include "manyresources.h"
#include "pages/search/hitmodel.h"
#include "pages/search/searchjob.h"
#include "pages/search/searchpage.h"

#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QPushButton>
#include <QScrollBar>
#include <QTreeView>
#include <QtTest>

namespace tst_manyresources
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr int applications = 11'000;
constexpr int services = 260;
constexpr int hostsEach = 3;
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
    void listsAllResources();
    void filters();
    void filtersIfSortedByTime();
    void scrolls();
    void showsChangesElsewhere();
    void paletteSearchesAllResources();
    void searchOfContentsPausesAtItsLimit();

private:
    [[nodiscard]] QTreeView &view()
    {
        return *m_fixture.console().window().findChild<QTreeView *>(u"applicationList"_s);
    }
    [[nodiscard]] QLineEdit &field()
    {
        return *m_fixture.console().window().findChild<QLineEdit *>(u"applicationFilter"_s);
    }

    ConsoleFixture m_fixture;
};

void ManyResourcesTest::initTestCase()
{
    QVERIFY(m_fixture.startNodes(1));
    QVERIFY(putMany(m_fixture.node(0).port(), all, written));
}

void ManyResourcesTest::listsAllResources()
{
    m_fixture.console().window().open({pageId::applications});
    QVERIFY(m_fixture.connect());
    QTRY_COMPARE(view().model()->rowCount(), applications);
    const CatalogCounts &counts = m_fixture.console().catalog().counts();
    QCOMPARE(counts,
             (CatalogCounts{.applications = applications, .services = services, .hosts = services * hostsEach}));
    QCOMPARE(m_fixture.console().catalog().progress().resources, all);
    for (const ServiceRow &service : m_fixture.console().catalog().services().rows())
        QVERIFY(service.isRead && service.hosts == hostsEach);
    m_fixture.picture(u"many-resources"_s);
}

void ManyResourcesTest::filters()
{
    QTest::keyClicks(&field(), u"app 77 9"_s);
    QCOMPARE(view().model()->index(0, 0).data().toString(), u"app-10779"_s);
    field().clear();
    QCOMPARE(view().model()->rowCount(), applications);
}

void ManyResourcesTest::filtersIfSortedByTime()
{
    QVERIFY(m_fixture.put("/app/app-595", applicationBody("app-595")));
    view().sortByColumn(1, Qt::DescendingOrder);
    QTest::keyClicks(&field(), u"app-59"_s);
    QCOMPARE(view().model()->rowCount(), 111);
    QTRY_COMPARE(view().model()->index(0, 0).data().toString(), u"app-595"_s);
    field().clear();
    QCOMPARE(view().model()->rowCount(), applications);
    view().sortByColumn(0, Qt::AscendingOrder);
}

void ManyResourcesTest::scrolls()
{
    view().scrollToTop();
    QTRY_COMPARE(view().indexAt({10, 10}).row(), 0);
    constexpr int pages = 50;
    for (int i = 0; i < pages; ++i)
        view().verticalScrollBar()->triggerAction(QScrollBar::SliderPageStepAdd);
    QVERIFY(view().indexAt({10, 10}).row() >= pages * 10);
}

void ManyResourcesTest::showsChangesElsewhere()
{
    view().scrollToTop();
    for (const QByteArray name : {"a-2", "a-1"}) { // Each becomes the first row of the list.
        QVERIFY(m_fixture.put("/app/" + name, applicationBody(name)));
        QTRY_COMPARE(view().indexAt({10, 10}).data().toString(), QString::fromLatin1(name));
    }
}

void ManyResourcesTest::paletteSearchesAllResources()
{
    MainWindow &window = m_fixture.console().window();
    QTest::keyClick(&window, Qt::Key_K, Qt::ControlModifier);
    auto *query = window.findChild<QLineEdit *>(u"query"_s);
    QVERIFY(query->isVisible());
    query->setText(u"service-77"_s);
    const QString first = window.findChild<QListView *>(u"results"_s)->model()->index(0, 0).data().toString();
    QVERIFY2(first.contains(u"service-77"_s), qPrintable(first));
    QTest::keyClick(query, Qt::Key_Escape);
}

void ManyResourcesTest::searchOfContentsPausesAtItsLimit()
{
    MainWindow &window = m_fixture.console().window();
    window.open({pageId::search, u"replicas"_s});
    const SearchPage &page = *window.findChild<SearchPage *>();
    const HitModel &hits = *page.findChild<HitModel *>();
    auto &resume = *page.findChild<QPushButton *>(u"resume"_s);
    QVERIFY(m_fixture.waitUntil([&] { return resume.isVisible(); }));
    QVERIFY(hits.count() >= SearchJob::maxHits);
    QVERIFY(hits.count() < applications);
    QVERIFY(page.findChild<QLabel *>(u"state"_s)->text().contains("There may be more"_L1));
    resume.click();
    QVERIFY(m_fixture.waitUntil([&] { return page.findChild<QPushButton *>(u"replace"_s)->isEnabled(); }));
    QVERIFY(hits.count() >= applications - 1 && hits.count() <= applications); // Another test replaces one.
    QVERIFY(!resume.isVisible());
}

QTEST_MAIN(ManyResourcesTest)

} // namespace tst_manyresources

#include "tst_manyresources.moc"
