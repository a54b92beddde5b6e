// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/hooksender.h"
#include "resource/hookregistration.h"

#include <QTest>

namespace tst_hooktarget
{

using namespace nesoi;

/// Parses endpoints, secrets and Retry-After.
class TestHookTarget : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void anEndpointIsTakenApart_data();
    void anEndpointIsTakenApart();
    void whatIsNoEndpointHasNoTarget_data();
    void whatIsNoEndpointHasNoTarget();
    void credentialsAreSentAsBasic();
    void aReceiverIsSchemeHostAndPort_data();
    void aReceiverIsSchemeHostAndPort();
    void aSecretStandsForAKey_data();
    void aSecretStandsForAKey();
    void theSignatureIsThatOfStandardWebhooks();
    void retryAfterIsSecondsOrADate_data();
    void retryAfterIsSecondsOrADate();
};

void TestHookTarget::anEndpointIsTakenApart_data()
{
    QTest::addColumn<QByteArray>("endpoint");
    QTest::addColumn<bool>("isTls");
    QTest::addColumn<QString>("host");
    QTest::addColumn<int>("port");
    QTest::addColumn<QByteArray>("hostField");
    QTest::addColumn<QByteArray>("path");
    const auto row
        = [](const char *endpoint, bool isTls, const char *host, int port, const char *field, const char *path) {
              QTest::newRow(endpoint) << QByteArray(endpoint) << isTls << QString::fromLatin1(host) << port
                                      << QByteArray(field) << QByteArray(path);
          };
    row("http://localhost:4322/web-hooks", false, "localhost", 4322, "localhost:4322", "/web-hooks");
    row("http://Example.ORG", false, "example.org", 80, "example.org", "");
    row("HTTPS://example.org/a%20b?c=%2F&d", true, "example.org", 443, "example.org", "/a%20b?c=%2F&d");
    row("https://example.org:443?x", true, "example.org", 443, "example.org:443", "?x");
    row("http://[::1]:80/", false, "::1", 80, "[::1]:80", "/");
    row("http://[fe80::1%25eth0]:81/", false, "fe80::1%eth0", 81, "[fe80::1]:81", "/");
    row("http://user:secret@10.0.0.1/x", false, "10.0.0.1", 80, "10.0.0.1", "/x");
    row("http://xn--bcher-kva.example/", false, "xn--bcher-kva.example", 80, "xn--bcher-kva.example", "/");
    row("http://127.1/", false, "127.0.0.1", 80, "127.0.0.1", "/");
}

void TestHookTarget::anEndpointIsTakenApart()
{
    QFETCH(const QByteArray, endpoint);
    const auto target = parseTarget(endpoint);
    QVERIFY(target);
    const QUrl url = target->url();
    const bool isTls = url.scheme() == QLatin1String("https");
    QTEST(isTls, "isTls");
    QTEST(target->peerVerifyName(), "host");
    QTEST(url.port(isTls ? 443 : 80), "port");
    QTEST(target->rawHeader("Host"), "hostField");
    QTEST(url.toEncoded(QUrl::RemoveScheme | QUrl::RemoveAuthority), "path");
    QVERIFY(url.userInfo().isEmpty());
}

void TestHookTarget::whatIsNoEndpointHasNoTarget_data()
{
    QTest::addColumn<QByteArray>("endpoint");
    for (const char *endpoint : {"", "/web-hooks", "ftp://example.org/", "http://", "http:///x", "http://a b/",
                                 "http://a/\r\nX: y", "http://a:0/", "http://a:99999/", "file:///etc/passwd"})
        QTest::newRow(endpoint) << QByteArray(endpoint);
}

void TestHookTarget::whatIsNoEndpointHasNoTarget()
{
    QFETCH(const QByteArray, endpoint);
    QVERIFY(!parseTarget(endpoint));
}

void TestHookTarget::credentialsAreSentAsBasic()
{
    QCOMPARE(parseTarget("http://user:p%40ss@host/")->rawHeader("Authorization"),
             "Basic " + QByteArray("user:p@ss").toBase64());
    QCOMPARE(parseTarget("http://user@host/")->rawHeader("Authorization"), "Basic " + QByteArray("user:").toBase64());
    QVERIFY(parseTarget("http://host/")->rawHeader("Authorization").isEmpty());
}

