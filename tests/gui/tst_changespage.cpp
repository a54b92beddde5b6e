// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "app/console.h"
#include "applicationfiles.h"
#include "common/text/versionname.h"
#include "consolefixture.h"
#include "editing/places.h"
#include "editor/diffview.h"
#include "editor/pane/codepane.h"
#include "pages/changes/changespage.h"
#include "pages/compare/comparedialog.h"
#include "pagewindow.h"
#include "planreview.h"
#include "rejectingproxy.h"
#include "signin.h"

#include <QComboBox>
#include <QDateTimeEdit>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QLabel>
#include <QLineEdit>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTreeWidget>

namespace tst_changespage
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// A page beside a node with two versions of /app/shop.
struct Fixture : PageWindow {
    ChangesPage *page = nullptr;

    [[nodiscard]] bool begin()
    {
        if (!start())
            return false;
        rest().put("/app/shop", applicationBody("shop", "1"));
        rest().put("/app/shop", applicationBody("shop", "2"));
        page = new ChangesPage(context);
        show(page);
        return waitForRows(2);
    }
    [[nodiscard]] bool waitForRows(int count) const
    {
        return waitFor([&] { return page->versions().rows().rowCount() == count; });
    }
    [[nodiscard]] QString cell(int row, int column) const
    {
        return page->versions().rows().index(row, column).data().toString();
    }
    void select(int row, QItemSelectionModel::SelectionFlags flags = QItemSelectionModel::ClearAndSelect) const
    {
        const VersionList &versions = page->versions();
        versions.selectionModel()->select(versions.rows().index(row, 0), flags | QItemSelectionModel::Rows);
    }
    [[nodiscard]] bool importMany(int count)
    {
        QByteArrayList resources;
        for (int i = 0; i < count; ++i) {
            const QByteArray name = "many" + QByteArray::number(i);
            resources << "\"/app/" + name + "\": " + applicationBody(name);
        }
        return rest().post("/import", R"({"nesoi_export": 1, "resources": {)" + resources.join(',') + "}}").status
            == 200;
    }
    /// Replaces the page by one that has read nothing yet.
    void reopen()
    {
        delete page;
        page = new ChangesPage(context);
        show(page);
    }
    [[nodiscard]] bool waitForLabel(const QString &name, const QString &part) const
    {
        const auto *label = page->findChild<QLabel *>(name);
        return waitFor([&] { return label->isVisible() && label->text().contains(part); });
    }
    void type(const QString &text) const { page->findChild<QLineEdit *>(u"filter"_s)->setText(text); }
    [[nodiscard]] QString diffText() const
    {
        QString text;
        for (const CodePane *pane : page->diff().findChildren<CodePane *>())
            text += pane->text();
        return text;
    }
    [[nodiscard]] QByteArray config() { return jsonOf(rest().get("/app/shop"))["config"_L1].toVariant().toByteArray(); }
};

bool compareWithNow(ChangesPage &page, const QDateTime &then)
{
    Dialog *question = click(page, u"compareTime"_s) ? openDialog<Dialog>(page) : nullptr;
    if (!question)
        return false;
    question->findChild<QDateTimeEdit *>(u"time"_s)->setDateTime(then);
    takePicture(*question, u"changes-state-at"_s);
    return click(*question, u"compare"_s);
}

} // namespace

class ChangesPageTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void withoutChangesNothingCanBeRestored();
    void eachChangeIsListedWithItsDifference();
    void anOldVersionIsRestored();
    void aDeletedResourceIsRestored();
    void severalChangesAreUndone();
    void undoSaysThatItSkipsAnOlderChange();
    void oneChangeIsUndoneAndLaterOnesStay_data();
    void oneChangeIsUndoneAndLaterOnesStay();
    void anOverwrittenChangeIsAppliedAgain();
    void theSelectedChangeIsNamedAndStaysInSight();
    void changesAreFiltered();
    void aPausedListStaysAsItIs();
    void manyChangesAtOnceAreAllListed();
    void shownChangesAreExported();
    void theFilterReadsTheWholeHistory();
    void theExportReadsTheWholeHistory();
    void reasonsAreShownAndFound();
    void changesOfHostsAreHiddenVisibly();
    void differencesShowMaskedLinesOfFiles();
    void aSchemaIsRestored();
    void gapsAreNamed();
    void anUnreadHistoryIsNotCalledEmpty();
    void versionsThatTheNodeMissesAreNamed();
    void anEmergencyIsMarked();
    void aKeyIsFoundByAuthorAndTime();
    void aRolloutIsOneRowWithItsOutcome();
    void aRejectionNamesWhoRejected();
    void maintenanceIsNamed();
    void anEarlierTimeIsComparedWithNow();
    void aTimeWithGapsIsNotCompared();
    void aFileThatDisagreesWithItsValuesIsRestored();
    void datesFollowTheLanguage();
};

