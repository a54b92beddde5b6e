// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "consolefixture.h"
#include "editing/places.h"
#include "editing/resource/resourcebrowser.h"
#include "editor/diffview.h"
#include "editor/pane/codepane.h"
#include "keyedconsole.h"
#include "keyfile.h"
#include "pages/applications/applicationspage.h"
#include "pages/compare/comparedialog.h"
#include "pages/compare/comparewithdialog.h"
#include "pagewindow.h"
#include "planreview.h"
#include "reservedport.h"
#include "shell/banner/bannerstack.h"
#include "shell/connection/connectionband.h"
#include "signin.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenuBar>
#include <QPushButton>
#include <QRadioButton>
#include <QTreeWidget>
#include <QtTest>

namespace tst_comparedialog
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// A console that is connected to staging, and a node of production.
struct Fixture : ConsoleFixture {
    NodeProcess production;
    QStringList options; ///< Of production.
    CompareDialog *dialog = nullptr;

    [[nodiscard]] bool begin(bool isReadOnly = false)
    {
        if (!startNodes(1) || !production.start(options))
            return false;
        // The console saves both connections. It then stays connected to staging.
        const QString other = u"127.0.0.1:%1"_s.arg(production.port());
        console().window().connectTo({u"Production"_s, {other}, {}, Connection::Colour::Red, isReadOnly});
        console().window().connectTo({u"Staging"_s, {address(0)}, {}, Connection::Colour::Green});
        return waitUntil([this] { return console().catalog().progress().isComplete; });
    }
    /// Opens File → Compare With….
    [[nodiscard]] CompareWithDialog *choose()
    {
        MainWindow &window = console().window();
        window.menuBar()->findChild<QAction *>(u"compareWith"_s)->trigger();
        return window.findChild<CompareWithDialog *>();
    }
    void close()
    {
        if (dialog)
            std::exchange(dialog, nullptr)->reject();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }

    /// Compares an application of staging with another one.
    void chooseApplication(const QString &own, const QString &other, const QString &cluster)
    {
        close();
        MainWindow &window = console().window();
        window.open({pageId::applications, u"/app/"_s + own});
        window.findChild<QAction *>(u"applications.compare"_s)->trigger();
        auto *choice = openDialog<CompareWithDialog>(window);
        choice->findChild<QLineEdit *>(u"otherApplication"_s)->setText(other);
        choice->findChild<QComboBox *>(u"other"_s)->setCurrentText(cluster);
        takePicture(*choice, u"compare-choice"_s);
        QTest::keyClick(choice->focusWidget(), Qt::Key_Return);
        dialog = window.findChild<CompareDialog *>();
    }

    [[nodiscard]] bool comparePatterns(const QString &left, const QString &right)
    {
        close();
        CompareWithDialog *choice = choose();
        choice->findChild<QRadioButton *>(u"byPatterns"_s)->click();
        choice->findChild<QLineEdit *>(u"leftPattern"_s)->setText(left);
        choice->findChild<QLineEdit *>(u"rightPattern"_s)->setText(right);
        takePicture(*choice, u"compare-patterns-choice"_s);
        return compareAfter(choice);
    }

    /// Compares with production, which the dialog offers first.
    [[nodiscard]] bool compare() { return compareAfter(choose()); }
    [[nodiscard]] bool compareAfter(const CompareWithDialog *choice)
    {
        if (!choice)
            return false;
        choice->findChild<QPushButton *>(u"compare"_s)->click();
        return waitForComparison();
    }
    [[nodiscard]] bool waitForComparison()
    {
        dialog = console().window().findChild<CompareDialog *>();
        return dialog && waitUntil([this] { return summary().startsWith(u"Differences"_s); });
    }
    [[nodiscard]] QString summary() const { return dialog->findChild<QLabel *>(u"summary"_s)->text(); }
    [[nodiscard]] QStringList rows() const
    {
        QStringList rows;
        for (int row = 0; row < dialog->list().topLevelItemCount(); ++row) {
            const QTreeWidgetItem &item = *dialog->list().topLevelItem(row);
            rows << item.text(0) + u": "_s + item.text(1);
        }
        return rows;
    }
    [[nodiscard]] QPushButton &button(const QString &name) const { return *dialog->findChild<QPushButton *>(name); }
    /// Confirms the review of what would be written, and waits until it is written.
    [[nodiscard]] bool confirm() { return PlanReview(*dialog).send() && waitForComparison(); }
    [[nodiscard]] QString problem() const
    {
        const auto *label = dialog->findChild<QLabel *>(u"problem"_s);
        return label->isVisible() ? label->text() : QString();
    }
};

} // namespace

