// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "app/contextimport.h"
#include "consolefixture.h"
#include "editing/places.h"
#include "editing/resource/createdialog.h"
#include "editing/resource/resourceeditor.h"
#include "editor/jsoneditor.h"
#include "needs.h"
#include "pages/applications/applicationspage.h"
#include "pages/tokens/tokenspage.h"
#include "publicfile.h"
#include "reservedport.h"
#include "shell/connection/connectiondialog.h"
#include "shell/connection/savedconnections.h"
#include "signin.h"

#include <QAbstractItemView>
#include <QAction>
#include <QComboBox>
#include <QDir>
#include <QFileDialog>
#include <QJsonArray>
#include <QJsonDocument>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QTemporaryFile>
#include <QtTest>

namespace tst_identity
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

QString addressOf(const NodeProcess &node)
{
    return u"127.0.0.1:%1"_s.arg(node.port());
}

Connection production(const QString &address)
{
    return {u"Production"_s, {address}, {}, Connection::Colour::Red, true};
}

bool hasRowWith(const QAbstractItemModel &model, const QString &part, const QModelIndex &parent = {})
{
    for (int row = 0; row < model.rowCount(parent); ++row) {
        for (int column = 0; column < model.columnCount(parent); ++column) {
            if (model.index(row, column, parent).data().toString().contains(part))
                return true;
        }
    }
    return false;
}

/// Returns whether a visible label or list has this text.
bool shows(const QWidget &window, const QString &part)
{
    return showsText(window, part)
        || std::ranges::any_of(window.findChildren<QAbstractItemView *>(), [&part](const QAbstractItemView *view) {
               return view->isVisible() && view->model() && hasRowWith(*view->model(), part);
           });
}

/// A console, and a node with a key that it can connect to.
struct Fixture : ConsoleFixture {
    KeyFile key;
    NodeProcess keyed;

    MainWindow &window() { return console().window(); }
    ClusterClient &client() { return console().client(); }
    void choose(const char *action) { window().findChild<QAction *>(QLatin1StringView(action))->trigger(); }
    [[nodiscard]] bool waitForToken(const QString &name)
    {
        return waitFor(
            [&] { return window().connectionState().token == name && console().catalog().progress().isComplete; });
    }
    [[nodiscard]] bool beginAsAdministrator(bool remember = false)
    {
        if (!key.create() || !keyed.start(key.options()))
            return false;
        window().connectTo({{}, {addressOf(keyed)}});
        return enterToken(window(), key.adminToken(), remember) && waitForToken(u"admin"_s)
            && waitFor([&] { return tokenFile().contains(key.adminToken()) == remember; });
    }
    [[nodiscard]] QByteArray tokenFile()
    {
        QFile file(QFileInfo(settings().fileName()).dir().filePath(u"tokens.ini"_s));
        return file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
    }
    [[nodiscard]] bool chooseContext(const QString &file)
    {
        // Only the dialog for signing in and the welcome page have these buttons.
        if (!click(window(), u"useContext"_s) && !click(window(), u"importContext"_s))
            choose("importContextFile");
        auto *dialog = openDialog<QFileDialog>(window());
        if (!dialog)
            return false;
        dialog->findChild<QLineEdit *>(u"fileNameEdit"_s)->setText(file);
        static_cast<QDialog *>(dialog)->accept();
        return true;
    }
    [[nodiscard]] bool importContext(const QString &address, const QByteArray &token)
    {
        const QJsonObject context{{u"nesoi_context"_s, 1},
                                  {u"nodes"_s, QJsonArray{QString(u"http://"_s + address)}},
                                  {u"token"_s, QString::fromLatin1(token)}};
        QTemporaryFile file;
        if (!file.open())
            return false;
        file.write(QJsonDocument(context).toJson());
        file.close();
        const auto *dialog = chooseContext(file.fileName()) ? openDialog<Dialog>(window()) : nullptr;
        return dialog && click(*dialog, u"import"_s);
    }
    /// Opens the application "shop", and returns whether its text contains this part.
    [[nodiscard]] bool opensShopWith(const QByteArray &part)
    {
        window().open({pageId::applications, u"/app/shop"_s});
        return waitFor([&] { return editor().path() && editor().json().text().contains(part); });
    }
    /// Creates the application "shop" with the value 1234, and changes it to 5678 in the editor.
    [[nodiscard]] bool editShop()
    {
        if (RestClient(keyed.port()).put("/app/shop", applicationBody("shop", "[1234]"), adminField(key)).status != 201
            || !opensShopWith("1234"))
            return false;
        editor().json().replaceText(TextRange{editor().json().text().indexOf("1234"), 4}, "5678");
        return true;
    }
    ResourceEditor &editor() { return *window().findChild<ApplicationsPage *>()->findChild<ResourceEditor *>(); }
    /// Creates the token "ann", or changes its expiry. Returns its secret if it is new.
    QByteArray putExpiringToken(int seconds)
    {
        const QByteArray body = expiringTokenBody("ann", std::chrono::seconds(seconds));
        return jsonOf(RestClient(keyed.port()).put("/tokens/ann", body, adminField(key)))
            .value(u"token")
            .toString()
            .toLatin1();
    }
    [[nodiscard]] bool open(const Connection &connection)
    {
        choose("disconnect");
        window().connectTo(connection);
        return waitFor([this] { return client().isOnline(); });
    }
};

} // namespace