void ChangesPageTest::withoutChangesNothingCanBeRestored()
{
    PageWindow window;
    QVERIFY(window.start());
    auto *page = new ChangesPage(window.context);
    window.show(page);
    QVERIFY(!button(*page, u"restore"_s)->isEnabled());
    QVERIFY(!button(*page, u"merge"_s));
}

void ChangesPageTest::eachChangeIsListedWithItsDifference()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    QCOMPARE(fixture.cell(0, 1), u"/app/shop"_s);
    QCOMPARE(fixture.cell(0, 2), u"changed"_s);
    QCOMPARE(fixture.cell(0, 3), u"127.0.0.1"_s);
    QCOMPARE(fixture.cell(1, 2), u"created"_s);
    const DiffView &diff = fixture.page->diff();
    QVERIFY(waitFor([&] { return diff.changeCount() == 1 && diff.removedLines() == 1; }));
    takePicture(fixture.window, u"changes"_s);
    fixture.select(1, QItemSelectionModel::Select); // Both versions.
    QVERIFY(waitFor([&] { return diff.changeCount() == 1 && diff.removedLines() == 1; }));
}

void ChangesPageTest::anOldVersionIsRestored()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.select(1);
    QVERIFY(click(*fixture.page, u"restore"_s));
    QVERIFY(PlanReview(fixture.window).send());
    QCOMPARE(fixture.config(), "1"_ba);
    QVERIFY(fixture.waitForRows(3));
}

void ChangesPageTest::aDeletedResourceIsRestored()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().remove("/app/shop");
    QVERIFY(fixture.waitForRows(3));
    QCOMPARE(fixture.cell(0, 2), u"deleted"_s);
    fixture.select(0);
    QVERIFY(click(*fixture.page, u"restore"_s));
    QVERIFY(PlanReview(fixture.window).send());
    QCOMPARE(fixture.config(), "2"_ba);
}

void ChangesPageTest::severalChangesAreUndone()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/app/shop", applicationBody("shop", "3"));
    fixture.rest().put("/app/mail", applicationBody("mail"));
    fixture.rest().put("/app/news", applicationBody("news"));
    fixture.rest().remove("/app/news");
    QVERIFY(fixture.waitForRows(6));
    const auto select = [&fixture](const QList<int> &rows) {
        fixture.page->versions().clearSelection();
        for (const int row : rows)
            fixture.select(row, QItemSelectionModel::Select);
    };
    const auto undo = [&fixture](int count) {
        if (!click(*fixture.page, u"undoChanges"_s))
            return false;
        const PlanReview review(fixture.window);
        return review.isOpen() && review.rows().size() == count && review.send();
    };
    select({0, 2, 3, 4}); // news deleted, mail created, shop changed twice
    QVERIFY(undo(3));
    QVERIFY(fixture.waitForRows(9));
    QCOMPARE(fixture.config(), "1"_ba);
    QCOMPARE(fixture.rest().get("/app/mail").status, 404);
    QCOMPARE(fixture.rest().get("/app/news").status, 200);

    select({0, 1, 2}); // What was undone.
    QVERIFY(undo(3));
    QVERIFY(fixture.waitForRows(12));
    QCOMPARE(fixture.config(), "3"_ba);
    QCOMPARE(fixture.rest().get("/app/mail").status, 200);
    QCOMPARE(fixture.rest().get("/app/news").status, 404);
}

void ChangesPageTest::undoSaysThatItSkipsAnOlderChange()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/app/shop", applicationBody("shop", "3"));
    QVERIFY(fixture.waitForRows(3));
    fixture.select(0);
    fixture.select(2, QItemSelectionModel::Select);
    QVERIFY(click(*fixture.page, u"undoChanges"_s));
    const PlanReview review(fixture.window);
    QVERIFY(review.isOpen());
    QVERIFY(review.text().contains("will not be undone"_L1));
    QVERIFY(review.send());
    QCOMPARE(fixture.config(), "2"_ba);
}

