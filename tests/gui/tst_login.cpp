// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "client/transport/openidlogin.h"
#include "editing/resource/fileexchange.h"
#include "keyedconsole.h"
#include "needs.h"
#include "pages/compare/comparewithdialog.h"
#include "reservedport.h"

#include <QDir>
#include <QProcess>
#include <QTabWidget>

namespace tst_login
{

using namespace nesoi;
using namespace Qt::StringLiterals;

/// Signs in at a real OpenID provider, and shares a sign-in between windows.
class LoginTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void saysWhyASignInFails();
    void sendsAClientSecretAndChoosesAToken();
    void renewsOneLoginForAllWindowsUntilItEnds();
    void aRememberedLoginOutlastsItsIdToken();
    void comparisonsAskForATokenOnceUntilTheUserSignsOut();
};

namespace
{

const QString script = QStringLiteral(NESOI_RELEASE_FILES "/../../support/programs/provider.py");
const QString alice = u"ops/alice@example.org"_s;

/// A node that trusts the group "ops" of a provider, whose ID tokens last eight seconds.
struct Fixture : KeyedConsole {
    QTemporaryDir folder;
    ReservedPort port;
    QString issuer = u"https://127.0.0.1:%1"_s.arg(port.number());
    QString certificate = folder.filePath(u"cert.pem"_s);
    QProcess provider;

    ~Fixture() { provider.close(); }
    /// The provider forgets its sessions if it is started again.
    [[nodiscard]] bool startProvider()
    {
        provider.close();
        provider.start(
            u"python3"_s,
            {script, u"serve"_s, QString::number(port.number()), certificate, folder.filePath(u"key.pem"_s), u"8"_s});
        return waitFor([this] { return provider.peek(1 << 20).contains("listening"); });
    }
    [[nodiscard]] SignInDialog *begin()
    {
        if (!start() || !createCertificate(folder.path()) || !startProvider())
            return nullptr;
        window().connectTo(connection());
        return trust("ops", "nesoi") ? openDialog<SignInDialog>(window()) : nullptr;
    }
    [[nodiscard]] bool trust(const QByteArray &name, const QByteArray &audience)
    {
        const QByteArray token = R"({"allow": {"/": "write"}, "trust": {
            "claims": {"groups": "ops"}, "subject": "email", "issuer": )"
            + jsonString(issuer.toUtf8()) + ", \"ca\": " + jsonString(*readFile(certificate))
            + ", \"audience\": " + jsonString(audience) + "}, \"name\": " + jsonString(name) + "}";
        return write(QByteArray("/tokens/" + name), token);
    }
    [[nodiscard]] static bool request(const SignInDialog &dialog, const QString &url, const QString &caFile)
    {
        dialog.findChild<QTabWidget *>()->setCurrentIndex(1);
        dialog.findChild<QLineEdit *>(u"issuer"_s)->setText(url);
        dialog.findChild<QLineEdit *>(u"caFile"_s)->setText(caFile);
        return click(dialog, u"signIn"_s);
    }
    /// name: empty to decline in the browser.
    [[nodiscard]] bool logIn(SignInDialog &dialog, const QString &name) const
    {
        const auto *page = dialog.findChild<QLineEdit *>(u"page"_s);
        if (!request(dialog, issuer, certificate) || !waitFor([page] { return page->isVisible(); }))
            return false;
        takePicture(dialog, u"login-code"_s);
        return QProcess::execute(u"python3"_s, {script, u"confirm"_s, page->text(), certificate, name}) == 0;
    }
    [[nodiscard]] bool waitForExpiry(const QByteArray &token) const
    {
        RestClient rest(keyed.port());
        return waitFor([&] { return rest.get("/", "Authorization: Bearer " + token + "\r\n").status == 401; });
    }
};

} // namespace

void LoginTest::initTestCase()
{
    NEEDS("nodejs oidc-provider openssl");
    qputenv("DBUS_SESSION_BUS_ADDRESS", "disabled:"); // Keeps tokens out of your keyring.
}

void LoginTest::saysWhyASignInFails()
{
    Fixture f;
    f.appearance().choose(Appearance::Choice::Dark);
    SignInDialog *dialog = f.begin();
    QVERIFY(dialog);
    takePicture(*dialog, u"login-token"_s);
    const QList<QStringList> cases{{u"http"_s + f.issuer.sliced(5), f.certificate, u"must use HTTPS"_s},
                                   {f.issuer, {}, u"no certificate that this computer trusts"_s},
                                   {f.issuer, f.folder.filePath(u"missing"_s), u"Cannot read a PEM"_s},
                                   {f.issuer + u"/"_s, f.certificate, u"calls itself"_s}};
    for (const QStringList &one : cases) {
        QVERIFY(Fixture::request(*dialog, one[0], one[1]));
        QTRY_VERIFY2(showsText(*dialog, one[2]), qPrintable(one[2]));
    }
    QVERIFY(f.logIn(*dialog, {}));
    QTRY_VERIFY(showsText(*dialog, u"has refused the request"_s));
    QVERIFY(f.logIn(*dialog, u"bob"_s));
    QTRY_VERIFY(showsText(*dialog, u"doesn’t accept your account"_s));
    QVERIFY(showsText(*dialog, u"groups"_s));
    takePicture(*dialog, u"login-refused"_s);
    QVERIFY(f.console().client().credentials().token.isEmpty());
}