/// Tests the comparison of two clusters with the whole console.
class CompareDialogTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void anApplicationIsCopiedToProduction();
    void secretsStayBehind();
    void pinsStayBehind();
    void aFailedCopyIsNotReportedAsDone();
    void theOtherConnectionEndsWithTheOfferToUndo();
    void aNarrowTokenComparesWhatItMayRead();
    void aKeyIsCopiedToAnotherNameFormatAndCluster();
    void aMissingApplicationIsCreatedWithoutSecrets();
    void whatWasLeftOutIsNotChosenInTheNextCopy();
    void theMenuOfAnApplicationComparesOnlyThisOne();
    void severalResourcesAreCopiedBack();
    void differencesAreFiltered();
    void readOnlyClustersAreNotChanged();
    void filesAreCompared();
    void applicationsArePairedByPatterns();
    void aNameBelongsToTheNarrowerPattern();
    void pairsRespectPermissionsAndPolicies();
    void patternsAreChecked();
    void equalSidesAreNamed();
    void addressesAreChecked();
    void waitsForTheOtherCluster();
};

void CompareDialogTest::anApplicationIsCopiedToProduction()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    QVERIFY(fixture.put("/app/shop", applicationBody("shop", R"({"currency": "EUR"})")));
    QVERIFY(fixture.compare());
    QCOMPARE(fixture.rows(), QStringList{u"/app/shop: only in Staging"_s});
    QVERIFY(fixture.dialog->diff().removedLines() > 0);
    QVERIFY(!fixture.button(u"copyToLeft"_s).isEnabled()); // Production has no /app/shop.
    fixture.button(u"copyToRight"_s).click();
    const PlanReview review(*fixture.dialog);
    QVERIFY(review.isOpen());
    QCOMPARE(review.dialog().findChild<ConnectionBand *>()->accessibleName(), u"Production"_s);
    QVERIFY(review.text().contains(u"Copy to Production"_s));
    fixture.picture(u"compare-behind"_s);
    QVERIFY(fixture.confirm());
    QVERIFY(RestClient(fixture.production.port()).get("/app/shop").body.contains("EUR"));
    QVERIFY(fixture.rows().isEmpty());
}