void ChangesPageTest::oneChangeIsUndoneAndLaterOnesStay_data()
{
    QTest::addColumn<QByteArray>("format");
    QTest::addColumn<QByteArrayList>("files"); // Before, with the change, and now.
    QTest::addColumn<QByteArray>("expected"); // The file, or the end of the refusal.
    const auto add = [](const char *name, const QByteArray &format, const QByteArrayList &files,
                        const QByteArray &expected) { QTest::newRow(name) << format << files << expected; };
    add("neighbours", "yaml",
        {"log: info # usual\nport: 1\n", "log: debug\nport: 1\nx: 1\n", "log: debug\nport: 2 # new\nx: 1\n"},
        "log: info # usual\nport: 2 # new\n");
    add("one line", "json", {R"({"a": 1, "b": 1})", R"({"a": 2, "b": 1})", R"({"a": 2, "b": 3})"},
        R"({"a": 1, "b": 3})");
    add("text", "text", {"a\nb\nc\n", "a\nb\nC\n", "new\na\nb\nC\n"}, "new\na\nb\nc\n");
    add("same key", "yaml", {"log: info\n", "log: debug\n", "log: trace\n"}, "has also changed log.");
    add("equal lines", "text", {"a\nb\n", "a\nx\nb\n", "a\nx\nb\nx\n"}, "has also changed Line 2.");
}

void ChangesPageTest::oneChangeIsUndoneAndLaterOnesStay()
{
    QFETCH(const QByteArray, format);
    QFETCH(const QByteArrayList, files);
    QFETCH(const QByteArray, expected);
    Fixture fixture;
    QVERIFY(fixture.start());
    for (const QByteArray &file : files)
        fixture.rest().put("/app/shop/config?format=" + format, file);
    fixture.reopen();
    QVERIFY(fixture.waitForRows(3));
    fixture.select(1);
    QVERIFY(click(*fixture.page, u"undoChanges"_s));
    const PlanReview review(fixture.window);
    if (expected.startsWith("has also")) {
        QVERIFY2(review.text().contains(QString::fromUtf8(expected)), qPrintable(review.text()));
        QVERIFY(!review.canSend());
        return;
    }
    QVERIFY2(review.canSend(), qPrintable(review.text()));
    QVERIFY(review.send());
    QCOMPARE(fixture.rest().get("/app/shop/config").body, expected);
}

void ChangesPageTest::anOverwrittenChangeIsAppliedAgain()
{
    NodeProcess loser;
    Fixture fixture;
    QVERIFY(fixture.start(clusterOptions()) && loser.start(clusterOptions({&fixture.node})));
    const QByteArray target = "/app/shop/config?format=yaml";
    fixture.rest().put(target, "log: info\nport: 1\n");
    QTRY_COMPARE(RestClient(loser.port()).get("/app/shop").status, 200);
    QCOMPARE(fixture.node.terminate(), 0);
    QCOMPARE(RestClient(loser.port()).put(target, "log: debug\nport: 1\n").status, 200);
    QCOMPARE(loser.terminate(), 0);
    QVERIFY(fixture.node.start(clusterOptions()));
    QVERIFY(waitFor([&] { return RestClient(fixture.node.port()).put(target, "log: info\nport: 2\n").status == 200; }));
    QVERIFY(loser.start(clusterOptions({&fixture.node})));
    QTRY_VERIFY(RestClient(fixture.node.port()).get("/history").body.contains("overwritten"));
    fixture.client.connectTo({fixture.address()});
    QVERIFY(fixture.waitUntilRead());
    fixture.reopen();
    QTRY_COMPARE(fixture.cell(1, VersionModel::What), u"changed, but overwritten"_s);
    fixture.select(1);
    QVERIFY(fixture.waitForLabel(u"outcome"_s, u"has overwritten"_s));
    QVERIFY(!button(*fixture.page, u"undoChanges"_s));
    QTRY_COMPARE(fixture.page->diff().changeCount(), 1);
    takePicture(fixture.window, u"changes-overwritten"_s);
    fixture.window.resize(620, 560);
    takePicture(fixture.window, u"changes-overwritten-small"_s);
    QVERIFY(click(*fixture.page, u"applyAgain"_s));
    QVERIFY(PlanReview(fixture.window).send());
    QCOMPARE(RestClient(fixture.node.port()).get("/app/shop/config").body, "log: debug\nport: 2\n"_ba);
}

