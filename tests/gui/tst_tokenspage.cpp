// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "editing/collection/requestdialog.h"
#include "editing/places.h"
#include "editing/resource/createdialog.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editor/jsoneditor.h"
#include "keyedconsole.h"
#include "keyfile.h"
#include "pages/applications/applicationspage.h"
#include "pages/search/searchpage.h"
#include "pages/tokens/tokenspage.h"
#include "pagewindow.h"
#include "planreview.h"
#include "restclient.h"
#include "runninginstance.h"
#include "signin.h"

#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QFile>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPointer>
#include <QSpinBox>
#include <QTemporaryDir>
#include <QTreeWidget>

namespace tst_tokenspage
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// A node with a cluster key, and a page of a console with the administrator's token.
struct Fixture : PageWindow {
    KeyFile key;

    [[nodiscard]] bool begin() { return key.create() && node.start(key.options()) && connectWith(key.adminToken()); }
    [[nodiscard]] bool connectWith(const QByteArray &token)
    {
        client.connectTo({address()}, {.token = token});
        return waitUntilRead() && waitFor([this] { return client.ownToken().has_value(); });
    }
    [[nodiscard]] ApiResponse send(const ApiRequest &request)
    {
        std::optional<ApiResponse> result;
        client.send(request, &window, [&result](const ApiResponse &response) { result = response; }).detach();
        (void)waitFor([&result] { return result.has_value(); });
        return result.value_or(ApiResponse());
    }
    /// Shows the page, and opens its dialog for a new token.
    [[nodiscard]] TokensPage *beginNewToken()
    {
        auto *page = new TokensPage(context);
        show(page);
        page->create();
        return page;
    }
    /// Writes like another administrator.
    [[nodiscard]] ApiResponse put(const ResourcePath &path, const QByteArray &body)
    {
        return send({.method = ApiRequest::Method::Put, .path = path.text(), .body = body});
    }
};

template <typename Widget>
Widget &child(const QWidget &within, const QString &name)
{
    return *within.findChild<Widget *>(name);
}

QString cell(const TokensPage &page, int row, int column)
{
    const QTreeWidgetItem *item = child<QTreeWidget>(page, u"tokens"_s).topLevelItem(row);
    return item ? item->text(column) : QString();
}

/// Confirms the difference before a change is sent.
bool confirmReview(const QWidget &within)
{
    return PlanReview(within).send();
}

const ResourcePath shop = *ResourcePath::parse("/app/shop");
const QString instanceRules
    = u"/app/shop: read, /app/shop/web-hooks: none, /srv/shop: write, /srv/shop/web-hooks: none"_s;
const ResourcePath ci = *ResourcePath::tokens().member("ci");

} // namespace

/// Tests the page for tokens, and what the console does with a token that may only read.
class TokensPageTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void givesAnApplicationATokenForItsConfiguration();
    void offersATokenForTheShownApplication();
    void anInstanceStartsWithItsToken();
    void anotherPresetKeepsWhatTheUserHasEntered();
    void createsATokenWithOtherRules();
    void offersToStoreSecrets();
    void doesNotSendInvalidRules();
    void changesRules();
    void showsTheSecretOfATokenThatIsCreatedAgain();
    void showsARevokedTokenAndItsNewSecret();
    void keepsTrustAndQuota();
    void rotatesWithAndWithoutAnOverlap();
    void marksTheTokensThatCauseTheBadge();
    void deletesAToken();
    void openClusterHasNoTokens();
    void editorsAreReadOnlyWithoutWriteAccess();
    void replacementNamesWhatTheTokenMayNotChange();
};