void CompareDialogTest::secretsStayBehind()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    RestClient production(fixture.production.port());
    QVERIFY(fixture.put("/app/new", R"({"name": "new", "config": {"pool": 5, "password": "staging-1"},
                                        "for": {"web1": {"pool": 6}}})"));
    QVERIFY(fixture.put("/app/file/config?format=yaml", "# Ours\r\npool: 5\r\npassword: staging-2\r\n"));
    production.put("/app/file/config?format=yaml", "# Ours\r\npool: 1\r\npassword: real\r\n");
    // Each cluster knows of one secret.
    QVERIFY(fixture.put("/app/shop", applicationBody("shop", R"({"pool": 5, "a": "staging-3", "b": "staging-4"})")));
    QVERIFY(fixture.put("/app/shop/schema", R"({"properties": {"a": {"writeOnly": true}}})"));
    production.put("/app/shop", applicationBody("shop", R"({"pool": 1, "a": "real", "b": "real"})"));
    production.put("/app/shop/schema", R"({"properties": {"b": {"writeOnly": true}}})");
    QVERIFY(fixture.compare());
    for (int row = 0; row < 3; ++row) {
        fixture.dialog->list().setCurrentItem(fixture.dialog->list().topLevelItem(row));
        QString shown;
        for (const auto *pane : fixture.dialog->diff().findChildren<CodePane *>())
            shown += pane->text();
        QVERIFY2(shown.contains(u"pool"_s) && !shown.contains(u"staging-"_s) && !shown.contains(u"real"_s),
                 qPrintable(shown));
    }

    fixture.dialog->list().selectAll();
    fixture.dialog->list().topLevelItem(3)->setSelected(false); // The schema.
    fixture.button(u"copyToRight"_s).click();
    QVERIFY(fixture.confirm());
    QCOMPARE(production.get("/app/file/config").body, "# Ours\r\npool: 5\r\npassword: real\r\n"_ba);
    QCOMPARE(production.get("/app/new/config").body.simplified(), R"({ "pool": 5 })"_ba);
    QVERIFY(!production.get("/app/new").body.contains("web1"));
    QCOMPARE(production.get("/app/shop/config").body.simplified(), R"({ "pool": 5, "a": "real", "b": "real" })"_ba);
}

void CompareDialogTest::pinsStayBehind()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    QTemporaryFile file;
    QVERIFY(file.open());
    file.write(R"json({"nesoi_export": 1, "resources": {"/app/shop":
        {"name": "shop", "config": {"url": "nesoi-secret(db)"}, "nesoi_secrets": {"db": "0123456789abcdef"}}}})json");
    file.close();
    CompareWithDialog *choice = fixture.choose();
    QVERIFY(choice);
    Q_EMIT choice->fileChosen(file.fileName());
    choice->reject();
    QVERIFY(fixture.waitForComparison());
    fixture.button(u"copyToLeft"_s).click();
    QVERIFY(PlanReview(*fixture.dialog).toggleChange(u"url"_s)); // A reference is copied only on request.
    QVERIFY(fixture.confirm());
    const QByteArray copied = RestClient(fixture.node(0).port()).get("/app/shop").body;
    QVERIFY2(copied.contains("nesoi-secret(db)") && !copied.contains("nesoi_secrets"), copied);
}

void CompareDialogTest::aFailedCopyIsNotReportedAsDone()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    QVERIFY(fixture.put("/app/shop", applicationBody("shop", "1")));
    QVERIFY(fixture.compare());
    fixture.button(u"copyToRight"_s).click();
    const PlanReview review(*fixture.dialog);
    QCOMPARE(RestClient(fixture.production.port()).put("/app/shop", applicationBody("shop", "2")).status, 201);
    QVERIFY(review.sendAndFail());
    QVERIFY(review.text().contains(u"Another user"_s));
    takePicture(review.dialog(), u"copy-failed"_s);
    review.cancel();
    QVERIFY(fixture.waitUntil([&] { return fixture.rows() == QStringList{u"/app/shop: different"_s}; }));
    QVERIFY(!fixture.isBannerShown(u"copied"_s));
    QVERIFY(!fixture.dialog->findChild<QLabel *>(u"copied"_s)->isVisible());
}

void CompareDialogTest::theOtherConnectionEndsWithTheOfferToUndo()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    QVERIFY(fixture.put("/app/shop", applicationBody("shop")));
    const auto connections = [&fixture] {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        return fixture.console().window().findChildren<ClusterClient *>().size();
    };
    QVERIFY(fixture.compare());
    fixture.button(u"copyToRight"_s).click();
    QVERIFY(fixture.confirm());
    const QPointer dialog(fixture.dialog);
    dialog->reject();
    QVERIFY(fixture.waitUntil([&] { return connections() == 1 && !dialog; }));
    QVERIFY(fixture.isBannerShown(u"copied to Production"_s));
    fixture.console().window().banners().clear();
    QVERIFY(fixture.waitUntil([&] { return connections() == 0; }));
}