/// Signs in and out, and recognises clusters, with the whole console and real nodes.
class IdentityTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { qputenv("DBUS_SESSION_BUS_ADDRESS", "disabled:"); } // Keeps tokens out of your keyring.
    void aMistypedTokenDoesNotReplaceAWorkingOne();
    void aRememberedTokenIsUsedUntilTheUserSignsOut();
    void signingOutDeletesTheTokensOfTypedAddresses();
    void removingAConnectionDeletesItsToken();
    void anAnonymousUserCanSignInAndKeepsDrafts();
    void nothingThatThePreviousTokenReadStays();
    void newRulesOfTheTokenApplyAtOnce();
    void aNewTokenForAnUnknownApplicationGetsAHint();
    void importsAContext();
    void aNewContextKeepsTheDraftsOfAnExpiredToken();
    void aContextOfAnotherClusterGetsNoDrafts();
    void checksAContext();
    void saysThatTheTokenHasExpired();
    void offersToUseHttps();
    void savedMembersReplaceADeadNode();
    void anotherClusterAtTheAddressOfAFormerMemberIsIgnored();
    void aClusterIsRecognisedAtAnotherAddress();
    void aSavedTokenIsNotSentToATypedAddress();
    void marksAreThoseOfTheClusterThatResponds();
};

void IdentityTest::aMistypedTokenDoesNotReplaceAWorkingOne()
{
    Fixture fixture;
    QVERIFY(fixture.beginAsAdministrator(true));
    createToken(fixture.keyed.port(), fixture.key, "anonymous", R"({"/": "read"})");
    fixture.appearance().choose(Appearance::Choice::Dark);
    fixture.choose("signIn");
    QVERIFY(enterToken(fixture.window(), "nesoi_0123"));
    auto *dialog = openDialog<SignInDialog>(fixture.window());
    QVERIFY(waitFor([&] { return showsText(*dialog, u"doesn’t accept this token"_s); }));
    takePicture(*dialog, u"sign-in-refused"_s);
    QVERIFY(enterToken(fixture.window(), "Bearer nesoi_0123"));
    QVERIFY(showsText(*dialog, u"no spaces"_s));
    dialog->reject();
    QCOMPARE(fixture.client().credentials().token, fixture.key.adminToken());
    QVERIFY(fixture.tokenFile().contains(fixture.key.adminToken()));
}

void IdentityTest::aRememberedTokenIsUsedUntilTheUserSignsOut()
{
    Fixture fixture;
    QVERIFY(fixture.beginAsAdministrator(true));
    QVERIFY(fixture.isBannerShown(u"saved as plain text"_s));
    const QFileInfo file(QFileInfo(fixture.settings().fileName()).dir(), u"tokens.ini"_s);
    QVERIFY(!file.permission(QFile::ReadGroup) && !file.permission(QFile::ReadOther));
    QVERIFY(fixture.open({{}, {addressOf(fixture.keyed)}}));

    fixture.choose("signOut");
    QVERIFY(waitFor([&] { return fixture.window().connectionState().needsToken; }));
    QVERIFY(!fixture.tokenFile().contains(fixture.key.adminToken()));
    QVERIFY(fixture.settings().value(u"withToken"_s).toStringList().isEmpty());
}