void TokensPageTest::givesAnApplicationATokenForItsConfiguration()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    QCOMPARE(fixture.put(shop, R"({"name": "shop", "config": 1})").status, 201);
    QCOMPARE(fixture.put(*ResourcePath::parse("/app/bank"), R"({"name": "bank", "config": 1})").status, 201);
    QVERIFY(waitFor([&] { return fixture.catalog.applications().size() == 2; }));
    auto *page = new TokensPage(fixture.context);
    fixture.show(page);
    QVERIFY(waitFor([&] { return click(*page, u"New Token…"_s); }));
    auto *dialog = openDialog<CreateDialog>(*page);
    QVERIFY(dialog);
    QVERIFY(waitFor([&] { return QApplication::focusWidget() != nullptr; }));
    QTest::keyClicks(QApplication::focusWidget(), u"shop"_s);
    QCOMPARE(dialog->name().text(), u"shop"_s);
    QVERIFY(waitFor([&] { return child<QLineEdit>(*dialog, u"memberName"_s).text() == u"/app/shop"_s; }));
    takePicture(*dialog, u"token-new"_s);
    QVERIFY(waitFor([&] { return click(*dialog, u"create"_s); }));

    auto *secret = openDialog<QMessageBox>(*page);
    QVERIFY(secret);
    QVERIFY(secret->informativeText().startsWith("nesoi_"_L1));
    takePicture(*secret, u"token-secret"_s);
    QVERIFY(click(*secret, u"Copy and Close"_s));
    QVERIFY(waitFor([&] { return cell(*page, 0, 0) == "shop"_L1; }));
    QCOMPARE(cell(*page, 0, 1), instanceRules);
    QVERIFY(waitFor([&] { return page->editor().base().has_value(); }));
    takePicture(fixture.window, u"tokens"_s);
    QVERIFY(fixture.connectWith(QApplication::clipboard()->text().toLatin1()));
    QCOMPARE(fixture.client.ownToken()->name, "shop"_ba);
    QCOMPARE(fixture.send(ApiRequest::get(shop)).status, 200);
    QCOMPARE(fixture.send(ApiRequest::get(*ResourcePath::parse("/app/bank"))).status, 403);
    QCOMPARE(fixture.put(shop, R"({"name": "shop", "config": 2})").status, 403);
}

void TokensPageTest::offersATokenForTheShownApplication()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    QCOMPARE(fixture.put(shop, R"({"name": "shop", "config": 1})").status, 201);
    auto *applications = new ApplicationsPage(fixture.context);
    fixture.show(applications);
    QVERIFY(!applications->newTokenAction()->isEnabled());
    applications->browser().show(shop);
    QVERIFY(applications->newTokenAction()->isEnabled());
    applications->newTokenAction()->trigger();
    QCOMPARE(fixture.created, (QList<Place>{{pageId::tokens, u"/app/shop"_s}}));

    auto *page = new TokensPage(fixture.context);
    fixture.show(page);
    page->create(u"/app/shop"_s);
    auto *dialog = openDialog<CreateDialog>(*page);
    QVERIFY(dialog);
    QTRY_VERIFY(button(*dialog, u"create"_s)->isEnabled());
    QTest::keyClick(dialog, Qt::Key_Return);
    QVERIFY(waitFor([&] { return cell(*page, 0, 1) == instanceRules; }));
}

void TokensPageTest::anInstanceStartsWithItsToken()
{
    KeyedConsole fixture;
    QVERIFY(fixture.start() && fixture.write("/secrets/db", "hunter2"));
    QVERIFY(fixture.write("/app/shop/config?format=text", "password nesoi-secret(db)\n") && fixture.signIn());
    fixture.window().open({pageId::tokens});
    fixture.window().findChild<TokensPage *>()->create(u"/app/shoe"_s);
    auto *dialog = openDialog<CreateDialog>(fixture.window());
    QTRY_VERIFY(showsText(*dialog, u"No secrets were added"_s));
    child<QLineEdit>(*dialog, u"application"_s).setText(u"shop"_s);
    QVERIFY(!button(*dialog, u"create"_s)->isEnabled());
    QTRY_VERIFY(button(*dialog, u"create"_s)->isEnabled());
    QVERIFY(std::ranges::count(dialog->findChildren<QLineEdit *>(), u"/secrets/db"_s, &QLineEdit::text) > 0);
    takePicture(*dialog, u"token-preset"_s);
    QVERIFY(click(*dialog, u"create"_s));
    const QPointer secret = openDialog<QMessageBox>(fixture.window());
    QVERIFY(secret && click(*secret, u"Save as Context File…"_s));
    auto *chooser = openDialog<QFileDialog>(*secret);
    QVERIFY(chooser && secret->isVisible());
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"shop's token.context"_s);
    child<QLineEdit>(*chooser, u"fileNameEdit"_s).setText(file);
    static_cast<QDialog *>(chooser)->accept();
    QTRY_VERIFY(!secret);
    QVERIFY(!QFile::permissions(file).testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
    auto *saved = openDialog<QMessageBox>(fixture.window());
    QVERIFY(saved);
    takePicture(*saved, u"token-command"_s);
    QVERIFY(click(*saved, u"Copy and Close"_s));

    const RunningInstance instance(QApplication::clipboard()->text().replace(u"PROGRAM"_s, u"sleep 900"_s));
    QTRY_VERIFY(fixture.read("/srv/shop").body.contains("using"));
    QCOMPARE(instance.file(), "password hunter2\n"_ba);
}