void CompareDialogTest::aNarrowTokenComparesWhatItMayRead()
{
    KeyFile key;
    Fixture fixture;
    fixture.options = key.create() ? key.options() : QStringList();
    QVERIFY(fixture.begin());
    RestClient production(fixture.production.port());
    const QMap<QByteArray, QByteArray> equal{
        {"/app/mail", applicationBody("mail")},
        {"/app/mail/schema", "true"},
        {"/app/mail/web-hooks/ci", hookBody("ci", "http://" + fixture.address(0).toLatin1())},
        {"/app/shop", applicationBody("shop")},
        {"/srv/mail/mx1", hostBody("mx1")},
        {"/srv/mail/mx1/maintenance", "{}"}};
    for (const auto &[path, text] : equal.asKeyValueRange())
        QVERIFY(fixture.put(path, text) && production.put(path, text, adminField(key)).status == 201);
    QVERIFY(fixture.put("/app/new", applicationBody("new")));
    createToken(fixture.production.port(), key, "anonymous", R"({"/": "write", "/app/shop": "none"})");
    QVERIFY(fixture.compare());
    QCOMPARE(fixture.rows(), QStringList{u"/app/new: only in Staging"_s});
    QCOMPARE(fixture.summary(), u"Differences: 1 of 1 are shown. Equal: 5."_s);
    QVERIFY(fixture.problem().endsWith(u"only one side: /app/shop"_s));
    QTRY_VERIFY(showsText(*fixture.dialog, u"only some resources"_s));
    takePicture(*fixture.dialog, u"compare-narrow"_s);
    fixture.button(u"copyToRight"_s).click();
    QVERIFY(fixture.confirm());
    QCOMPARE(production.get("/app/new").status, 200);
    QVERIFY(showsText(*fixture.dialog, u"not everything could be compared"_s));

    fixture.chooseApplication(u"shop"_s, u"shop"_s, u"Production"_s);
    QTRY_VERIFY(fixture.problem().startsWith(u"shop (Production) could not be read"_s));
    QVERIFY(!fixture.dialog->diff().isVisible() && !fixture.button(u"copyToRight"_s).isEnabled());
}

void CompareDialogTest::aKeyIsCopiedToAnotherNameFormatAndCluster()
{
    KeyFile key;
    Fixture fixture;
    fixture.options = key.create() ? key.options() : QStringList();
    QVERIFY(fixture.begin() && fixture.put("/app/test/config?format=yaml", "host: test\nmax: 30\nseal: ours\n"));
    QVERIFY(fixture.put("/app/test/schema", R"({"properties": {"seal": {"writeOnly": true}}})"));
    RestClient production(fixture.production.port());
    QByteArray file = "host = 'real'\nmax = 20 # why\nseal = 'theirs'\n";
    production.put("/app/shop/config?format=toml", file, adminField(key));
    const QByteArray token = createToken(fixture.production.port(), key, "dana", R"({"/app/shop": "write"})");
    fixture.chooseApplication(u"test"_s, u"shop"_s, u"Production"_s);
    QVERIFY(enterToken(*fixture.dialog, token) && fixture.waitForComparison());
    for (const auto *pane : fixture.dialog->findChildren<CodePane *>())
        QVERIFY(!pane->text().contains(u"ours"_s) && !pane->text().contains(u"theirs"_s));
    takePicture(*fixture.dialog, u"compare-formats"_s);
    fixture.button(u"copyToRight"_s).click();
    QVERIFY(PlanReview(*fixture.dialog).toggleChange(u"max"_s) && fixture.confirm());
    QCOMPARE(production.get("/app/shop/config", adminField(key)).body, file.replace("20", "30"));

    fixture.close();
    QVERIFY(fixture.compare());
    QCOMPARE(fixture.rows(), QStringList{u"/app/shop: only in Production"_s});
}