void LoginTest::sendsAClientSecretAndChoosesAToken()
{
    Fixture f;
    SignInDialog *dialog = f.begin();
    QVERIFY(dialog && f.trust("first", "private") && f.trust("second", "private"));
    const QString secret = u"#a b&c+"_s;
    dialog->findChild<QLineEdit *>(u"clientId"_s)->setText(u"private"_s);
    dialog->findChild<QLineEdit *>(u"clientSecret"_s)->setText(secret);
    dialog->findChild<QLineEdit *>(u"tokenName"_s)->setText(u"second"_s);
    QVERIFY(f.logIn(*dialog, u"alice"_s));
    QTRY_COMPARE(f.window().connectionState().token, u"second/alice@example.org"_s);
    QCOMPARE(f.window().connectionState().otherTokens, u"first"_s);
    f.settings().sync();
    QVERIFY(!readFile(f.settings().fileName())->contains(secret.toUtf8()));
    QCOMPARE(OpenIdLogin::restore(f.console().client().credentials().login->save())->provider().clientSecret, secret);
}

void LoginTest::renewsOneLoginForAllWindowsUntilItEnds()
{
    Fixture f;
    SignInDialog *dialog = f.begin();
    QVERIFY(dialog && f.logIn(*dialog, u"alice"_s));
    QTRY_COMPARE(f.window().connectionState().token, alice);
    f.picture(u"login-done"_s);
    {
        Console second(f.settings(), f.appearance(), f.language());
        second.window().connectTo(f.connection());
        const QSignalSpy left(&f.console().client(), &ClusterClient::clusterLeft);
        QVERIFY(f.waitForExpiry(QByteArray(f.console().client().credentials().token)));
        QVERIFY(f.write("/app/shop/config", "1"));
        QTRY_VERIFY(f.console().catalog().applications().size() == 1 && second.catalog().applications().size() == 1);
        QVERIFY(left.isEmpty() && !f.provider.readAll().contains("revoked"));
    }
    QVERIFY(!f.settings().contains(u"withToken"_s));

    QVERIFY(f.startProvider());
    dialog = openDialog<SignInDialog>(f.window());
    QVERIFY(dialog && showsText(*dialog, u"Your sign-in has ended."_s));
    QCOMPARE(dialog->findChild<QLineEdit *>(u"issuer"_s)->text(), f.issuer);
}

void LoginTest::aRememberedLoginOutlastsItsIdToken()
{
    Fixture f;
    SignInDialog *dialog = f.begin();
    QVERIFY(dialog);
    dialog->reject();
    const QDir folder(f.folder.path());
    QByteArray token;
    for (int run = 0; run < 3; ++run) { // The third one needs the refresh token that the second one has received.
        QVERIFY(run == 0 || f.waitForExpiry(token));
        QSettings settings(folder.filePath(u"other.ini"_s), QSettings::IniFormat);
        Console console(settings, f.appearance(), f.language());
        console.window().show();
        console.window().connectTo(f.connection());
        if (run == 0) {
            dialog = openDialog<SignInDialog>(console.window());
            QVERIFY(dialog);
            dialog->findChild<QCheckBox *>(u"remember"_s)->click();
            QVERIFY(f.logIn(*dialog, u"alice"_s));
        }
        QTRY_COMPARE(console.window().connectionState().token, alice);
        QVERIFY(!QApplication::activeModalWidget());
        QTRY_VERIFY(folder.exists(u"tokens.ini"_s));
        token = console.client().credentials().token;
        settings.sync();
        QVERIFY(!readFile(settings.fileName())->contains(token));
    }
}

void LoginTest::comparisonsAskForATokenOnceUntilTheUserSignsOut()
{
    KeyedConsole f;
    QVERIFY(f.start() && f.write("/app/shop/config", "1") && f.startNodes(1) && f.connect());
    for (const bool asks : {true, false, true}) {
        if (asks)
            Q_EMIT f.window().signOutRequested(f.connection());
        Q_EMIT f.window().compareRequested();
        auto *choice = openDialog<CompareWithDialog>(f.window());
        QVERIFY(choice);
        choice->close();
        Q_EMIT choice->clusterChosen(f.connection());
        const QPointer<CompareDialog> comparison = f.window().findChild<CompareDialog *>();
        QVERIFY(!asks || enterToken(f.window(), f.key.adminToken()));
        QTRY_COMPARE(comparison->list().topLevelItemCount(), 1);
        comparison->close();
        QTRY_VERIFY(!comparison);
    }
    QVERIFY(!f.settings().contains(u"withToken"_s));
}

QTEST_MAIN(LoginTest)

} // namespace tst_login

#include "tst_login.moc"