void TokensPageTest::anotherPresetKeepsWhatTheUserHasEntered()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    auto *page = fixture.beginNewToken();
    auto *dialog = openDialog<CreateDialog>(*page);
    dialog->name().setText(u"deploy"_s);
    child<QLineEdit>(*dialog, u"memberName"_s).setText(u"/srv/mail"_s);
    child<QLineEdit>(*dialog, u"application"_s).setText(u"shop-*"_s);
    auto &preset = child<QComboBox>(*dialog, u"preset"_s);
    for (const QString &role : {u"oncall"_s, u"prometheus"_s, u"reader"_s, u"ci"_s})
        preset.setCurrentIndex(preset.findData(role));
    QVERIFY(click(*dialog, u"create"_s));
    QTRY_COMPARE(cell(*page, 0, 0), u"deploy"_s);
    QCOMPARE(cell(*page, 0, 1), u"/app/shop-*: write, /srv/mail: read"_s);
}

void TokensPageTest::createsATokenWithOtherRules()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    auto *page = fixture.beginNewToken();
    auto *dialog = openDialog<CreateDialog>(*page);
    QVERIFY(dialog);
    dialog->name().setText(u"ci"_s);
    child<QLineEdit>(*dialog, u"memberName"_s).setText(u"/app/shop*"_s);
    child<QComboBox>(*dialog, u"memberValue"_s).setCurrentIndex(1);
    QVERIFY(!showsText(*dialog, u"cannot change"_s));
    QVERIFY(click(*dialog, u"create"_s));
    QVERIFY(waitFor([&] { return cell(*page, 0, 1) == "/app/shop*: write"_L1; }));
}

void TokensPageTest::offersToStoreSecrets()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    auto *page = fixture.beginNewToken();
    auto *dialog = openDialog<CreateDialog>(*page);
    QVERIFY(dialog);
    dialog->name().setText(u"ci"_s);
    child<QLineEdit>(*dialog, u"memberName"_s).setText(u"/secrets/prod-*"_s);
    child<QComboBox>(*dialog, u"memberValue"_s).setCurrentText(u"store (only secrets)"_s);
    QVERIFY(click(*dialog, u"create"_s));
    QVERIFY(waitFor([&] { return cell(*page, 0, 1) == "/secrets/prod-*: store"_L1; }));
}

void TokensPageTest::doesNotSendInvalidRules()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    auto *page = fixture.beginNewToken();
    auto *dialog = openDialog<CreateDialog>(*page);
    QVERIFY(dialog);
    dialog->name().setText(u"ci"_s);
    auto &path = child<QLineEdit>(*dialog, u"memberName"_s);
    path.setText(u"shop"_s);
    QVERIFY(click(*dialog, u"create"_s));
    QVERIFY(dialog->isVisible());
    QVERIFY(path.hasFocus());
    QVERIFY(child<QLabel>(*dialog, u"fieldProblem"_s).text().startsWith("A rule needs the path"_L1));
    takePicture(*dialog, u"token-invalid-rule"_s);
    path.setText(u"/app/shop"_s);
    QVERIFY(waitFor([&] { return !child<QLabel>(*dialog, u"fieldProblem"_s).isVisible(); }));
    dialog->name().setText(u"admin"_s); // Reserved.
    QVERIFY(click(*dialog, u"create"_s));
    QVERIFY(waitFor([&] {
        return child<QLabel>(*dialog, u"writeProblem"_s).isVisible()
            || child<QLabel>(*dialog, u"formProblem"_s).isVisible();
    }));
    QVERIFY(dialog->isVisible());
}