void CompareDialogTest::aMissingApplicationIsCreatedWithoutSecrets()
{
    Fixture fixture;
    QVERIFY(fixture.begin() && fixture.put("/app/test/config?format=yaml", "max: 30\npassword: ours\n"));
    fixture.chooseApplication(u"test"_s, u"shop"_s, u"Staging"_s);
    QTRY_COMPARE(fixture.summary(), u"shop does not exist."_s);
    QVERIFY(!fixture.button(u"copyToLeft"_s).isEnabled());
    fixture.button(u"copyToRight"_s).click();
    QVERIFY(fixture.confirm());
    QCOMPARE(RestClient(fixture.node(0).port()).get("/app/shop/config").body, "max: 30\n"_ba);
}

void CompareDialogTest::whatWasLeftOutIsNotChosenInTheNextCopy()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    RestClient production(fixture.production.port());
    production.put("/app/shop/config?format=yaml", "host: real\nmax: 1\n");
    for (const QByteArray max : {"2", "3"}) {
        QVERIFY(fixture.put("/app/shop/config?format=yaml", "host: test\nmax: " + max + '\n') && fixture.compare());
        fixture.button(u"copyToRight"_s).click();
        QVERIFY(max == "3" || PlanReview(*fixture.dialog).toggleChange(u"host"_s));
        QVERIFY(fixture.confirm());
        QCOMPARE(production.get("/app/shop/config").body, "host: real\nmax: " + max + '\n');
        fixture.close();
    }
}

void CompareDialogTest::theMenuOfAnApplicationComparesOnlyThisOne()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    QVERIFY(fixture.put("/app/mail", applicationBody("mail")));
    QVERIFY(fixture.put("/app/shop", applicationBody("shop")));
    MainWindow &window = fixture.console().window();
    window.open({pageId::applications, u"/app/shop"_s});
    const ResourceBrowser &browser = window.findChild<ApplicationsPage *>()->browser();
    QAction *copy = browser.action(ResourceBrowser::Action::CopyToCluster);
    QVERIFY(fixture.waitUntil([&] { return copy->isEnabled(); }));
    copy->trigger();
    QVERIFY(fixture.compareAfter(window.findChild<CompareWithDialog *>()));
    QCOMPARE(fixture.rows(), QStringList{u"/app/shop: only in Staging"_s});
}

void CompareDialogTest::severalResourcesAreCopiedBack()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    RestClient production(fixture.production.port());
    for (const QByteArray name : {"a", "b", "c"})
        QCOMPARE(production.put("/app/" + name, applicationBody(name, "2")).status, 201);
    QVERIFY(fixture.put("/app/a", applicationBody("a", "1")));
    QVERIFY(fixture.put("/app/d", applicationBody("d")));
    QVERIFY(fixture.compare());
    QCOMPARE(fixture.rows(),
             (QStringList{u"/app/a: different"_s, u"/app/b: only in Production"_s, u"/app/c: only in Production"_s,
                          u"/app/d: only in Staging"_s}));
    fixture.dialog->list().selectAll();
    fixture.button(u"copyToLeft"_s).click();
    QVERIFY(fixture.confirm());
    QCOMPARE(namesIn(RestClient(fixture.node(0).port()).get("/app")), (QByteArrayList{"a", "b", "c", "d"}));
    QCOMPARE(fixture.rows(), QStringList{u"/app/d: only in Staging"_s});
}