void IdentityTest::signingOutDeletesTheTokensOfTypedAddresses()
{
    Fixture fixture;
    QVERIFY(fixture.beginAsAdministrator(true));
    fixture.window().connectTo(production(u"localhost:%1"_s.arg(fixture.keyed.port())));
    QVERIFY(enterToken(fixture.window(), fixture.key.adminToken(), true) && fixture.waitForToken(u"admin"_s));
    QVERIFY(waitFor([&] { return fixture.tokenFile().count(fixture.key.adminToken()) == 2; }));
    fixture.choose("signOut");
    QVERIFY(waitFor([&] { return !fixture.tokenFile().contains(fixture.key.adminToken()); }));
}

void IdentityTest::removingAConnectionDeletesItsToken()
{
    Fixture fixture;
    QVERIFY(fixture.beginAsAdministrator(true));
    fixture.choose("disconnect");
    fixture.choose("connections");
    auto *dialog = openDialog<ConnectionDialog>(fixture.window());
    QVERIFY(dialog);
    takePicture(*dialog, u"connections"_s);
    QVERIFY(click(*dialog, u"remove"_s) && click(*dialog, u"save"_s));
    QVERIFY(!fixture.tokenFile().contains(fixture.key.adminToken()));
    fixture.window().connectTo({{}, {addressOf(fixture.keyed)}});
    QVERIFY(openDialog<SignInDialog>(fixture.window()));
}

void IdentityTest::anAnonymousUserCanSignInAndKeepsDrafts()
{
    Fixture fixture;
    QVERIFY(fixture.key.create() && fixture.keyed.start(fixture.key.options()));
    createToken(fixture.keyed.port(), fixture.key, "anonymous", R"({"/": "write"})");
    QCOMPARE(RestClient(fixture.keyed.port()).put("/app/shop", applicationBody("shop", "[1234]")).status, 201);
    MainWindow &window = fixture.window();
    QVERIFY(fixture.open({{}, {addressOf(fixture.keyed)}}) && fixture.waitForToken(u"anonymous"_s));
    QCOMPARE(window.findChild<QPushButton *>(u"identity"_s)->text(), u"Anonymous"_s);
    window.open({pageId::applications, u"/app/shop"_s});
    auto *editor = window.findChild<ApplicationsPage *>()->findChild<ResourceEditor *>();
    QVERIFY(waitFor([&] { return editor->json().text().contains("1234"); }));
    editor->json().replaceText(TextRange{editor->json().text().indexOf("1234"), 4}, "5678");

    fixture.choose("connections");
    auto *connections = openDialog<ConnectionDialog>(window);
    QVERIFY(connections && click(*connections, u"Sign In…"_s));
    QVERIFY(enterToken(window, fixture.key.adminToken()) && fixture.waitForToken(u"admin"_s));
    QVERIFY(!editor->path());
    window.open({pageId::applications, u"/app/shop"_s});
    QVERIFY(waitFor([&] { return editor->path() && editor->json().text().contains("5678"); }));

    fixture.choose("signOut");
    auto *question = openDialog<QMessageBox>(window);
    QVERIFY(question);
    QCOMPARE(window.connectionState().token, u"admin"_s);
    QVERIFY(click(*question, u"Discard Changes"_s));
    QVERIFY(fixture.waitForToken(u"anonymous"_s));
}

void IdentityTest::nothingThatThePreviousTokenReadStays()
{
    Fixture fixture;
    QVERIFY(fixture.beginAsAdministrator());
    RestClient rest(fixture.keyed.port());
    const QByteArray admin = adminField(fixture.key);
    QCOMPARE(rest.put("/app/billing", applicationBody("billing", R"({"currency": "EUR"})"), admin).status, 201);
    QCOMPARE(rest.put("/srv/billing/one", hostBody("one"), admin).status, 201);
    QCOMPARE(rest.put("/app/billing/web-hooks/mine", hookBody("mine", "http://127.0.0.1:9/"), admin).status, 201);
    createToken(fixture.keyed.port(), fixture.key, "billing", "{}");
    const QByteArray guest = createToken(fixture.keyed.port(), fixture.key, "guest", R"({"/app/shop": "read"})");
    MainWindow &window = fixture.window();
    const QList<Place> places{{pageId::overview},
                              {pageId::applications, u"/app/billing"_s},
                              {pageId::services, u"/srv/billing/one"_s},
                              {pageId::webHooks, u"/app/billing/web-hooks/mine"_s},
                              {pageId::search, u"EUR"_s},
                              {pageId::changes},
                              {pageId::tokens}};
    for (const Place &place : places) {
        window.open(place);
        QVERIFY2(waitFor([&] { return shows(window, u"billing"_s); }), qPrintable(place.page));
    }

    fixture.choose("signIn");
    QVERIFY(enterToken(window, guest) && fixture.waitForToken(u"guest"_s));
    QVERIFY(!window.findChild<QAction *>(u"back"_s)->isEnabled());
    fixture.appearance().choose(Appearance::Choice::Dark);
    for (const Place &place : places) {
        window.open({place.page});
        fixture.picture(u"guest-"_s + place.page);
        QVERIFY2(!shows(window, u"billing"_s), qPrintable(place.page));
    }
}