void TokensPageTest::changesRules()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    auto *page = new TokensPage(fixture.context);
    fixture.show(page);
    QCOMPARE(fixture.put(ci, R"({"name": "ci", "allow": {"/srv": "read"}})").status, 201);
    const ResourceEditor &editor = page->editor();
    QVERIFY(waitFor([&] { return editor.base().has_value(); }));
    QCOMPARE(child<QLineEdit>(editor, u"memberName"_s).text(), u"/srv"_s);
    QVERIFY(click(editor, u"addMember"_s));
    editor.findChildren<QLineEdit *>(u"memberName"_s).last()->setText(u"/app"_s);
    child<QCheckBox>(editor, u"expires"_s).setChecked(true);
    QVERIFY(editor.json().text().contains("\"/app\": \"read\""));
    takePicture(fixture.window, u"token-edited"_s);
    QVERIFY(click(editor, u"save"_s));
    QVERIFY(confirmReview(*page));
    QVERIFY(waitFor([&] { return cell(*page, 0, 1) == "/app: read, /srv: read"_L1; }));
    QVERIFY(cell(*page, 0, 2) != "never"_L1);
    QVERIFY(!page->findChild<QMessageBox *>()); // The secret stays the same.
}

void TokensPageTest::showsTheSecretOfATokenThatIsCreatedAgain()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    auto *page = new TokensPage(fixture.context);
    fixture.show(page);
    QCOMPARE(fixture.put(ci, R"({"name": "ci", "allow": {"/srv": "read"}})").status, 201);
    QVERIFY(waitFor([&] { return page->editor().base().has_value(); }));
    QVERIFY(fixture.send(ApiRequest::remove(ci, {})).ok());
    QVERIFY(waitFor([&] { return click(*page, u"Create again…"_s); }));
    QVERIFY(confirmReview(*page));
    auto *secret = openDialog<QMessageBox>(*page);
    QVERIFY(secret);
    QVERIFY(secret->informativeText().startsWith("nesoi_"_L1));
    QVERIFY(!page->editor().json().text().contains("nesoi_"));
}

void TokensPageTest::showsARevokedTokenAndItsNewSecret()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    // Another node creates the same token between two writes. A restore makes its version known.
    const QByteArray body = R"({"name": "ci", "allow": {"/srv": "read"}})";
    const QByteArray authorization = "Authorization: Bearer " + fixture.key.adminToken() + "\r\n";
    NodeProcess other;
    QVERIFY(other.start(fixture.key.options()));
    QCOMPARE(fixture.put(ci, body).status, 201);
    QCOMPARE(RestClient(other.port()).put(ci.text(), body, authorization).status, 201);
    QCOMPARE(other.terminate(), 0);
    QCOMPARE(fixture.put(ci, body).status, 200);
    QFile backup(other.dataFile());
    QVERIFY(backup.open(QIODevice::ReadOnly));
    QCOMPARE(RestClient(fixture.node.port()).post("/restore", backup.readAll(), authorization).status, 200);

    auto *page = new TokensPage(fixture.context);
    fixture.show(page);
    QVERIFY(waitFor([&] { return cell(*page, 0, 2) == "secret revoked"_L1 && page->editor().base().has_value(); }));
    child<QLineEdit>(page->editor(), u"memberName"_s).setText(u"/app"_s);
    QVERIFY(click(page->editor(), u"save"_s));
    QVERIFY(confirmReview(*page));
    auto *secret = openDialog<QMessageBox>(*page);
    QVERIFY(secret);
    QVERIFY(secret->informativeText().startsWith("nesoi_"_L1));
    QVERIFY(waitFor([&] { return cell(*page, 0, 2) == "never"_L1; }));
}

