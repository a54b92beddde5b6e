// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "applicationfiles.h"
#include "editing/places.h"
#include "keyfile.h"
#include "manyresources.h"
#include "pages/search/hitmodel.h"
#include "pages/search/searchpage.h"
#include "pagewindow.h"
#include "planreview.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QListView>

namespace tst_searchpage
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// The page beside a node with two applications and a host that contain "db1.example", and an application without it.
struct Fixture : PageWindow {
    SearchPage *page = nullptr;

    void enter(const QString &text) const
    {
        auto *field = page->findChild<QLineEdit *>(u"text"_s);
        field->setText(text);
        QTest::keyClick(field, Qt::Key_Return);
    }

    [[nodiscard]] bool begin()
    {
        if (!start())
            return false;
        rest().put("/app/shop", applicationBody("shop", R"({"cache": 60, "db": "db1.example", "debug": false})"));
        rest().put("/app/mail", applicationBody("mail", R"({"db": "DB1.example:5432"})"));
        rest().put("/app/news", applicationBody("news"));
        rest().put("/srv/db/db1.example", hostBody("db1.example", R"(, "note": "db1.example")"));
        page = new SearchPage(context);
        show(page);
        return true;
    }
    [[nodiscard]] QListView &list() const { return *page->findChild<QListView *>(u"matches"_s); }
    [[nodiscard]] HitModel &hits() const { return *page->findChild<HitModel *>(); }
    [[nodiscard]] bool waitForMatches(int count) const
    {
        return waitFor([&] {
            return hits().matches().size() == count
                && page->findChild<QPushButton *>(u"search"_s)->text() == "&Search"_L1;
        });
    }
    [[nodiscard]] bool search(const QString &text, int count) const
    {
        enter(text);
        return waitForMatches(count);
    }
    [[nodiscard]] QStringList rows() const
    {
        QStringList rows;
        for (int row = 0; row < hits().rowCount(); ++row)
            rows << hits().index(row).data().toString();
        return rows;
    }
    /// Presses a key in the last row with this text.
    void press(const QString &row, Qt::Key key) const
    {
        list().setCurrentIndex(hits().index(static_cast<int>(rows().lastIndexOf(row))));
        QTest::keyClick(&list(), key);
    }
    [[nodiscard]] QLineEdit &field(const QString &name) const { return *page->findChild<QLineEdit *>(name); }
    /// Opens the review.
    void replaceWith(const QString &replacement) const
    {
        field(u"replacement"_s).setText(replacement);
        QTest::keyClick(&field(u"replacement"_s), Qt::Key_Return);
    }
    [[nodiscard]] bool sendReplacement(const QString &replacement)
    {
        replaceWith(replacement);
        return PlanReview(window).send();
    }
    [[nodiscard]] bool clickUndo() const
    {
        return waitFor([&] { return click(window, u"Undo…"_s); });
    }
    [[nodiscard]] QByteArray text(const char *path) { return withoutTimes(rest().get(path)); }
};

} // namespace

class SearchPageTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void showsTheLinesWithTheText();
    void showsTheLinesOfAFile();
    void ignoresCaseInEachScript();
    void masksSecretsUntilAsked();
    void searchesAPart();
    void saysThatATokenReadsOnlyAPart();
    void opensAMatchAndReturns();
    void readsAllPartsOfALongSearch();
    void replacesATextEverywhereAndUndoesIt();
    void replacesOnlyWhatIsChosen();
    void replacesWholeWords();
    void doesNotOverwriteNewerChanges();
    void aChoiceOfHitsDoesNotFitAnotherText();
    void undoLeavesNewerChanges();
    void refusesInvalidResults();
    void replacesATextInFilesAndUndoesIt();
    void refusesToDamageFiles();
};