void IdentityTest::newRulesOfTheTokenApplyAtOnce()
{
    Fixture fixture;
    QVERIFY(fixture.key.create() && fixture.keyed.start(fixture.key.options()));
    const quint16 port = fixture.keyed.port();
    QCOMPARE(RestClient(port).put("/app/shop", applicationBody("shop"), adminField(fixture.key)).status, 201);
    fixture.window().connectTo({{}, {addressOf(fixture.keyed)}});
    QVERIFY(enterToken(fixture.window(), createToken(port, fixture.key, "guest", R"({"/srv": "read"})")));
    QVERIFY(fixture.waitForToken(u"guest"_s));
    QCOMPARE(fixture.client().readable("/app"), Readable::Nothing);
    QCOMPARE(fixture.client().readable("/web-hooks"), Readable::Some);

    createToken(port, fixture.key, "guest", R"({"/": "read"})");
    QVERIFY(waitFor([&] { return fixture.console().catalog().applications().size() == 1; }));
    QCOMPARE(fixture.client().readable("/"), Readable::All);

    QCOMPARE(RestClient(port).remove("/tokens/guest", adminField(fixture.key)).status / 100, 2);
    const auto *dialog = openDialog<SignInDialog>(fixture.window());
    QVERIFY(dialog && showsText(*dialog, u"any more"_s));
}

void IdentityTest::aNewTokenForAnUnknownApplicationGetsAHint()
{
    Fixture fixture;
    QVERIFY(fixture.beginAsAdministrator());
    QCOMPARE(RestClient(fixture.keyed.port()).put("/app/shop", applicationBody("shop"), adminField(fixture.key)).status,
             201);
    QVERIFY(waitFor([&] { return fixture.console().catalog().applications().size() == 1; }));
    fixture.window().open({pageId::tokens});
    fixture.window().findChild<TokensPage *>()->create(u"/app/shpo"_s);
    const auto *dialog = openDialog<CreateDialog>(fixture.window());
    QTRY_VERIFY(dialog && showsText(*dialog, u"Check the spelling"_s));
    dialog->findChild<QComboBox *>(u"preset"_s)->setCurrentText(u"Reader: changes nothing"_s);
    QVERIFY(showsText(*dialog, u"Check the spelling"_s) && !showsText(*dialog, u"No secrets"_s));
    dialog->findChild<QLineEdit *>(u"application"_s)->setText(u"shop"_s);
    QVERIFY(!showsText(*dialog, u"Check the spelling"_s));
}