void CompareDialogTest::differencesAreFiltered()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    QVERIFY(fixture.put("/app/mail", applicationBody("mail")));
    QVERIFY(fixture.put("/app/shop", applicationBody("shop")));
    QVERIFY(fixture.put("/srv/shop/web1", hostBody("web1")));
    QVERIFY(fixture.put("/srv/shop/web1/maintenance", "{}"));
    QVERIFY(fixture.compare());
    QCOMPARE(fixture.rows().size(), 2);
    fixture.dialog->findChild<QCheckBox *>(u"hosts"_s)->click();
    QCOMPARE(fixture.rows().size(), 4);
    fixture.dialog->findChild<QLineEdit *>(u"filter"_s)->setText(u"Shop"_s);
    QCOMPARE(fixture.rows(),
             (QStringList{u"/app/shop: only in Staging"_s, u"/srv/shop/web1: only in Staging"_s,
                          u"/srv/shop/web1/maintenance: only in Staging"_s}));
    auto *kinds = fixture.dialog->findChild<QComboBox *>(u"kinds"_s);
    kinds->setCurrentText(u"only in Production"_s);
    QVERIFY(fixture.rows().isEmpty() && showsText(*fixture.dialog, u"No difference matches"_s));
    QVERIFY(!fixture.button(u"copyToRight"_s).isEnabled());
}

void CompareDialogTest::readOnlyClustersAreNotChanged()
{
    Fixture fixture;
    QVERIFY(fixture.begin(true));
    QVERIFY(fixture.put("/app/shop", applicationBody("shop", "1")));
    QCOMPARE(RestClient(fixture.production.port()).put("/app/shop", applicationBody("shop", "2")).status, 201);
    QVERIFY(fixture.compare());
    QCOMPARE(fixture.rows(), QStringList{u"/app/shop: different"_s});
    QVERIFY(fixture.button(u"copyToLeft"_s).isEnabled());
    QVERIFY(!fixture.button(u"copyToRight"_s).isEnabled());
    QVERIFY(fixture.button(u"copyToRight"_s).toolTip().contains(u"read-only"_s));
}

void CompareDialogTest::filesAreCompared()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    QVERIFY(fixture.put("/app/shop", applicationBody("shop", "1")));
    const QTemporaryDir folder;
    QFile file(folder.filePath(u"export.json"_s));
    QVERIFY(file.open(QFile::WriteOnly));
    file.write(R"({"nesoi_export": 1, "gaps": [{}], "resources": {"/app/shop": {"name": "shop", "config": 2}}})");
    file.close();
    CompareWithDialog *choice = fixture.choose();
    QVERIFY(choice);
    Q_EMIT choice->fileChosen(file.fileName());
    choice->reject();
    QVERIFY(fixture.waitForComparison());
    QCOMPARE(fixture.rows(), QStringList{u"/app/shop: different"_s});
    QVERIFY(fixture.problem().contains(u"incomplete"_s));
    QVERIFY(!fixture.button(u"copyToRight"_s).isVisible());
    fixture.button(u"copyToLeft"_s).click();
    QVERIFY(fixture.confirm());
    QVERIFY(fixture.rows().isEmpty());

    fixture.dialog->close();
    choice = fixture.choose();
    Q_EMIT choice->fileChosen(folder.filePath(u"missing.json"_s));
    QVERIFY(fixture.isBannerShown(u"could not be read"_s));
}