void ChangesPageTest::theSelectedChangeIsNamedAndStaysInSight()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.page->hide();
    QVERIFY(fixture.importMany(40));
    fixture.page->show();
    QVERIFY(fixture.waitForRows(42));
    const VersionList &list = fixture.page->versions();
    QCOMPARE(list.currentIndex().row(), 40);
    QVERIFY(list.viewport()->rect().contains(list.visualRect(list.currentIndex())));
    QVERIFY(fixture.waitForLabel(u"selection"_s, u"/app/shop · 127.0.0.1 · "_s + fixture.cell(40, VersionModel::Time)));
}

void ChangesPageTest::changesAreFiltered()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/app/mail", applicationBody("mail"));
    QVERIFY(fixture.waitForRows(3));
    fixture.page->select(u"/app/mail"_s);
    QVERIFY(fixture.waitForRows(1));
    auto *filter = fixture.page->findChild<QLineEdit *>(u"filter"_s);
    QCOMPARE(filter->text(), u"/app/mail"_s);
    filter->setText(u"/app/mail shop"_s);
    QVERIFY(fixture.waitForRows(0));
    filter->setText(u"mail 127.0"_s);
    QVERIFY(fixture.waitForRows(1));
}

void ChangesPageTest::aPausedListStaysAsItIs()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    QVERIFY(click(*fixture.page, u"pause"_s));
    auto *running = new ChangesPage(fixture.context); // Shows when a list would have read the changes.
    fixture.show(running);
    int rows = 2;
    QTRY_COMPARE(running->versions().rows().rowCount(), rows);
    for (const QByteArray name : {"mail", "till"}) {
        fixture.rest().put("/app/" + name, applicationBody(name));
        ++rows;
        QTRY_COMPARE(running->versions().rows().rowCount(), rows);
    }
    running->hide();
    QCOMPARE(fixture.page->versions().rows().rowCount(), 2);
    takePicture(fixture.window, u"changes-paused"_s);
    QVERIFY(click(*fixture.page, u"pause"_s));
    QVERIFY(fixture.waitForRows(rows));
}

void ChangesPageTest::manyChangesAtOnceAreAllListed()
{
    constexpr int count = 2500; // More than two pages.
    Fixture fixture;
    QVERIFY(fixture.begin());
    const ShownVersion selected = fixture.page->versions().selectedVersions().first();
    const QSignalSpy selections(&fixture.page->versions(), &VersionList::selectionRead);
    QVERIFY(fixture.importMany(count));
    QVERIFY(fixture.waitForRows(count + 2));
    QCOMPARE(fixture.cell(count, 1), u"/app/shop"_s);
    QCOMPARE(fixture.page->versions().selectedVersions(), QList{selected});
    QVERIFY(selections.isEmpty()); // Its difference is not read again.
}

void ChangesPageTest::shownChangesAreExported()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/app/mail", applicationBody("mail"));
    QVERIFY(fixture.waitForRows(3));
    fixture.page->findChild<QLineEdit *>(u"filter"_s)->setText(u"shop"_s);
    QVERIFY(fixture.waitForRows(2));
    const QTemporaryDir folder;
    const auto exportTo = [&](const QString &name) {
        fixture.page->exportTo(folder.filePath(name));
        QFile file(folder.filePath(name));
        return waitFor([&] { return file.open(QIODevice::ReadOnly); }) ? file.readAll() : QByteArray();
    };
    const QJsonArray history = QJsonDocument::fromJson(fixture.rest().get("/history?path=/app/shop").body).array();
    const QByteArrayList lines = exportTo(u"changes.jsonl"_s).split('\n');
    QCOMPARE(lines.size(), 3); // The last one is empty.
    for (int i = 0; i < 2; ++i) {
        QJsonObject expected = history[1 - i].toObject();
        expected.remove(u"uri"_s);
        QCOMPARE(QJsonDocument::fromJson(lines[i]).object(), expected);
    }
    const QByteArray created = history[1]["updated_at"_L1].toString().toLatin1();
    QVERIFY(exportTo(u"changes.txt"_s).startsWith(created + " created /app/shop by 127.0.0.1\n"));

    fixture.page->exportTo(folder.filePath(u"missing/changes.txt"_s));
    QVERIFY(fixture.waitForBanner(folder.filePath(u"missing/changes.txt"_s) + u" could not be written"_s));
}