void IdentityTest::importsAContext()
{
    Fixture fixture;
    MainWindow &window = fixture.window();
    window.resize(1280, 720);
    const QTemporaryDir folder;
    const ReservedPort port;
    const QString address = u"127.0.0.1:%1"_s.arg(port.number());
    const QString file = folder.filePath(u"admin.context"_s);
    QVERIFY(fixture.keyed.run({u"--init"_s, address, u"--dir"_s, folder.path()}) == 0);
    NodeProcess node(folder.filePath(u"nesoi.db"_s));
    QVERIFY(
        node.start({u"--config"_s, folder.filePath(u"nesoid.conf"_s), u"--port"_s, QString::number(port.number())}));

    QVERIFY(fixture.chooseContext(folder.filePath(u"nesoi.join"_s)));
    QVERIFY(waitFor([&] { return showsText(window, u"not a valid context file"_s); }));
    takePicture(window, u"context-refused"_s);
    QVERIFY(QFile::setPermissions(file, QFile::permissions(file) | QFile::ReadOther));
    QVERIFY(QFile::setPermissions(folder.path(), QFile::permissions(folder.path()) | QFile::ExeOther));
    QVERIFY(fixture.chooseContext(file));
    // The system's folder for temporary files may be private.
    QCOMPARE(showsText(*openDialog<Dialog>(window), u"can read the token"_s), isPublicFile(file.toStdString()));
    openDialog<Dialog>(window)->findChild<QLineEdit *>()->setText(u"Staging"_s);
    QVERIFY(click(*openDialog<Dialog>(window), u"import"_s) && fixture.waitForToken(u"admin"_s));
    QCOMPARE(window.connectionState().title, u"Staging"_s);
    const QByteArray token = fixture.client().credentials().token;
    fixture.settings().sync();
    QFile settings(fixture.settings().fileName());
    QVERIFY(settings.open(QFile::ReadOnly) && !settings.readAll().contains(token));
    QVERIFY(fixture.open(savedConnections(fixture.settings()).first()));
    fixture.choose("signIn"); // Another token keeps the CA.
    QVERIFY(enterToken(window, token) && fixture.waitForToken(u"admin"_s));

    // A connection without the CA does not trust the node, until the file is imported into it.
    const Connection marked = production(u"https://"_s + address);
    saveConnections(fixture.settings(), {marked});
    window.connectTo(marked);
    auto *question = openDialog<QMessageBox>(window);
    QVERIFY(question);
    question->reject();
    QVERIFY(fixture.chooseContext(file));
    auto *dialog = openDialog<Dialog>(window);
    QVERIFY(showsText(*dialog, u"Production"_s));
    takePicture(*dialog, u"context-import"_s);
    dialog->findChild<QCheckBox *>()->click();
    QVERIFY(click(*dialog, u"import"_s) && fixture.waitForToken(u"admin"_s));
    QVERIFY(fixture.client().isReadOnly() && !fixture.tokenFile().contains(token));
    QCOMPARE(savedConnections(fixture.settings()).size(), 1);
}

void IdentityTest::aNewContextKeepsTheDraftsOfAnExpiredToken()
{
    Fixture fixture;
    MainWindow &window = fixture.window();
    window.resize(1280, 720);
    QVERIFY(fixture.key.create() && fixture.keyed.start(fixture.key.options()));
    QVERIFY(fixture.importContext(addressOf(fixture.keyed), fixture.putExpiringToken(3600)));
    QVERIFY(fixture.waitForToken(u"ann"_s) && fixture.editShop());
    fixture.putExpiringToken(-1);
    auto *dialog = openDialog<SignInDialog>(window);
    QVERIFY(dialog);
    takePicture(*dialog, u"expired-sign-in"_s);
    fixture.picture(u"expired"_s);
    QVERIFY(!showsText(window, u"Reconnecting"_s));

    // The second file has another address of the same cluster.
    const QString other = u"localhost:%1"_s.arg(fixture.keyed.port());
    QVERIFY(fixture.importContext(addressOf(fixture.keyed), fixture.key.adminToken()));
    QVERIFY(fixture.waitForToken(u"admin"_s));
    fixture.picture(u"expired-renewed"_s);
    QVERIFY(fixture.opensShopWith("5678"));
    QVERIFY(fixture.importContext(other, createToken(fixture.keyed.port(), fixture.key, "bob", R"({"/": "write"})")));
    QVERIFY(fixture.waitForToken(u"bob"_s) && fixture.opensShopWith("5678"));
}

void IdentityTest::aContextOfAnotherClusterGetsNoDrafts()
{
    Fixture fixture;
    MainWindow &window = fixture.window();
    QVERIFY(fixture.beginAsAdministrator() && fixture.editShop());
    const quint16 port = fixture.keyed.port();
    const QString address = addressOf(fixture.keyed);
    fixture.keyed.kill();
    const ReservedPort reserved(port);
    QVERIFY(fixture.importContext(address, fixture.key.adminToken()));
    auto *question = openDialog<QMessageBox>(window);
    QVERIFY(question && fixture.isBannerShown(u"Cannot check"_s) && click(*question, u"Keep Editing"_s));
    QVERIFY(fixture.editor().isEdited());

    KeyFile otherKey;
    NodeProcess other; // It has the same address and name.
    QVERIFY(otherKey.create() && other.start(otherKey.options() << u"--port"_s << QString::number(port)));
    QCOMPARE(RestClient(port).put("/app/shop", applicationBody("shop", "[9999]"), adminField(otherKey)).status, 201);
    QVERIFY(openDialog<SignInDialog>(window) && fixture.importContext(address, otherKey.adminToken()));
    question = openDialog<QMessageBox>(window);
    QVERIFY(question && click(*question, u"Discard Changes"_s));
    QVERIFY(fixture.waitForToken(u"admin"_s) && fixture.opensShopWith("9999") && !fixture.editor().isEdited());
}