void SearchPageTest::showsTheLinesWithTheText()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    takePicture(fixture.window, u"search-empty"_s);
    QTest::keyClicks(QApplication::focusWidget(), u"db1.example"_s);
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
    QVERIFY(fixture.waitForMatches(3));
    QCOMPARE(fixture.rows().filter(QRegularExpression(u"^/"_s)),
             (QStringList{u"/app/mail"_s, u"/app/shop"_s, u"/srv/db/db1.example"_s}));
    QCOMPARE(fixture.rows().mid(4, 4),
             (QStringList{u"/app/shop"_s, uR"(3: "cache": 60,)"_s, uR"(4: "db": "db1.example",)"_s,
                          uR"(5: "debug": false)"_s}));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Down);
    QVERIFY(fixture.list().hasFocus());
    takePicture(fixture.window, u"search"_s);

    QVERIFY(click(*fixture.page, u"matchCase"_s));
    QVERIFY(fixture.waitForMatches(2));
    fixture.page->select(u"db2.example"_s);
    QVERIFY(fixture.waitForMatches(0));
    QVERIFY(waitFor([&] {
        return fixture.page->findChild<QLabel *>(u"title"_s)->text() == u"No resource contains “db2.example”"_s;
    }));
}

void SearchPageTest::showsTheLinesOfAFile()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/app/a/config?format=yaml", "# Hosts\r\nhosts:\r\n" + "  - node7\r\n"_ba.repeated(8));
    QVERIFY(fixture.search(u"NODE7"_s, 1));
    QCOMPARE(fixture.hits().count(), 8); // The node shows only five lines.
    QCOMPARE(fixture.rows().first(3), (QStringList{u"/app/a"_s, u"2: hosts:"_s, u"3: - node7"_s}));
    QCOMPARE(fixture.rows().last(), u"10: - node7"_s);
    fixture.press(u"9: - node7"_s, Qt::Key_Return);
    QCOMPARE(fixture.opened, (QList<Place>{{pageId::applications, u"/app/a"_s, {u"node7"_s, 9, true}}}));
}

void SearchPageTest::ignoresCaseInEachScript()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/app/a/config?format=yaml", "a: Grüße\nb: GRÜSSE\nc: Gruesse\n");
    QVERIFY(fixture.search(u"grüsse"_s, 1));
    QCOMPARE(fixture.hits().count(), 2);
}

void SearchPageTest::masksSecretsUntilAsked()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/app/a/config?format=yaml", "password: hunter1\nhost: pg.example\npin: hunter2\n");
    fixture.rest().put("/app/b", applicationBody("b", R"({"pin": "hunter3", "url": "pg://me:hunter4@pg.example/"})"));
    for (const QByteArray path : {"/app/a/schema", "/app/b/schema"})
        QCOMPARE(fixture.rest().put(path, R"({"properties": {"pin": {"writeOnly": true}}})").status, 201);
    bool wasShown = false;
    connect(&fixture.hits(), &HitModel::rowsInserted, fixture.page,
            [&] { wasShown = wasShown || fixture.rows().join(u' ').contains("hunter"_L1); });
    QVERIFY(fixture.search(u"hunter"_s, 2));
    QVERIFY(fixture.search(u"pg.example"_s, 2));
    QVERIFY(!wasShown);
    QCOMPARE(fixture.rows().join(u' ').count("***"_L1), 4);
    takePicture(fixture.window, u"search-secrets"_s);
    QVERIFY(click(*fixture.page, u"showSecrets"_s));
    QCOMPARE(fixture.rows().join(u' ').count("hunter"_L1), 4);
}

void SearchPageTest::searchesAPart()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.page->findChild<QComboBox *>(u"scope"_s)->setCurrentIndex(2);
    fixture.enter(u"db1.example"_s);
    QVERIFY(fixture.waitForMatches(1));
    QCOMPARE(fixture.rows().first(), u"/srv/db/db1.example"_s);
    fixture.page->select(u"db1.example"_s); // A link searches everywhere.
    QVERIFY(fixture.waitForMatches(3));
}