void TokensPageTest::keepsTrustAndQuota()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    const QByteArray issuer = "https://127.0.0.1:" + QByteArray::number(fixture.node.port());
    const ApiResponse created = fixture.put(ci,
                                            R"({"name": "ci", "allow": {"/srv/shop/{sub}": "read"}, "quota": 1000000,
        "trust": {"audience": "nesoi", "claims": {"ref": ["main", "next"]}, "issuer": ")"
                                                + issuer + "\"}}");
    QCOMPARE(created.status, 201);
    auto *page = new TokensPage(fixture.context);
    fixture.show(page);
    QTRY_VERIFY(showsText(*page, u"also has “trust”"_s));
    child<QComboBox>(page->editor(), u"memberValue"_s).setCurrentIndex(1);
    QVERIFY(click(page->editor(), u"save"_s) && confirmReview(*page));
    QTRY_COMPARE(cell(*page, 0, 1), u"/srv/shop/{sub}: write"_s);
    const Token stored = *parseToken(fixture.send(ApiRequest::get(ci)).body);
    QVERIFY(stored.trust && stored.trust == parseToken(created.body)->trust);
    QCOMPARE(stored.quota, 1'000'000);
    QVERIFY(!button(*page, u"Rotate…"_s)->isEnabled());
}

void TokensPageTest::rotatesWithAndWithoutAnOverlap()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    QByteArray previous = createToken(fixture.node.port(), fixture.key, "ci", R"({"/": "read"})");
    const auto statusWith = [&](const QByteArray &secret) {
        return RestClient(fixture.node.port()).get("/", "Authorization: Bearer " + secret + "\r\n").status;
    };
    auto *page = new TokensPage(fixture.context);
    fixture.show(page);
    for (const int minutes : {60, 0}) {
        QVERIFY(waitFor([&] { return click(*page, u"Rotate…"_s); }));
        auto *dialog = openDialog<RequestDialog>(*page);
        QVERIFY(dialog);
        takePicture(*dialog, u"token-rotate"_s);
        child<QSpinBox>(*dialog, u"overlap"_s).setValue(minutes);
        if (minutes == 0)
            QTest::keyClicks(dialog->focusWidget(), u"ticket 7"_s);
        QVERIFY(click(*dialog, u"send"_s));
        auto *secret = openDialog<QMessageBox>(*page);
        QVERIFY(secret && secret->informativeText().toLatin1() != previous);
        QCOMPARE(statusWith(previous), minutes > 0 ? 200 : 401);
        previous = secret->informativeText().toLatin1();
        QCOMPARE(statusWith(previous), 200);
        secret->close();
    }
    const QByteArray history = fixture.send({.path = "/tokens/ci/history"}).body;
    QVERIFY2(history.contains("overlap of 3600 s") && history.contains("ticket 7"), history.constData());
}