void ChangesPageTest::theFilterReadsTheWholeHistory()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    QVERIFY(fixture.importMany(5200));
    fixture.reopen();
    QVERIFY(fixture.waitForLabel(u"summary"_s, u"Only the newest 100 "_s));
    QVERIFY(button(*fixture.page, u"loadAll"_s));
    takePicture(fixture.window, u"changes-newest"_s);
    fixture.page->findChild<QLineEdit *>(u"filter"_s)->setText(u"shop"_s);
    QVERIFY(fixture.waitForRows(2));
    QVERIFY(fixture.waitForLabel(u"summary"_s, u"2 of "_s));
    QVERIFY(!button(*fixture.page, u"loadAll"_s));
}

void ChangesPageTest::theExportReadsTheWholeHistory()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    QVERIFY(fixture.importMany(1200));
    fixture.reopen();
    QVERIFY(fixture.waitForRows(100));
    QVERIFY(waitFor([&] { return click(*fixture.page, u"loadAll"_s); })); // It is hidden while the list reads.
    QVERIFY(fixture.waitForRows(1202));

    fixture.reopen();
    const QTemporaryDir folder;
    QFile file(folder.filePath(u"changes.txt"_s));
    fixture.page->exportTo(file.fileName());
    QVERIFY(waitFor([&] { return file.exists(); }));
    QVERIFY(file.open(QIODevice::ReadOnly));
    QCOMPARE(file.readAll().count('\n'), 1202);
    QVERIFY(!file.permissions().testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
}

void ChangesPageTest::reasonsAreShownAndFound()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.select(1);
    QVERIFY(click(*fixture.page, u"restore"_s));
    const PlanReview review(fixture.window);
    QVERIFY(review.isOpen());
    review.setReason(u"Pool too small"_s);
    QVERIFY(review.send());
    QVERIFY(fixture.waitForRows(3));
    fixture.page->findChild<QLineEdit *>(u"filter"_s)->setText(u"pool"_s);
    QVERIFY(fixture.waitForRows(1));
    QCOMPARE(fixture.cell(0, VersionModel::Reason), u"Pool too small"_s);
}

void ChangesPageTest::changesOfHostsAreHiddenVisibly()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    for (const QByteArray name : {"web1", "web2", "web3"})
        fixture.rest().put("/srv/shop/" + name, hostBody(name));
    fixture.rest().put("/app/mail", applicationBody("mail"));
    QVERIFY(fixture.waitForRows(3));
    QVERIFY(fixture.waitForLabel(u"summary"_s, u" of hosts "_s));
    QVERIFY(click(*fixture.page, u"showHosts"_s));
    QVERIFY(fixture.waitForRows(6));
    QVERIFY(click(*fixture.page, u"showHosts"_s));
    fixture.page->select(u"/srv/shop/web1"_s);
    QVERIFY(fixture.waitForRows(1));
}

void ChangesPageTest::differencesShowMaskedLinesOfFiles()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/app/shop/config?format=yaml", "pin: hunter1\npool: 20 # few\n");
    fixture.rest().put("/app/shop/schema", R"({"properties": {"pin": {"writeOnly": true}}})");
    fixture.rest().put("/app/shop/config?format=yaml", "pin: hunter2\npool: 30 # more\n");
    QVERIFY(fixture.waitForRows(5));
    fixture.select(0);
    QVERIFY(waitFor([&] { return fixture.diffText().contains("pool: 30 # more"_L1); }));
    QVERIFY(!fixture.diffText().contains("hunter"_L1));
    QVERIFY(!fixture.diffText().contains("config_file"_L1));
    takePicture(fixture.window, u"changes-file"_s);
}

void ChangesPageTest::aSchemaIsRestored()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/app/shop/schema", R"({"type": "number", "minimum": 1})");
    const QByteArray before = fixture.rest().get("/app/shop/schema").body;
    fixture.rest().put("/app/shop/schema", R"({"type": "integer"})");
    QVERIFY(fixture.waitForRows(4));
    fixture.select(0);
    QVERIFY(waitFor([&] { return fixture.diffText().contains("integer"_L1); }));
    fixture.select(1);
    QVERIFY(click(*fixture.page, u"restore"_s));
    QVERIFY(PlanReview(fixture.window).send());
    QCOMPARE(fixture.rest().get("/app/shop/schema").body, before);
}