void SearchPageTest::saysThatATokenReadsOnlyAPart()
{
    KeyFile key;
    Fixture fixture;
    QVERIFY(key.create() && fixture.node.start(key.options()));
    fixture.client.connectTo({fixture.address()}, {.token = key.adminToken()});
    QVERIFY(fixture.waitUntilRead());
    QByteArray secret;
    const ApiRequest request = ApiRequest::create(*ResourcePath::tokens().member("guest"),
                                                  R"({"name": "guest", "allow": {"/app/shop": "read"}})");
    const RequestHandle handle = fixture.client.send(request, this, [&secret](const ApiResponse &response) {
        secret = QJsonDocument::fromJson(response.body)["token"_L1].toString().toLatin1();
    });
    const RequestHandle creation = fixture.client.send(
        ApiRequest::create(*ResourcePath::applications().member("shop"), applicationBody("shop", R"({"db": "db2"})")),
        this, [](const ApiResponse &) {});
    QVERIFY(waitFor([&] { return !secret.isEmpty() && fixture.catalog.applications().size() == 1; }));
    fixture.client.connectTo({fixture.address()}, {.token = secret});
    QVERIFY(waitFor([&] { return fixture.client.isOnline() && fixture.client.ownToken(); }));
    fixture.page = new SearchPage(fixture.context);
    fixture.show(fixture.page);
    QVERIFY(fixture.search(u"db1"_s, 0));
    QVERIFY(fixture.page->findChild<QLabel *>(u"rightsNotice"_s)->isVisible());
    QCOMPARE(fixture.page->findChild<QLabel *>(u"title"_s)->text(),
             u"No resource that you have permission to read contains “db1”"_s);
    QVERIFY(fixture.search(u"db2"_s, 1) && !fixture.page->findChild<QPushButton *>(u"replace"_s)->isEnabled());
}

void SearchPageTest::opensAMatchAndReturns()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.page->select(u"db1.example"_s);
    QVERIFY(fixture.waitForMatches(3));
    QCOMPARE(fixture.visited.last(), (Place{pageId::search, u"db1.example"_s}));
    fixture.press(u"/app/shop"_s, Qt::Key_Return);
    QCOMPARE(fixture.opened, (QList<Place>{{pageId::applications, u"/app/shop"_s, {u"db1.example"_s, 4, false}}}));

    fixture.page->select(u"db1.example"_s); // As the window does when the user goes back.
    fixture.page->setFocus();
    QVERIFY(fixture.list().hasFocus());
    QCOMPARE(fixture.list().currentIndex().data().toString(), u"/app/shop"_s);
}

void SearchPageTest::readsAllPartsOfALongSearch()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    constexpr int count = 450; // A response contains 250 resources.
    QVERIFY(putMany(fixture.node.port(), count, [](int number) {
        const QByteArray name = "many" + QByteArray::number(number);
        return TestResource{"/app/" + name, applicationBody(name, R"("needle")")};
    }));
    fixture.page->select(u"needle"_s);
    QVERIFY(fixture.waitForMatches(count));
}

void SearchPageTest::replacesATextEverywhereAndUndoesIt()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    const QByteArray shop = fixture.text("/app/shop");
    const QByteArray host = fixture.text("/srv/db/db1.example");
    QVERIFY(fixture.search(u"db1.example"_s, 3));
    fixture.replaceWith(u"db2.example"_s);
    const PlanReview review(fixture.window);
    QVERIFY(review.isOpen());
    QCOMPARE(review.rows().size(), 3);
    QCOMPARE(fixture.text("/app/shop"), shop); // Nothing has been sent yet.
    QVERIFY(review.send());
    QCOMPARE(fixture.text("/app/shop"), QByteArray(shop).replace("db1", "db2"));
    QVERIFY(fixture.text("/srv/db/db1.example").contains(R"("note": "db2.example")"));
    QVERIFY(fixture.text("/app/mail").contains("db2.example:5432"));
    QVERIFY(fixture.waitForMatches(1)); // The name of the host.
    QVERIFY(!button(*fixture.page, u"replace"_s)->isEnabled());
    takePicture(fixture.window, u"search-replaced"_s);

    QVERIFY(fixture.clickUndo());
    QVERIFY(PlanReview(fixture.window).send());
    QVERIFY(fixture.waitForMatches(3));
    QCOMPARE(fixture.text("/app/shop"), shop);
    QCOMPARE(fixture.text("/srv/db/db1.example"), host);
    QVERIFY(fixture.text("/app/mail").contains("DB1.example:5432"));
}