void IdentityTest::checksAContext()
{
    const auto read = [](const QByteArray &node, const QByteArray &fields = {}) {
        QTemporaryFile file;
        if (file.open())
            file.write(R"({"nesoi_context": 1, "nodes": [")" + node + "\"]" + fields + '}');
        file.close();
        return ContextImport::read(file.fileName());
    };
    const QByteArray node = "https://localhost";
    QVERIFY(read(node + "/nesoi").error().contains(u"not an address"));
    QVERIFY(read(node + ":70000").error().contains(u"port"));
    QVERIFY(read(node, R"(, "ca": "-----BEGIN CERTIFICATE-----\nAAAA")").error().contains(u"certificate"));
    QVERIFY(read(node, R"(, "token": "nesoi_…")").error().contains(u"token"));
    QVERIFY(read(node, QByteArray(1 << 20, ' ')).error().contains(u"too large"));

    const QTemporaryDir folder;
    QSettings settings(folder.filePath(u"settings.ini"_s), QSettings::IniFormat);
    const CredentialStore &store = CredentialStore::of(settings);
    QVERIFY(store.hasToken(read(node, R"(, "token": "old")")->save(settings, false)));
    const Connection saved = read(node, R"(, "token_name": "ops")")->save(settings, false);
    QCOMPARE(saved.addresses, QStringList{u"https://localhost:443"_s});
    QVERIFY(!store.hasToken(saved));
    QCOMPARE(store.lastProvider(saved).tokenName, u"ops"_s);
}

void IdentityTest::saysThatTheTokenHasExpired()
{
    Fixture fixture;
    QVERIFY(fixture.beginAsAdministrator());
    fixture.choose("signIn");
    QVERIFY(enterToken(fixture.window(), fixture.putExpiringToken(10)) && fixture.waitForToken(u"ann"_s));
    const auto *dialog = openDialog<SignInDialog>(fixture.window());
    QVERIFY(dialog && showsText(*dialog, u"Your token has expired"_s));
    QVERIFY(fixture.isBannerShown(u"Your token has expired"_s));
    QVERIFY(!button(fixture.window(), u"connectionChip"_s)->toolTip().contains(u"Offline"));

    // A new connection has never read the token's expiry, so only the node can tell.
    ClusterClient client;
    client.connectLike(fixture.client(), fixture.client().credentials());
    QTRY_VERIFY(client.state().hasTokenExpired);
}

void IdentityTest::offersToUseHttps()
{
    NEEDS("openssl");
    Fixture fixture;
    const QTemporaryDir folder;
    QVERIFY(fixture.key.create() && createCertificate(folder.path()));
    QVERIFY(fixture.keyed.start(fixture.key.options() << u"--tls-cert"_s << folder.filePath(u"cert.pem"_s)
                                                      << u"--tls-key"_s << folder.filePath(u"key.pem"_s)));
    MainWindow &window = fixture.window();
    window.connectTo(production(addressOf(fixture.keyed)));
    QVERIFY(waitFor([&] { return click(window, u"Use HTTPS"_s); }));
    auto *question = openDialog<QMessageBox>(window);
    QVERIFY(question && click(*question, u"Accept Certificate"_s));
    QVERIFY(enterToken(window, fixture.key.adminToken()) && fixture.waitForToken(u"admin"_s));

    const QList<Connection> saved = savedConnections(fixture.settings());
    QCOMPARE(saved.size(), 1);
    QCOMPARE(saved[0].addresses, QStringList{"https://"_L1 + addressOf(fixture.keyed)});
    QCOMPARE(saved[0].members, saved[0].addresses);
    QVERIFY(saved[0].isReadOnly);
}

void IdentityTest::savedMembersReplaceADeadNode()
{
    Fixture fixture;
    QVERIFY(fixture.startNodes(2));
    const Connection connection = production(fixture.address(0));
    QVERIFY(fixture.open(connection) && fixture.waitForMembers(2));
    QCOMPARE(fixture.window().findChild<QPushButton *>(u"identity"_s)->text(), u"No token needed"_s);
    fixture.choose("disconnect");
    const quint16 port = fixture.node(0).port();
    fixture.node(0).kill();
    const ReservedPort reserved(port);
    QVERIFY(fixture.open(connection));
    QCOMPARE(fixture.client().state().node, fixture.nodeAddress(1));
}