void TestHookTarget::aReceiverIsSchemeHostAndPort_data()
{
    QTest::addColumn<QByteArray>("endpoint");
    QTest::addColumn<QByteArray>("receiver");
    const auto row = [](const char *endpoint, const char *receiver) {
        QTest::newRow(endpoint) << QByteArray(endpoint) << QByteArray(receiver);
    };
    row("http://localhost:4322/web-hooks?key=1", "http://localhost:4322");
    row("HTTP://Example.ORG/", "http://example.org:80");
    row("https://example.org", "https://example.org:443");
    row("https://user:secret@example.org:8443/", "https://example.org:8443");
    row("http://[::1]/", "http://[::1]:80");
}

void TestHookTarget::aReceiverIsSchemeHostAndPort()
{
    QFETCH(const QByteArray, endpoint);
    QTEST(receiverOf(endpoint), "receiver");
}

void TestHookTarget::aSecretStandsForAKey_data()
{
    QTest::addColumn<QByteArray>("secret");
    QTest::addColumn<QByteArray>("key"); // Null: none.
    QTest::newRow("Base64 of 24 bytes") << "whsec_" + QByteArray(24, 'k').toBase64() << QByteArray(24, 'k');
    QTest::newRow("Base64 of 64 bytes") << "whsec_" + QByteArray(64, 'k').toBase64() << QByteArray(64, 'k');
    QTest::newRow("Base64 of 23 bytes") << "whsec_" + QByteArray(23, 'k').toBase64() << QByteArray();
    QTest::newRow("Base64 of 65 bytes") << "whsec_" + QByteArray(65, 'k').toBase64() << QByteArray();
    QTest::newRow("no Base64") << QByteArray("whsec_!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!") << QByteArray();
    QTest::newRow("16 bytes") << QByteArray(16, 's') << QByteArray(16, 's');
    QTest::newRow("256 bytes") << QByteArray(256, 's') << QByteArray(256, 's');
    QTest::newRow("15 bytes") << QByteArray(15, 's') << QByteArray();
    QTest::newRow("257 bytes") << QByteArray(257, 's') << QByteArray();
    QTest::newRow("nothing") << QByteArray() << QByteArray();
}

void TestHookTarget::aSecretStandsForAKey()
{
    QFETCH(const QByteArray, secret);
    QFETCH(const QByteArray, key);
    const auto read = signingKey(secret);
    QCOMPARE(read.has_value(), !key.isNull());
    QCOMPARE(read.value_or(QByteArray()), key);
}

/// The example that the specification's libraries are tested with.
void TestHookTarget::theSignatureIsThatOfStandardWebhooks()
{
    const auto key = signingKey("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw");
    QVERIFY(key);
    QCOMPARE(webhookSignature(*key, "msg_p5jXN8AQM9LWM0D4loKWxJek", "1614265330", R"({"test": 2432232314})"),
             QByteArray("v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="));
}

void TestHookTarget::retryAfterIsSecondsOrADate_data()
{
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<qint64>("waitMs");
    const auto row = [](const char *value, qint64 waitMs) { QTest::newRow(value) << QByteArray(value) << waitMs; };
    row("120", 120'000);
    row("007", 7000);
    row("Sun, 06 Nov 1994 08:49:37 GMT", 37'000);
    row("Sun Nov  6 08:49:37 1994", 37'000);
    for (const char *value :
         {"86401", "99999999999999999999999999", "Fri, 31 Dec 9999 23:59:59 GMT", "Friday, 25-Dec-26 19:40:00 GMT"})
        row(value, 86'400'000);
    for (const char *value : {"", "0", "-5", "+5", "1.5", "1e3", "5, 6", "soon", "Sun, 06 Nov 1994 08:48:37 GMT",
                              "Sun, 36 Nov 1994 08:49:37 GMT"})
        row(value, 0);
}

void TestHookTarget::retryAfterIsSecondsOrADate()
{
    QFETCH(const QByteArray, value);
    QTEST(parseRetryAfter(value, 784'111'740'000), "waitMs"); // 1994-11-06 08:49:00 UTC
}

QTEST_APPLESS_MAIN(TestHookTarget)

} // namespace tst_hooktarget

#include "tst_hooktarget.moc"