void SearchPageTest::replacesOnlyWhatIsChosen()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/app/a/config?format=yaml", "hosts: [db1.example, db1.example]\n");
    QVERIFY(fixture.search(u"db1.example"_s, 4));
    QVERIFY(click(*fixture.page, u"allHits"_s));
    QVERIFY(!button(*fixture.page, u"replace"_s)->isEnabled());
    fixture.press(u"/app/shop"_s, Qt::Key_Space);
    fixture.press(u"1: hosts: [db1.example, db1.example]"_s, Qt::Key_Space);
    takePicture(fixture.window, u"search-chosen"_s);
    QVERIFY(fixture.sendReplacement(u"x"_s));
    QCOMPARE(fixture.rest().get("/app/a/config").body, "hosts: [db1.example, x]\n");
    QVERIFY(fixture.text("/app/shop").contains(R"("db": "x")"));
    QVERIFY(fixture.text("/app/mail").contains("DB1.example:5432"));
}

void SearchPageTest::replacesWholeWords()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/app/a/config?format=yaml", "a: mongodb1.example\nb: db1.example\n");
    fixture.rest().put("/app/b", applicationBody("b", R"("mongodb1.example")"));
    QVERIFY(fixture.search(u"db1.example"_s, 5));
    QVERIFY(click(*fixture.page, u"wholeWord"_s));
    QVERIFY(fixture.waitForMatches(4));
    QVERIFY(fixture.sendReplacement(u"pg"_s));
    QCOMPARE(fixture.rest().get("/app/a/config").body, "a: mongodb1.example\nb: pg\n");
    QVERIFY(fixture.text("/app/b").contains("mongodb1.example"));
}

void SearchPageTest::doesNotOverwriteNewerChanges()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    QVERIFY(fixture.search(u"db1.example"_s, 3));
    fixture.replaceWith(u"db2.example"_s);
    const PlanReview review(fixture.window);
    QVERIFY(review.isOpen());
    fixture.rest().put("/app/shop", applicationBody("shop", R"({"db": "db1.example", "new": true})"));
    QVERIFY(review.sendAndFail());
    QVERIFY(fixture.text("/app/shop").contains("db1.example"));

    QVERIFY(review.reviewAgain());
    QVERIFY(review.send());
    QVERIFY(fixture.text("/app/shop").simplified().contains(R"("db": "db2.example", "new": true)"));
}

void SearchPageTest::aChoiceOfHitsDoesNotFitAnotherText()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/app/a/config?format=yaml", "a: old\nb: old\n");
    QVERIFY(fixture.search(u"old"_s, 1));
    fixture.press(u"1: a: old"_s, Qt::Key_Space);
    fixture.rest().put("/app/a/config?format=yaml", "b: old\na: old\n");
    fixture.replaceWith(u"new"_s);
    const PlanReview review(fixture.window);
    QVERIFY(review.isOpen());
    QVERIFY2(review.text().contains("changed since the search"_L1), qPrintable(review.text()));
}

void SearchPageTest::undoLeavesNewerChanges()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    QVERIFY(fixture.search(u"db1.example"_s, 3));
    QVERIFY(fixture.sendReplacement(u"db2.example"_s));
    fixture.rest().put("/app/shop", applicationBody("shop", R"("newer")"));
    // A heartbeat gives the host a new ETag, but is no change.
    fixture.rest().put("/srv/db/db1.example", fixture.rest().get("/srv/db/db1.example").body);
    QVERIFY(fixture.clickUndo());
    const PlanReview undo(fixture.window);
    QVERIFY(undo.isOpen());
    QCOMPARE(undo.rows().filter(u"This resource has been changed in the meantime."_s).size(), 1);
    QVERIFY(undo.send());
    QVERIFY(fixture.text("/srv/db/db1.example").contains(R"("note": "db1.example")"));
    QVERIFY(fixture.text("/app/mail").contains("DB1.example:5432"));
    QVERIFY(fixture.text("/app/shop").contains("newer"));
}