void TokensPageTest::marksTheTokensThatCauseTheBadge()
{
    KeyedConsole f;
    QVERIFY(f.start() && f.signIn());
    f.window().resize(1280, 720);
    f.window().open({pageId::tokens});
    const auto put = [&f](const QByteArray &name, int hours) {
        return f.write("/tokens/" + name, expiringTokenBody(name, std::chrono::hours(hours)));
    };
    const auto marked = [&f] {
        QStringList names;
        for (QTreeWidgetItemIterator row(f.window().findChild<QTreeWidget *>(u"tokens"_s)); *row; ++row) {
            if (!(*row)->icon(2).isNull())
                names << (*row)->text(0);
        }
        return names;
    };
    QVERIFY(put("late", 10'000) && put("past", -1));
    QTRY_COMPARE(marked(), QStringList{u"past"_s});
    QCOMPARE(f.column("tokens", 2).last(), u"expired"_s);
    f.picture(u"tokens-expired"_s);
    QVERIFY(put("past", 10'000));
    QTRY_COMPARE(marked(), QStringList());
}

void TokensPageTest::deletesAToken()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    auto *page = new TokensPage(fixture.context);
    fixture.show(page);
    QCOMPARE(fixture.put(ci, R"({"name": "ci", "allow": {"/srv": "read"}})").status, 201);
    QVERIFY(waitFor([&] { return page->deleteAction()->isEnabled(); }));
    page->deleteAction()->trigger();
    const PlanReview review(*page);
    QVERIFY(review.isOpen());
    QVERIFY(review.send());
    QVERIFY(fixture.waitForBanner(u"ci was deleted"_s));
    QVERIFY(waitFor([&] { return cell(*page, 0, 0).isEmpty(); }));
}

void TokensPageTest::openClusterHasNoTokens()
{
    PageWindow window;
    QVERIFY(window.start());
    auto *page = new TokensPage(window.context);
    window.show(page);
    QVERIFY(!page->newAction()->isEnabled());
    QVERIFY(waitFor([&] {
        const QList<QLabel *> labels = page->findChildren<QLabel *>();
        return std::ranges::any_of(labels, [](const QLabel *label) {
            return label->isVisible() && label->text() == "This cluster is open to everyone"_L1;
        });
    }));
    takePicture(window.window, u"tokens-open"_s);
}

void TokensPageTest::editorsAreReadOnlyWithoutWriteAccess()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    QCOMPARE(fixture.put(shop, R"({"name": "shop", "config": 1})").status, 201);
    const ApiResponse created
        = fixture.put(*ResourcePath::tokens().member("guest"), R"({"name": "guest", "allow": {"/": "read"}})");
    const QString secret = QJsonDocument::fromJson(created.body).object().value("token"_L1).toString();
    QVERIFY(fixture.connectWith(secret.toLatin1()));
    auto *page = new ApplicationsPage(fixture.context);
    fixture.show(page);
    page->browser().show(shop);
    const ResourceEditor &editor = page->browser().editor();
    QVERIFY(waitFor([&] { return editor.base().has_value(); }));
    QVERIFY(editor.json().isReadOnly());
    QVERIFY(fixture.bannerTexts().contains(u"You can read this resource, but not change it"_s));
    QVERIFY(!page->browser().action(ResourceBrowser::Action::Delete)->isEnabled());
    takePicture(fixture.window, u"read-only"_s);
    QVERIFY(fixture.connectWith(fixture.key.adminToken()));
    QVERIFY(waitFor([&] { return !editor.base() || !editor.json().isReadOnly(); }));
}

void TokensPageTest::replacementNamesWhatTheTokenMayNotChange()
{
    Fixture fixture;
    QVERIFY(fixture.begin());
    for (const char *name : {"mail", "shop"}) {
        const ResourcePath path = *ResourcePath::applications().member(name);
        QCOMPARE(fixture.put(path, applicationBody(name, R"("db1.example")")).status, 201);
    }
    const ApiResponse created = fixture.put(*ResourcePath::tokens().member("guest"),
                                            R"({"name": "guest", "allow": {"/": "read", "/app/shop": "write"}})");
    const QString secret = QJsonDocument::fromJson(created.body).object().value("token"_L1).toString();
    QVERIFY(fixture.connectWith(secret.toLatin1()));
    auto *page = new SearchPage(fixture.context);
    fixture.show(page);
    page->select(u"db1.example"_s);
    QVERIFY(waitFor([&] { return button(*page, u"replace"_s)->isEnabled(); }));
    child<QLineEdit>(*page, u"replacement"_s).setText(u"db2.example"_s);
    QVERIFY(click(*page, u"replace"_s));
    const PlanReview review(*page);
    QVERIFY(review.canSend());
    QCOMPARE(review.rows().size(), 2);
    QCOMPARE(review.rows().filter(u"Your token has no write permission"_s).size(), 1);
    QVERIFY(review.rows().filter(u"Your token has no write permission"_s).first().startsWith("/app/mail"_L1));
    takePicture(review.dialog(), u"search-token"_s);
}

QTEST_MAIN(TokensPageTest)

} // namespace tst_tokenspage

#include "tst_tokenspage.moc"