void ChangesPageTest::gapsAreNamed()
{
    Fixture fixture;
    QVERIFY(fixture.start({u"--history-size"_s, u"0"_s}));
    fixture.rest().put("/app/shop", applicationBody("shop", "1"));
    fixture.rest().put("/app/shop", applicationBody("shop", "2"));
    QVERIFY(waitFor([&] { return fixture.rest().get("/history").body.contains("follows_gap"); }));
    fixture.reopen();
    QVERIFY(fixture.waitForLabel(u"summary"_s, u"1 gap"_s));
    QCOMPARE(fixture.cell(0, VersionModel::What), u"changed, after a gap"_s);
    QVERIFY(fixture.waitForLabel(u"problem"_s, u"not known"_s));
    QVERIFY(!fixture.page->diff().isVisible()); // It does not look as if the application had been created.
    takePicture(fixture.window, u"changes-gap"_s);
    fixture.type(u"key:pool"_s);
    QVERIFY(fixture.waitForLabel(u"summary"_s, u"The keys of 1 "_s));
}

void ChangesPageTest::anUnreadHistoryIsNotCalledEmpty()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.page->select(u"/app/mail"_s);
    QVERIFY(fixture.waitForLabel(u"summary"_s, u"no changes"_s));
    fixture.page->select(u"/app/not*a*name"_s);
    QVERIFY(fixture.waitForLabel(u"summary"_s, u"could not be read"_s));
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"changes.txt"_s);
    fixture.page->exportTo(file);
    QVERIFY(fixture.waitForBanner(file + u" could not be written"_s));
    QVERIFY(!QFile::exists(file));
}

void ChangesPageTest::versionsThatTheNodeMissesAreNamed()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    RejectingProxy proxy(fixture.node.port(), {});
    proxy.setAddedHeader("Nesoi-History: incomplete");
    QVERIFY(fixture.connectThrough(proxy));
    QVERIFY(fixture.waitForLabel(u"summary"_s, u"some versions are missing"_s));
    proxy.setAddedHeader({});
    fixture.rest().put("/app/mail", applicationBody("mail"));
    QTRY_VERIFY(!fixture.page->findChild<QLabel *>(u"summary"_s)->text().contains(u"missing"_s));
}

void ChangesPageTest::anEmergencyIsMarked()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    QCOMPARE(fixture.rest().put("/policies/prod", R"({"name": "prod", "covers": "/app/shop"})").status, 201);
    const QByteArray headers = "Nesoi-Emergency: true\r\nNesoi-Reason: db3 is down\r\n";
    QCOMPARE(fixture.rest().put("/app/shop", applicationBody("shop", "77"), headers).status, 200);
    QTRY_COMPARE(fixture.cell(0, VersionModel::What), u"changed (emergency)"_s);
}

void ChangesPageTest::aKeyIsFoundByAuthorAndTime()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    for (const char *file :
         {"billing: {vat: 19}\nttl: 1\n", "billing: {vat: 7}\nttl: 2\n", "billing: {vat: 7}\nttl: 3\n"})
        fixture.rest().put("/app/till/config?format=yaml", file);
    QVERIFY(fixture.importMany(1200));
    fixture.reopen();
    fixture.type(u"ttl"_s);
    QVERIFY(fixture.waitForRows(3));
    const QString name = QString::fromStdString(shortVersionName(fixture.page->versions().version(1).updatedAt));
    QCOMPARE(fixture.cell(1, VersionModel::Version), name);
    fixture.type(name);
    QVERIFY(fixture.waitForRows(1));
    fixture.type(u"ttl key:vat"_s);
    QVERIFY(fixture.waitForRows(2));
    QCOMPARE(fixture.cell(0, VersionModel::Keys), u"billing.vat, ttl"_s);
    fixture.type(u"key:vat by:\"alice b\""_s);
    QVERIFY(fixture.waitForRows(0));
    fixture.type(u"by:127.0 /app/till key:vat"_s);
    QVERIFY(fixture.waitForRows(2));

    const QDateTime time = QDateTime::fromMSecsSinceEpoch(fixture.page->versions().version(0).updatedAt / 1000);
    QVERIFY(fixture.cell(0, VersionModel::Time).contains(QLocale().toString(time.time(), QLocale::ShortFormat)));
    fixture.page->findChild<QComboBox *>(u"period"_s)->setCurrentText(u"Time range"_s);
    const auto rowsBetween = [&](int since, int until) {
        fixture.page->findChild<QDateTimeEdit *>(u"since"_s)->setDateTime(time.addSecs(since));
        fixture.page->findChild<QDateTimeEdit *>(u"until"_s)->setDateTime(time.addSecs(until));
        return fixture.page->versions().rows().rowCount();
    };
    QCOMPARE(rowsBetween(-7200, -3600), 0);
    QCOMPARE(rowsBetween(60, 3600), 0);
    QCOMPARE(rowsBetween(-3600, 0), 2);
    takePicture(fixture.window, u"changes-key"_s);
}