void SearchPageTest::refusesInvalidResults()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/app/mail", applicationBody("mail", R"({"cache": 60})"));
    fixture.rest().put("/srv/db/db1.example", hostBody("db1.example", R"(, "ttl": 60)"));
    QVERIFY(fixture.search(u": 60"_s, 3));
    fixture.replaceWith(u": \"x\""_s);
    const PlanReview review(fixture.window);
    QVERIFY(review.isOpen());
    QCOMPARE(review.rows().size(), 3);
    QCOMPARE(review.rows().filter(u"/srv/db/db1.example"_s).filter(u"duration must be"_s).size(), 1);
    review.cancel();

    QVERIFY(fixture.search(u"cache\":"_s, 2));
    fixture.replaceWith(u"cache"_s);
    const PlanReview invalid(fixture.window);
    QVERIFY(invalid.isOpen() && !invalid.canSend());
}

void SearchPageTest::replacesATextInFilesAndUndoesIt()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/app/a", R"({"name": "a", "config": 1, "note": "old"})");
    fixture.rest().put("/app/a/config?format=yaml", yamlFile());
    fixture.rest().put("/app/b/config?format=text", fragileFile());
    fixture.rest().put("/app/c", applicationBody("c", R"({"z": "old", "a": 1.10})"));
    QVERIFY(fixture.search(u"old"_s, 3));
    QVERIFY(fixture.sendReplacement(u"x\\y"_s));
    QVERIFY(fixture.waitForMatches(0));
    QCOMPARE(fixture.rest().get("/app/a/config").body, yamlFile().replace("Old", "x\\y").replace("old", "x\\y"));
    QVERIFY(fixture.text("/app/a").contains(R"("zone": "x\\y.example")"));
    QVERIFY(fixture.text("/app/a").contains(R"("note": "x\\y")"));
    QCOMPARE(fixture.rest().get("/app/b/config").body, fragileFile().replace("old", "x\\y"));
    QVERIFY(fixture.text("/app/c").simplified().contains(R"("z": "x\\y", "a": 1.10)"));

    QVERIFY(fixture.clickUndo());
    QVERIFY(PlanReview(fixture.window).send());
    QVERIFY(fixture.waitForMatches(3));
    QCOMPARE(fixture.rest().get("/app/a/config").body, yamlFile());
    QCOMPARE(fixture.rest().get("/app/b/config").body, fragileFile());
}

void SearchPageTest::refusesToDamageFiles()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    fixture.rest().put("/app/a/config?format=yaml", yamlFile());
    QVERIFY(fixture.search(u"nesoi_file"_s, 0));
    QVERIFY(fixture.search(u"\"rate\": 1"_s, 1)); // Only in the values.
    QVERIFY(!button(*fixture.page, u"replace"_s)->isEnabled());

    QVERIFY(fixture.search(u"Old.example"_s, 1));
    fixture.replaceWith(u"["_s);
    const PlanReview review(fixture.window);
    QVERIFY(review.isOpen());
    QVERIFY2(review.text().contains("line"_L1), qPrintable(review.text()));
    QVERIFY(!review.text().contains("format=text"_L1));
    QVERIFY(!review.canSend());
    review.cancel();

    fixture.rest().put("/app/a?restore=true", mismatchBody("a"));
    QVERIFY(fixture.search(u"zone"_s, 1));
    QVERIFY(!button(*fixture.page, u"replace"_s)->isEnabled());
}

QTEST_MAIN(SearchPageTest)

} // namespace tst_searchpage

#include "tst_searchpage.moc"