void IdentityTest::anotherClusterAtTheAddressOfAFormerMemberIsIgnored()
{
    Fixture fixture;
    QVERIFY(fixture.startNodes(1));
    const ReservedPort dead;
    Connection connection = production(u"127.0.0.1:%1"_s.arg(dead.number()));
    connection.members = QStringList{fixture.address(0)};
    connection.memberIds = QStringList{u"0123456789abcdef"_s};
    fixture.window().connectTo(connection);
    QVERIFY(waitFor([&] { return fixture.client().state().phase == ConnectionState::Phase::Offline; }));
    QVERIFY(!fixture.client().lastContact().isValid());
}

void IdentityTest::aClusterIsRecognisedAtAnotherAddress()
{
    Fixture fixture;
    QVERIFY(fixture.startNodes(2));
    QVERIFY(fixture.open(production(fixture.address(0))) && fixture.waitForMembers(2));
    const QStringList members = savedConnections(fixture.settings())[0].members;

    // A member needs no connection of its own. Another address keeps its connection, and gets only the marks.
    for (const QString &address : {fixture.address(1), u"localhost:%1"_s.arg(fixture.node(1).port())}) {
        QVERIFY(fixture.open({{}, {address}}));
        QVERIFY(fixture.client().isReadOnly());
        QCOMPARE(fixture.window().connectionState().title, u"Production"_s);
        QCOMPARE(fixture.window().connectionState().colour, Connection::Colour::Red);
        const QList<Connection> saved = savedConnections(fixture.settings());
        QCOMPARE(saved.size(), address == fixture.address(1) ? 1 : 2);
        QCOMPARE(saved.last().members, members);
    }

    NodeProcess other; // Its cluster has the same name.
    QVERIFY(other.start() && fixture.open({{}, {addressOf(other)}}));
    QVERIFY(!fixture.client().isReadOnly());
    QCOMPARE(fixture.window().connectionState().colour, Connection::Colour::None);
}

void IdentityTest::aSavedTokenIsNotSentToATypedAddress()
{
    Fixture fixture;
    QVERIFY(fixture.key.create() && fixture.keyed.start(fixture.key.options()));
    MainWindow &window = fixture.window();
    window.connectTo(production(addressOf(fixture.keyed)));
    QVERIFY(enterToken(window, fixture.key.adminToken(), true) && fixture.waitForToken(u"admin"_s));

    window.connectTo({{}, {u"localhost:%1"_s.arg(fixture.keyed.port())}});
    QVERIFY(openDialog<SignInDialog>(window));
    QVERIFY(fixture.client().credentials().token.isEmpty());
    QVERIFY(enterToken(window, fixture.key.adminToken()) && fixture.waitForToken(u"admin"_s));
    QVERIFY(fixture.client().isReadOnly());
    QCOMPARE(window.connectionState().title, u"Production"_s);
}

void IdentityTest::marksAreThoseOfTheClusterThatResponds()
{
    const Connection staging{.name = u"Staging"_s, .addresses = {u"a:1"_s}, .memberIds = {u"s"_s}};
    const Connection writable{.name = u"Write"_s, .addresses = {u"b:1"_s}, .memberIds = {u"p"_s}};
    const Connection readOnly{.addresses = {u"b:1"_s}, .isReadOnly = true, .memberIds = {u"p"_s}};
    const Connection ofEarlierRelease{.name = u"Old"_s, .addresses = {u"c:1"_s}};
    const QList<Connection> saved{staging, writable, readOnly, ofEarlierRelease};
    QCOMPARE(recognise(saved, staging, {u"a:1"_s}, {u"p"_s}), std::optional(readOnly));
    QVERIFY(!recognise(saved, writable, {u"b:1"_s}, {u"p"_s}));
    QVERIFY(!recognise(saved, {}, {u"b:1"_s}, {u"new"_s}));
    QCOMPARE(recognise(saved, {}, {u"c:1"_s, u"d:1"_s}, {u"new"_s}), std::optional(ofEarlierRelease));
}

QTEST_MAIN(IdentityTest)

} // namespace tst_identity

#include "tst_identity.moc"