void CompareDialogTest::applicationsArePairedByPatterns()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    const QMap<QByteArray, QByteArray> files{{"staging-mail", "max: 1\n"},
                                             {"prod-mail", "max: 1\n"},
                                             {"staging-api", "max: 2\n"},
                                             {"prod-api", "max: 3\n"},
                                             {"staging-new", "max: 4\npassword: ours\n"},
                                             {"prod-old", "max: 5\n"},
                                             {"staging-shop", "host: test\nmax: 30\nseal: ours\n"},
                                             {"prod-shop", "host: real\nmax: 20\nseal: theirs\n"},
                                             {"shop", "max: 6\n"}};
    for (const auto &[name, file] : files.asKeyValueRange())
        QVERIFY(fixture.put("/app/" + name + "/config?format=yaml", file));
    QVERIFY(fixture.put("/app/prod-shop/schema", R"({"properties": {"seal": {"writeOnly": true}}})"));
    QVERIFY(fixture.comparePatterns(u"staging-*"_s, u"/app/prod-*"_s));
    QCOMPARE(fixture.rows(),
             (QStringList{u"api: different"_s, u"new: only in staging-*"_s, u"old: only in prod-*"_s,
                          u"shop: different"_s}));
    QVERIFY(fixture.summary().endsWith(u"Equal: 1."_s));

    QTreeWidget &list = fixture.dialog->list();
    list.setCurrentItem(list.topLevelItem(3));
    for (const auto *pane : fixture.dialog->findChildren<CodePane *>())
        QVERIFY(!pane->text().contains(u"ours"_s) && !pane->text().contains(u"theirs"_s));
    takePicture(*fixture.dialog, u"compare-patterns"_s);
    QVERIFY(click(*fixture.dialog, u"Copy to prod-shop…"_s));
    QVERIFY(PlanReview(*fixture.dialog).toggleChange(u"max"_s) && fixture.confirm());

    list.setCurrentItem(list.topLevelItem(1));
    QVERIFY(!fixture.button(u"copyToLeft"_s).isEnabled());
    QVERIFY(click(*fixture.dialog, u"Copy to prod-new…"_s) && fixture.confirm());
    list.setCurrentItem(list.topLevelItem(0));
    QVERIFY(click(*fixture.dialog, u"Copy to staging-api…"_s));
    QVERIFY(PlanReview(*fixture.dialog).toggleChange(u"max"_s) && fixture.confirm());
    QVERIFY(fixture.summary().endsWith(u"Equal: 2."_s));

    QMap<QByteArray, QByteArray> expected = files;
    expected.insert(
        {{"prod-shop", "host: real\nmax: 30\nseal: theirs\n"}, {"prod-new", "max: 4\n"}, {"staging-api", "max: 3\n"}});
    RestClient rest(fixture.node(0).port());
    QCOMPARE(namesIn(rest.get("/app")), expected.keys());
    for (const auto &[name, file] : expected.asKeyValueRange())
        QCOMPARE(rest.get("/app/" + name + "/config").body, file);
}

void CompareDialogTest::aNameBelongsToTheNarrowerPattern()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    for (const QByteArray name : {"shop", "shop-test"})
        QVERIFY(fixture.put("/app/" + name, applicationBody(name)));
    QVERIFY(fixture.comparePatterns(u"*-test"_s, u"*"_s));
    QVERIFY(showsText(*fixture.dialog, u"Equal: 1 pair"_s));
    QVERIFY(fixture.comparePatterns(u"a-*"_s, u"b-*"_s));
    QVERIFY(showsText(*fixture.dialog, u"No application matches a-* or b-*"_s));

    // The other side would need an empty name.
    QVERIFY(fixture.comparePatterns(u"*"_s, u"shop*"_s));
    QCOMPARE(fixture.rows().value(0), u"shop: only in shop*"_s);
    QVERIFY(!fixture.button(u"copyToLeft"_s).isEnabled() && !fixture.button(u"copyToRight"_s).isEnabled());
}

void CompareDialogTest::pairsRespectPermissionsAndPolicies()
{
    KeyedConsole fixture;
    QVERIFY(fixture.start());
    for (const QByteArray name : {"staging-mail", "prod-mail", "staging-shop", "prod-shop"})
        QVERIFY(fixture.write("/app/" + name + "/config?format=yaml", "host: " + name + '\n'));
    QVERIFY(fixture.write("/policies/prod", R"({"name": "prod", "covers": "/app/prod-*", "approvals": 1})"));
    QVERIFY(fixture.signIn(R"({"/app/staging-*": "read", "/app/prod-shop": "write"})"));
    Q_EMIT fixture.window().compareRequested();
    const auto *choice = openDialog<CompareWithDialog>(fixture.window());
    choice->findChild<QRadioButton *>(u"byPatterns"_s)->click();
    QVERIFY(click(*choice, u"compare"_s));
    const auto *dialog = openDialog<CompareDialog>(fixture.window());
    QVERIFY(dialog && waitFor([&] { return showsText(*dialog, u"only one side: /app/staging-mail"_s); }));
    QCOMPARE(dialog->list().topLevelItemCount(), 1);
    QVERIFY(!click(*dialog, u"Copy to staging-shop…"_s) && click(*dialog, u"Copy to prod-shop…"_s));
    const PlanReview review(*dialog);
    QVERIFY(review.toggleChange(u"host"_s));
    QVERIFY2(review.text().contains(u"The policy “prod”"_s), qPrintable(review.text()));
    QVERIFY(!review.send()); // No instance can try the change.
    QCOMPARE(fixture.read("/app/prod-shop/config").body, "host: prod-shop\n"_ba);
}