void ChangesPageTest::aRolloutIsOneRowWithItsOutcome()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/app/shop/config?format=yaml", "pool: 20\npassword: hunter1\n");
    const auto versionOf
        = [&](const QByteArray &path, const QString &name) { return jsonOf(fixture.rest().get(path)).value(name); };
    QJsonObject host{{u"name"_s, u"web1"_s},
                     {u"endpoints"_s, QJsonObject()},
                     {u"nesoi_rollout"_s, 1},
                     {u"using"_s, QJsonObject{{u"/app/shop"_s, versionOf("/app/shop", u"updated_at"_s)}}}};
    fixture.rest().put("/srv/shop/web1", QJsonDocument(host).toJson());
    QCOMPARE(fixture.rest().post("/app/shop/rollout?timeout=3600", "pool: 2000\npassword: hunter2\n").status, 201);
    QTRY_COMPARE(fixture.cell(0, VersionModel::What), u"rollout running"_s);
    QVERIFY(fixture.importMany(150)); // The rollout is no longer on the newest page.
    QVERIFY(fixture.waitForRows(154));
    fixture.type(u"shop"_s);

    const QJsonObject refusal{{u"version"_s, versionOf("/app/shop/rollout", u"version"_s)},
                              {u"cause"_s, u"verify"_s},
                              {u"detail"_s, u"No."_s}};
    host[u"refused"_s] = QJsonObject{{u"/app/shop"_s, refusal}};
    fixture.rest().put("/srv/shop/web1", QJsonDocument(host).toJson());
    QTRY_COMPARE(fixture.cell(0, VersionModel::What), u"rollout rolled back"_s);
    QVERIFY(fixture.waitForRows(4));
    QCOMPARE(fixture.cell(0, VersionModel::Keys), u"password, pool"_s);
    fixture.select(0);
    QVERIFY(fixture.waitForLabel(u"outcome"_s, u"web1"_s));
    QTRY_VERIFY(fixture.diffText().contains("pool: 2000"_L1));
    QVERIFY(!fixture.diffText().contains("hunter"_L1));
    QVERIFY(!button(*fixture.page, u"undoChanges"_s)->isEnabled());
    takePicture(fixture.window, u"changes-rollout"_s);
}