void CompareDialogTest::patternsAreChecked()
{
    CompareWithDialog dialog(u"Staging"_s, {});
    dialog.show();
    const auto *compare = dialog.findChild<QPushButton *>(u"compare"_s);
    auto *pattern = dialog.findChild<QLineEdit *>(u"leftPattern"_s);
    for (const QString &text : {u""_s, u"test"_s, u"*-*"_s, u"a b*"_s, u"/srv/*"_s, u"prod-*"_s}) {
        pattern->setText(text);
        QVERIFY2(!compare->isEnabled() && showsText(dialog, u"must"_s), qPrintable(text));
    }
    pattern->setText(u"test-*"_s);
    QVERIFY(compare->isEnabled());
}

void CompareDialogTest::equalSidesAreNamed()
{
    Fixture fixture;
    QVERIFY(fixture.begin() && fixture.put("/app/shop", applicationBody("shop")));
    RestClient(fixture.production.port()).put("/app/shop", applicationBody("shop"));
    QVERIFY(fixture.compare() && showsText(*fixture.dialog, u"Equal: 1 resource"_s));
    fixture.chooseApplication(u"shop"_s, u"shop"_s, u"Production"_s);
    QVERIFY(fixture.waitForComparison() && showsText(*fixture.dialog, u"applications are equal"_s));
    fixture.close();
    QVERIFY(fixture.put("/srv/shop/web1", hostBody("web1")));
    QVERIFY(fixture.compare() && showsText(*fixture.dialog, u"Only the hosts differ"_s));
}

void CompareDialogTest::addressesAreChecked()
{
    CompareWithDialog dialog(u"Staging"_s, {{u"Production"_s, {u"10.0.0.1:6553"_s}}});
    const QSignalSpy chosen(&dialog, &CompareWithDialog::clusterChosen);
    dialog.show();
    auto *compare = dialog.findChild<QPushButton *>(u"compare"_s);
    auto *other = dialog.findChild<QComboBox *>(u"other"_s);
    QVERIFY(compare->isEnabled());
    other->setEditText(u"10.0.0.300"_s);
    QVERIFY(!compare->isEnabled());
    other->setEditText(u"10.0.0.1"_s); // The address of production.
    QTest::keyClick(other, Qt::Key_Return);
    QCOMPARE(chosen.size(), 1);
    QCOMPARE(chosen.first().first().value<Connection>().name, u"Production"_s);
}

void CompareDialogTest::waitsForTheOtherCluster()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    const quint16 port = fixture.production.port();
    fixture.production.kill();
    const ReservedPort reserved(port);
    CompareWithDialog *choice = fixture.choose();
    QVERIFY(choice);
    choice->findChild<QPushButton *>(u"compare"_s)->click();
    fixture.dialog = fixture.console().window().findChild<CompareDialog *>();
    QVERIFY(fixture.dialog);
    QVERIFY(fixture.waitUntil([&] { return showsText(*fixture.dialog, u"Nothing is listening"_s); }));
    QVERIFY(showsText(*fixture.dialog, u"Cannot reach Production"_s));
    QVERIFY(fixture.production.start({u"--port"_s, QString::number(port)}));
    QVERIFY(fixture.waitForComparison());
}

QTEST_MAIN(CompareDialogTest)

} // namespace tst_comparedialog

#include "tst_comparedialog.moc"