void ChangesPageTest::aRejectionNamesWhoRejected()
{
    KeyFile key;
    Fixture fixture;
    QVERIFY(fixture.startWithKey(key));
    RestClient rest(fixture.node.port());
    rest.put("/app/shop", applicationBody("shop"), adminField(key));
    rest.put("/policies/prod", R"({"name": "prod", "covers": "/app/*", "approvals": 1})", adminField(key));
    const QByteArray olga = createToken(fixture.node.port(), key, "olga", R"({"/": "write"})");
    const auto proposal = rest.post("/app/shop/rollout?allow_untested=true", "2",
                                    QByteArray("Authorization: Bearer " + olga + "\r\nNesoi-Reason: x\r\n"));
    QCOMPARE(proposal.status, 202);
    fixture.reopen();
    QTRY_COMPARE(fixture.cell(0, VersionModel::By), u"olga"_s);
    const QByteArray id = jsonOf(rest.get("/app/shop/rollout/proposal", adminField(key)))[u"id"].toString().toLatin1();
    rest.post("/app/shop/rollout/reject?proposal=" + id, {}, QByteArray(adminField(key) + "Nesoi-Reason: no\r\n"));
    QTRY_COMPARE(fixture.cell(0, VersionModel::What), u"rollout rejected"_s);
    QCOMPARE(fixture.cell(0, VersionModel::By), u"admin"_s);
    QCOMPARE(fixture.cell(0, VersionModel::Reason), u"no"_s);
    QVERIFY(fixture.cell(0, VersionModel::Time).startsWith(u"after "));
    QVERIFY(fixture.waitForLabel(u"outcome"_s, u"Proposed by olga on "_s));
    takePicture(fixture.window, u"changes-rejected"_s);
}

void ChangesPageTest::maintenanceIsNamed()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/srv/shop/web1", hostBody("web1"));
    fixture.rest().put("/srv/shop/web1/maintenance", "{}");
    QTRY_COMPARE(fixture.cell(0, VersionModel::What), u"taken out of service"_s);
    fixture.rest().remove("/srv/shop/web1/maintenance");
    QTRY_COMPARE(fixture.cell(0, VersionModel::What), u"put back in service"_s);
}

void ChangesPageTest::datesFollowTheLanguage()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.connect());
    for (const char *file : {"billing: {vat: 19}\nttl: 1\n", "billing: {vat: 7}\nttl: 1\n"})
        QVERIFY(fixture.put("/app/shop/config?format=yaml", file));
    auto &window = fixture.console().window();
    window.resize(1280, 720);
    window.open({pageId::changes, {}});
    const auto *page = window.findChild<ChangesPage *>();
    QTRY_COMPARE(page->diff().changeCount(), 1);
    fixture.picture(u"changes-light"_s);
    page->findChild<QComboBox *>(u"period"_s)->setCurrentText(u"Time range"_s);
    auto *time = page->findChild<QDateTimeEdit *>(u"since"_s);
    time->setDateTime({{2026, 11, 24}, {21, 13}});
    fixture.language().choose(u"de"_s);
    QTRY_COMPARE(time->text(), u"24.11.2026 21:13"_s);
    fixture.appearance().choose(Appearance::Choice::Dark);
    fixture.picture(u"changes-dark-german"_s);
}

void ChangesPageTest::anEarlierTimeIsComparedWithNow()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    // The time is entered in seconds, and includes all changes of that second.
    const QDateTime then = QDateTime::currentDateTime();
    QVERIFY(waitFor([&] { return QDateTime::currentSecsSinceEpoch() > then.toSecsSinceEpoch(); }));
    fixture.rest().put("/app/shop", applicationBody("shop", "3"));
    QVERIFY(compareWithNow(*fixture.page, then));
    auto *dialog = openDialog<CompareDialog>(*fixture.page);
    QVERIFY(dialog);
    QVERIFY(waitFor([&] { return dialog->list().topLevelItemCount() == 1; }));
    QCOMPARE(dialog->list().topLevelItem(0)->text(1), u"different"_s);
    QCOMPARE(dialog->diff().changeCount(), 1);
    takePicture(*dialog, u"changes-then"_s);
    QVERIFY(click(*dialog, u"Restore…"_s));
    QVERIFY(PlanReview(*dialog).send());
    QVERIFY(waitFor([&] { return fixture.config() == "2"_ba; }));
}

void ChangesPageTest::aTimeWithGapsIsNotCompared()
{
    PageWindow window;
    QVERIFY(window.start({u"--history-size"_s, u"0"_s}));
    auto *page = new ChangesPage(window.context);
    window.show(page);
    window.rest().put("/app/shop", applicationBody("shop", "1"));
    const QDateTime then = QDateTime::currentDateTime();
    QVERIFY(waitFor([&] { return QDateTime::currentSecsSinceEpoch() > then.toSecsSinceEpoch(); }));
    window.rest().put("/app/shop", applicationBody("shop", "2"));
    const QByteArray target = "/history?at=" + then.toUTC().toString(Qt::ISODate).toLatin1();
    QVERIFY(waitFor([&] { return window.rest().get(target).status == 410; }));

    QVERIFY(compareWithNow(*page, then));
    auto *dialog = openDialog<CompareDialog>(*page);
    QVERIFY(dialog);
    QVERIFY(waitFor([&] { return dialog->findChild<QLabel *>(u"problem"_s)->text().contains("/app/shop"_L1); }));
    QCOMPARE(dialog->list().topLevelItemCount(), 0); // It does not look as if the application had not existed.
}

void ChangesPageTest::aFileThatDisagreesWithItsValuesIsRestored()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    const QByteArray before = withoutTimes(fixture.rest().put("/app/shop?restore=true", mismatchBody("shop")));
    fixture.rest().put("/app/shop/config?format=yaml", yamlFile());
    QVERIFY(fixture.waitForRows(4));
    fixture.select(1);
    QVERIFY(click(*fixture.page, u"restore"_s));
    QVERIFY(PlanReview(fixture.window).send());
    QCOMPARE(withoutTimes(fixture.rest().get("/app/shop")), before);
}

QTEST_MAIN(ChangesPageTest)

} // namespace tst_changespage

#include "tst_changespage.moc"
