// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "clocks.h"
#include "endpointpolicies.h"
#include "hookreceiver.h"
#include "hooks/hooksender.h"
#include "hooks/socksguard.h"
#include "needs.h"
#include "nodeprocess.h"
#include "reservedport.h"

#include <QDeadlineTimer>
#include <QDir>
#include <QEventLoop>
#include <QFile>
#include <QHostInfo>
#include <QNetworkProxy>
#include <QProcess>
#include <QSet>
#include <QSslCertificate>
#include <QSslConfiguration>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <array>
#include <optional>
#include <vector>

namespace tst_hooksender
{

using namespace nesoi;
using namespace Qt::StringLiterals;

using Kind = HookResponse::Kind;

/// Tests sending to real receivers, good and bad ones, in a process of their own.
class TestHookSender : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();

    void aNotificationArrivesAsItWasSent();
    void theTargetIsThatOfTheEndpoint_data();
    void theTargetIsThatOfTheEndpoint();
    void aSignatureIsTakenByOthers();
    void withASecretThatIsNoneNothingIsSent();
    void credentialsGoIntoAFieldOfTheirOwn();

    void responsesAreDistinguished_data();
    void responsesAreDistinguished();
    void unusualResponsesAreRead_data();
    void unusualResponsesAreRead();
    void whatNeverEndsIsCutOff_data();
    void whatNeverEndsIsCutOff();
    void aCompressedBodyIsNotUnpacked();
    void aChallengeIsNotMet_data();
    void aChallengeIsNotMet();
    void retryAfterIsReported();
    void aReceiverMayRespondBeforeItReads();
    void aRedirectIsNotFollowed();
    void gigabytesAreNotKept_data();
    void gigabytesAreNotKept();
    void cookiesAreNotSentBack();
    void proxiesAreNotUsed();
    void reasonsTellNoSecrets_data();
    void reasonsTellNoSecrets();

    void connectionsAreKept();
    void eachResponseHasItsOwnLimit();
    void bytesBetweenResponsesEndAConnection();
    void keptConnectionsAreBounded();
    void thousandsOfConnectionsLeaveNothingBehind();
    void aConnectionThatWasClosedMeanwhileIsReplaced();
    void whatARequestOnANewConnectionMetIsNotTriedAgain();
    void moreThanAReceiverTakesAtATimeWaits();
    void theTimeOfThoseWhoWaitRuns();
    void aReceiverThatHangsDelaysNoOther();
    void hooksThatHangOrFailLeaveOthersOfTheirReceiverAlone();

    void aNameIsLookedUp();
    void theNextAddressIsTriedWhereOneRefuses();
    void aReceiverMayHaveAnIPv6Address();
    void aNameWithoutAHostIsUnreachable();
    void aClosedPortIsUnreachable();
    void refusedAddressesAreNotConnectedTo_data();
    void refusedAddressesAreNotConnectedTo();
    void aNameThatLeadsToARefusedAddressIsNotConnectedTo();
    void aNameWithOneAllowedAddressIsConnectedToThere();

    void anUnknownCertificateIsNotTrusted();
    void aCertificateOfAnotherNameIsNotTrusted();
    void aTrustedReceiverGetsItByTls();
    void aReceiverThatSpeaksNoTlsFails();
    void aReceiverThatClosesInTheHandshakeFails();
    void anIPv6AddressIsVerifiedByTls();
    void theLimitsHoldWithTls();

    void theGuardAdmitsOnlyItsPassword();
    void strangersAtTheGuardAreBounded();

    void answersComeFromTheEventLoop();
    void aSenderMayBeDestroyedByItsCallback();
    void noCallbackAfterTheSenderIsDestroyed();

private:
    [[nodiscard]] QStringList tlsOptions() const;

    QTemporaryDir m_folder;
    HookReceiver m_receiver;
    qsizetype m_seen = 0; ///< Number of requests that the receiver had before this test.
};

namespace
{

constexpr int neverMs = 10 * testPatienceMs; ///< A test fails before this timeout.
constexpr int briefMs = 5000; ///< For a sender that times out and then has to succeed.
constexpr quint16 closedPort = 1;

HookSender::Settings settings(int timeoutMs = neverMs, EndpointPolicy policy = {})
{
    return {.connectTimeoutMs = timeoutMs, .timeoutMs = timeoutMs, .policy = std::move(policy)};
}

HookRequest requestTo(const QByteArray &endpoint)
{
    return {.endpoint = endpoint, .id = "msg_1", .body = R"({"name": "hook", "uri": "http://node/app/shop"})"};
}

/// Sends all requests at once and waits for their responses. Returns them in the order of the requests.
std::vector<HookResponse> sendAll(HookSender &sender, const std::vector<HookRequest> &requests)
{
    std::vector<HookResponse> responses(requests.size());
    size_t missing = requests.size();
    QEventLoop loop;
    for (size_t i = 0; i < requests.size(); ++i) {
        sender.send(requests[i], [&, i](HookResponse &&response) {
            responses[i] = std::move(response);
            if (--missing == 0)
                loop.quit();
        });
    }
    QTimer::singleShot(testPatienceMs, &loop, &QEventLoop::quit);
    loop.exec();
    return missing == 0 ? responses : std::vector<HookResponse>();
}

HookResponse send(HookSender &sender, const HookRequest &request)
{
    const std::vector<HookResponse> responses = sendAll(sender, {request});
    if (responses.empty())
        qFatal("The sender has not ended a request.");
    return responses.front();
}

HookResponse send(HookSender &sender, const QByteArray &endpoint)
{
    return send(sender, requestTo(endpoint));
}

bool areAll(const std::vector<HookResponse> &responses, Kind kind)
{
    return !responses.empty()
        && std::ranges::all_of(responses, [kind](const HookResponse &response) { return response.kind == kind; });
}

/// Returns the path at which a receiver responds with these bytes.
QByteArray raw(const QByteArray &response, const QByteArray &options = {})
{
    return "/raw?hex=" + response.toHex() + options;
}

qsizetype connectionsOf(const std::vector<ReceivedNotification> &notifications)
{
    QSet<int> connections;
    for (const ReceivedNotification &notification : notifications)
        connections.insert(notification.connection);
    return connections.size();
}

qsizetype openDescriptors()
{
    return QDir(u"/proc/self/fd"_s).entryList(QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot).size();
}

qint64 rssKiB()
{
    QFile status(u"/proc/self/status"_s);
    if (!status.open(QIODevice::ReadOnly))
        return 0;
    for (const QByteArray &line : status.readAll().split('\n')) {
        if (line.startsWith("VmRSS:"))
            return line.sliced(6).trimmed().chopped(3).toLongLong();
    }
    return 0;
}

} // namespace

void TestHookSender::initTestCase()
{
    QVERIFY(m_receiver.start());
    QProcess openssl;
    openssl.start(u"openssl"_s,
                  {u"req"_s, u"-x509"_s, u"-newkey"_s, u"ec"_s, u"-pkeyopt"_s, u"ec_paramgen_curve:prime256v1"_s,
                   u"-nodes"_s, u"-days"_s, u"2"_s, u"-subj"_s, u"/CN=localhost"_s, u"-addext"_s,
                   u"subjectAltName=DNS:localhost,IP:::1"_s, u"-keyout"_s, m_folder.filePath(u"key.pem"_s), u"-out"_s,
                   m_folder.filePath(u"certificate.pem"_s)});
    openssl.waitForFinished(); // Without openssl, tests of TLS are skipped.
}

void TestHookSender::init()
{
    m_seen = static_cast<qsizetype>(m_receiver.received().size());
}

QStringList TestHookSender::tlsOptions() const
{
    return {u"--certificate"_s, m_folder.filePath(u"certificate.pem"_s), u"--key"_s, m_folder.filePath(u"key.pem"_s)};
}

void TestHookSender::aNotificationArrivesAsItWasSent()
{
    HookSender sender(settings());
    HookRequest request = requestTo(m_receiver.url("/ok/a%20b?key=1&x=%2F"));
    request.id = "msg_42";
    const qint64 before = wallMicroseconds() / 1000; // Qt 6.8 rounds its own time up.
    const HookResponse response = send(sender, request);
    QCOMPARE(response.kind, Kind::Received);
    QCOMPARE(response.status, 200);
    QVERIFY(response.reason.isEmpty());
    QVERIFY(response.startedAtMs >= before && response.startedAtMs <= wallMicroseconds() / 1000);
    QVERIFY(response.durationUs > 0 && response.durationUs <= wallMicroseconds() - before * 1000);

    const auto received = m_receiver.received(m_seen);
    QCOMPARE(received.size(), size_t(1));
    const ReceivedNotification &notification = received.front();
    QCOMPARE(notification.method, QByteArray("POST"));
    QCOMPARE(notification.target, QByteArray("/ok/a%20b?key=1&x=%2F"));
    QCOMPARE(notification.body, request.body);
    QCOMPARE(notification.field("Host"), "127.0.0.1:" + QByteArray::number(m_receiver.port()));
    QCOMPARE(notification.field("User-Agent"), QByteArray("nesoi/" NESOI_VERSION));
    QCOMPARE(notification.field("Content-Type"), QByteArray("application/json"));
    QCOMPARE(notification.field("Accept-Encoding"), QByteArray("identity"));
    QCOMPARE(notification.field("webhook-id"), QByteArray("msg_42"));
    const qint64 timestamp = notification.field("webhook-timestamp").toLongLong();
    QVERIFY(timestamp >= before / 1000 && timestamp <= wallMicroseconds() / 1'000'000);
    QVERIFY(notification.field("webhook-signature").isNull());
    QVERIFY(notification.field("Authorization").isNull());
    QCOMPARE(notification.field("Accept-Language"), QByteArray("*"));
    QCOMPARE(notification.fields.size(), size_t(9)); // With Content-Length and Connection.
}

void TestHookSender::theTargetIsThatOfTheEndpoint_data()
{
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<QByteArray>("target");
    for (const char *path :
         {"/ok/", "/ok//a//", "//ok", "/ok/a%2Fb%3F%25", "/ok/%C3%BC%FF", "/ok/a;b=c,d:@!$&'()*+", "/ok?",
          "/ok?a=b+c%2B%26&&d=/../?", "/ok/.a/..b/...", "/.a/.b//.c/", "/.well-known/ok", "///ok"})
        QTest::newRow(path) << QByteArray(path) << QByteArray(path);
    QTest::newRow("no path") << QByteArray() << "/"_ba;
    QTest::newRow("only a query") << "?a"_ba
                                  << "/?a"_ba;
    QTest::newRow("a fragment") << "/ok#a"_ba
                                << "/ok"_ba;
    QTest::newRow("dot segments") << "/ok/a/.././b"_ba
                                  << "/ok/b"_ba; // The same resource (RFC 9110, 4.2.3).
}

void TestHookSender::theTargetIsThatOfTheEndpoint()
{
    QFETCH(const QByteArray, path);
    HookSender sender(settings());
    QVERIFY(send(sender, m_receiver.url(path)).status != 0);
    QTEST(m_receiver.received(m_seen).at(0).target, "target");
}

void TestHookSender::aSignatureIsTakenByOthers()
{
    HookSender sender(settings());
    const QByteArray secret("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw");
    HookRequest request = requestTo(m_receiver.url("/signed?secret=" + secret));
    QCOMPARE(send(sender, request).status, 403);
    request.secret = secret;
    QCOMPARE(send(sender, request).status, 200);
    request.secret = "whsec_" + QByteArray(24, 'k').toBase64();
    QCOMPARE(send(sender, request).status, 403);
}

void TestHookSender::withASecretThatIsNoneNothingIsSent()
{
    HookSender sender(settings());
    HookRequest request = requestTo(m_receiver.url());
    request.secret = "short";
    const HookResponse response = send(sender, request);
    QCOMPARE(response.kind, Kind::Forbidden);
    QVERIFY(!response.reason.contains(u"short"_s));
    QVERIFY(m_receiver.received(m_seen).empty());
}

void TestHookSender::credentialsGoIntoAFieldOfTheirOwn()
{
    HookSender sender(settings());
    QCOMPARE(send(sender, m_receiver.url().replace("http://", "http://user:p%40ss@")).kind, Kind::Received);
    const ReceivedNotification notification = m_receiver.received(m_seen).at(0);
    QCOMPARE(notification.field("Authorization"), "Basic " + QByteArray("user:p@ss").toBase64());
    QCOMPARE(notification.field("Host"), "127.0.0.1:" + QByteArray::number(m_receiver.port()));
    QCOMPARE(notification.target, QByteArray("/ok"));
}

void TestHookSender::responsesAreDistinguished_data()
{
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<Kind>("kind");
    QTest::addColumn<int>("status");
    QTest::addColumn<QByteArray>("excerpt");
    const auto row = [](const char *path, Kind kind, int status, const QByteArray &excerpt = QByteArray()) {
        QTest::newRow(path) << QByteArray(path) << kind << status << excerpt;
    };
    row("/ok", Kind::Received, 200);
    row("/ok?bytes=3", Kind::Received, 200, "xxx");
    row("/ok?bytes=600", Kind::Received, 200, QByteArray(512, 'x'));
    row("/ok?bytes=200000", Kind::Received, 200, QByteArray(512, 'x'));
    row("/status?code=202", Kind::Received, 202, "status 202");
    row("/status?code=299", Kind::Received, 299, "status 299");
    for (const int status : {300, 301, 304, 307, 308, 400, 401, 403, 404, 407, 410, 429, 500, 503, 599}) {
        const QByteArray code = QByteArray::number(status);
        row("/status?code=" + code, Kind::Refused, status, status == 304 ? QByteArray() : "status " + code);
    }
    row("/redirect?to=/ok", Kind::Refused, 302);
    row("/slow?ms=50", Kind::Received, 200);
    row("/interim", Kind::Received, 200);
    row("/chunked", Kind::Received, 200, "hello world");
    row("/close-after", Kind::Received, 200);
    row("/close-midway?sent=10", Kind::Received, 200, "xxxxxxxxxx");
    row("/lies?claimed=9&sent=3", Kind::Received, 200, "xxx");
    row("/lies?claimed=3&sent=9", Kind::Received, 200, "xxx");
    row("/lies?claimed=0&sent=9", Kind::Received, 200);
    row("/lies?claimed=-1&sent=3", Kind::Received, 200, "xxx");
    row("/lies?claimed=99999999999999999999&sent=3", Kind::Received, 200, "xxx");
    row("/lies?claimed=many&sent=3", Kind::Received, 200, "xxx");
    row("/hanging-body", Kind::Received, 200, "begun");
    row("/hang", Kind::TimedOut, 0);
    row("/slow?ms=60000", Kind::TimedOut, 0);
    row("/close-at-once", Kind::Unreachable, 0);
    row("/close-in-head", Kind::Unreachable, 0);
    row("/garbage", Kind::Unreachable, 0);
    row("/endless-head", Kind::Unreachable, 0);
    row("/endless-line", Kind::Unreachable, 0);
}

void TestHookSender::responsesAreDistinguished()
{
    QFETCH(const QByteArray, path);
    QFETCH(const Kind, kind);
    QFETCH(const int, status);
    QFETCH(const QByteArray, excerpt);
    HookSender sender(settings(kind == Kind::TimedOut ? briefMs : neverMs));
    const HookResponse response = send(sender, m_receiver.url(path));
    QCOMPARE(response.kind, kind);
    QCOMPARE(response.status, status);
    QCOMPARE(response.excerpt, excerpt);
    QCOMPARE(response.reason.isEmpty(), kind == Kind::Received);
    QVERIFY(kind != Kind::TimedOut || response.durationUs >= briefMs * 990); // A hanging receiver uses all of the time.
    // The next notification is not affected.
    QCOMPARE(send(sender, m_receiver.url()).kind, Kind::Received);
}

void TestHookSender::unusualResponsesAreRead_data()
{
    QTest::addColumn<QByteArray>("response");
    QTest::addColumn<int>("status");
    QTest::addColumn<QByteArray>("excerpt"); // Null: any.
    const auto row = [](const char *name, const QByteArray &response, int status, const char *excerpt = nullptr) {
        QTest::newRow(name) << response << status << QByteArray(excerpt);
    };
    const QByteArray ok = "HTTP/1.1 200 OK\r\n";
    const QByteArray chunked = ok + "Transfer-Encoding: chunked\r\n\r\n";
    row("no content", "HTTP/1.1 204 No Content\r\n\r\n", 204, "");
    row("no words", "HTTP/1.1 204\r\n\r\n", 204, "");
    row("a length", ok + "content-length: 2\r\n\r\nhi", 200, "hi");
    row("bare line feeds", "HTTP/1.1 200 OK\nContent-Length: 2\n\nhi", 200, "hi");
    row("the same length twice", ok + "Content-Length: 2\r\nContent-Length: 2\r\n\r\nhi", 200, "hi");
    row("chunks", chunked + "2;x=y\r\nhi\r\n1\r\n!\r\n0\r\nA: b\r\n\r\n", 200, "hi!");
    row("to be closed", ok + "Connection: x, Close\r\nContent-Length: 0\r\n\r\n", 200, "");
    row("HTTP/1.0", "HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n", 200, "");
    row("interim responses", "HTTP/1.1 102 Wait\r\n\r\nHTTP/1.1 103 Hints\r\nA: b\r\n\r\nHTTP/1.1 204 No\r\n\r\n", 204,
        "");
    row("another protocol", "HTTP/1.1 101 Switching\r\n\r\nxyz", 101);
    row("until it closes", ok + "\r\nhi", 200, "hi");
    row("a body that is missing", ok + "Content-Length: 3\r\n\r\nhi", 200, "hi");
    row("two lengths", ok + "Content-Length: 2\r\nContent-Length: 3\r\n\r\nhi", 200, "hi");
    row("a negative length", ok + "Content-Length: -2\r\n\r\nhi", 200, "hi");
    row("a length that overflows", ok + "Content-Length: 18446744073709551614\r\n\r\nhi", 200, "hi");
    row("length and chunks", ok + "Content-Length: 2\r\nTransfer-Encoding: chunked\r\n\r\nhi", 200);
    row("another coding", ok + "Transfer-Encoding: gzip\r\n\r\nhi", 200, "hi");
    row("a malformed field", ok + "no colon\r\n\r\n", 200, "");
    row("no chunk", chunked + "zz\r\n", 200, "");
    row("a negative chunk", chunked + "-2\r\nhi", 200, "");
    row("a chunk that overflows", chunked + "-80000001\r\nhi", 200);
    row("a chunk too long", chunked + "1\r\nhi\r\n0\r\n\r\n", 200, "h");
    row("half a head", ok + "Content-Length: 2\r\n", 0, "");
    row("only an interim response", "HTTP/1.1 100 Continue\r\n\r\n", 0, "");
    row("no HTTP", "SSH-2.0-OpenSSH\r\n", 0, "");
    row("HTTP/2", "HTTP/2 200\r\n\r\n", 0, "");
    row("no status", "HTTP/1.1 OK\r\n\r\n", 0, "");
    row("a status of four digits", "HTTP/1.1 2000 OK\r\n\r\n", 0, "");
    row("a status of two digits", "HTTP/1.1 20\r\n\r\n", 0, "");
    row("a status below 100", "HTTP/1.1 099 OK\r\n\r\n", 0, "");
    row("an empty line", "\r\n", 0, "");
}

/// The receiver sends the response at once and byte by byte, and then closes the connection.
void TestHookSender::unusualResponsesAreRead()
{
    QFETCH(const QByteArray, response);
    QFETCH(const int, status);
    QFETCH(const QByteArray, excerpt);
    HookSender sender(settings());
    for (int i = 0; i < 8; ++i) { // More failures than Qt has connections to a host.
        const HookResponse result = send(sender, m_receiver.url(raw(response, "&close=1")));
        QCOMPARE(result.status, status);
        QCOMPARE(result.kind, status == 0 ? Kind::Unreachable : status / 100 == 2 ? Kind::Received : Kind::Refused);
        QCOMPARE(result.excerpt, excerpt.isNull() ? result.excerpt : excerpt);
    }
    QCOMPARE(m_receiver.received(m_seen).size(), size_t(8));
    QCOMPARE(send(sender, m_receiver.url(raw(response, "&close=1&ms=1"))).status, status);
}

void TestHookSender::whatNeverEndsIsCutOff_data()
{
    QTest::addColumn<QByteArray>("begin");
    QTest::addColumn<QByteArray>("piece");
    QTest::addColumn<Kind>("kind");
    const QByteArray chunked = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";
    QTest::newRow("empty lines") << QByteArray() << "\r\n"_ba << Kind::Unreachable;
    QTest::newRow("one field") << "HTTP/1.1 200 OK\r\nA: "_ba
                               << "xxxxxxxxxx"_ba << Kind::Unreachable;
    QTest::newRow("interim responses") << QByteArray() << "HTTP/1.1 100 Continue\r\n\r\n"_ba << Kind::Unreachable;
    QTest::newRow("trailers") << QByteArray(chunked + "0\r\n") << "A: b\r\n"_ba << Kind::Received;
    QTest::newRow("a chunk's size") << chunked << "0000000000"_ba << Kind::Received;
    QTest::newRow("negative chunks") << chunked << "-80000001\r\nx\r\n"_ba << Kind::Received;
}

void TestHookSender::whatNeverEndsIsCutOff()
{
    QFETCH(const QByteArray, begin);
    QFETCH(const QByteArray, piece);
    HookSender sender(settings());
    QTEST(send(sender, m_receiver.url(raw(begin, "&repeat=" + piece.toHex()))).kind, "kind");
    QCOMPARE(m_receiver.received(m_seen).size(), size_t(1));
    QCOMPARE(send(sender, m_receiver.url()).kind, Kind::Received);
}

void TestHookSender::aCompressedBodyIsNotUnpacked()
{
    const QByteArray body = qCompress(QByteArray(4'000'000, 'x')).sliced(4); // Without Qt's prefix, it is "deflate".
    const QByteArray head
        = "HTTP/1.1 200 OK\r\nContent-Encoding: deflate\r\nContent-Length: " + QByteArray::number(body.size());
    HookSender sender(settings());
    QCOMPARE(send(sender, m_receiver.url(raw(head + "\r\n\r\n" + body))).excerpt, body.first(HookResponse::maxExcerpt));
}

void TestHookSender::aChallengeIsNotMet_data()
{
    QTest::addColumn<QByteArray>("challenge");
    for (const char *challenge :
         {"Basic realm=\"x\"", "Digest realm=\"x\", nonce=\"1\"", "NTLM", "Negotiate", "Bearer"})
        QTest::newRow(challenge) << QByteArray(challenge);
}

/// Above all, a receiver must not get the password of the guard.
void TestHookSender::aChallengeIsNotMet()
{
    QFETCH(const QByteArray, challenge);
    HookSender sender(settings());
    const QByteArray rest = " No\r\nWWW-Authenticate: " + challenge + "\r\nProxy-Authenticate: " + challenge
        + "\r\nContent-Length: 2\r\n\r\nno";
    for (const int status : {401, 407}) {
        QByteArray endpoint = m_receiver.url(raw("HTTP/1.1 " + QByteArray::number(status) + rest));
        const HookResponse response = send(sender, endpoint.replace("http://", "http://user:secret@"));
        QCOMPARE(response.status, status);
        QCOMPARE(response.excerpt, QByteArray("no"));
    }
    QCOMPARE(send(sender, m_receiver.url()).kind, Kind::Received);
    const auto received = m_receiver.received(m_seen);
    QCOMPARE(received.size(), size_t(3));
    QVERIFY(received.back().field("Authorization").isNull());
    for (const ReceivedNotification &notification : received)
        QVERIFY(notification.field("Proxy-Authorization").isNull());
}

void TestHookSender::retryAfterIsReported()
{
    HookSender sender(settings());
    const auto waitMs = [&](const QByteArray &status, const QByteArray &fields) {
        const QByteArray response = "HTTP/1.1 " + status + " x\r\nContent-Length: 0\r\n" + fields + "\r\n";
        return send(sender, m_receiver.url(raw(response))).retryAfterMs;
    };
    QCOMPARE(waitMs("429", "Retry-After: 120\r\n"), 120'000);
    QCOMPARE(waitMs("503", "retry-after: Fri, 31 Dec 9999 23:59:59 GMT\r\n"), 86'400'000);
    QCOMPARE(waitMs("503", ""), 0);
    QCOMPARE(waitMs("200", "Retry-After: 120\r\n"), 0);
}

/// As `echo … | nc -l` does.
void TestHookSender::aReceiverMayRespondBeforeItReads()
{
    QTcpServer server;
    QVERIFY(server.listen(QHostAddress::LocalHost));
    QByteArray received;
    connect(&server, &QTcpServer::newConnection, &server, [&] {
        QTcpSocket *socket = server.nextPendingConnection();
        socket->write("HTTP/1.1 204 No Content\r\n\r\n");
        connect(socket, &QTcpSocket::readyRead, socket, [&received, socket] { received += socket->readAll(); });
    });
    HookSender sender(settings());
    const HookRequest request = requestTo("http://127.0.0.1:" + QByteArray::number(server.serverPort()));
    QCOMPARE(send(sender, request).status, 204);
    QTRY_VERIFY(received.endsWith(request.body));
}

void TestHookSender::aRedirectIsNotFollowed()
{
    HookSender sender(settings());
    for (const QByteArray &to : {QByteArray("/ok/elsewhere"), m_receiver.url("/ok/elsewhere")})
        QCOMPARE(send(sender, m_receiver.url("/redirect?to=" + to)).status, 302);
    QCOMPARE(send(sender, m_receiver.url("/ok/last")).kind, Kind::Received);
    const auto received = m_receiver.received(m_seen);
    QCOMPARE(received.size(), size_t(3));
    QCOMPARE(received.back().target, QByteArray("/ok/last"));
}

void TestHookSender::gigabytesAreNotKept_data()
{
    QTest::addColumn<QByteArray>("path");
    for (const char *path :
         {"/flood?code=200", "/flood?code=401", "/flood?code=407", "/flood?code=500", "/flood?code=302",
          "/flood?code=200&chunked=1", "/flood?code=401&chunked=1", "/flood?code=200&claimed=9000000000",
          "/flood?code=401&claimed=9000000000", "/flood?code=200&claimed=1", "/endless-head", "/endless-line"})
        QTest::newRow(path) << QByteArray(path);
}

void TestHookSender::gigabytesAreNotKept()
{
    QFETCH(const QByteArray, path);
    HookSender sender(settings());
    const std::vector<HookRequest> requests(24, requestTo(m_receiver.url(path)));
    QCOMPARE(sendAll(sender, requests).size(), requests.size()); // Allocates everything that is needed only once.
    const qint64 before = rssKiB();
    const auto responses = sendAll(sender, requests);
    QCOMPARE(responses.size(), requests.size());
    const qint64 grownKiB = rssKiB() - before;
    // AddressSanitizer keeps what was freed for a while.
    QVERIFY2(grownKiB < (isSanitized ? 65536 : 8192), qPrintable(QString::number(grownKiB)));
    for (const HookResponse &response : responses)
        QVERIFY(response.excerpt.size() <= HookResponse::maxExcerpt);
}

void TestHookSender::cookiesAreNotSentBack()
{
    HookSender sender(settings());
    for (int i = 0; i < 3; ++i)
        QCOMPARE(send(sender, m_receiver.url("/cookie")).kind, Kind::Received);
    for (const ReceivedNotification &notification : m_receiver.received(m_seen))
        QVERIFY(notification.field("Cookie").isNull());
}

void TestHookSender::proxiesAreNotUsed()
{
    const QByteArray closedEndpoint = "http://127.0.0.1:" + QByteArray::number(closedPort);
    for (const char *name : {"http_proxy", "HTTP_PROXY", "all_proxy", "ALL_PROXY"})
        qputenv(name, closedEndpoint);
    QNetworkProxyFactory::setUseSystemConfiguration(true);
    HookSender sender(settings());
    const Kind withEnvironment = send(sender, m_receiver.url()).kind;
    QNetworkProxy::setApplicationProxy(QNetworkProxy(QNetworkProxy::HttpProxy, u"127.0.0.1"_s, closedPort));
    HookSender another(settings());
    const Kind withApplicationProxy = send(another, m_receiver.url()).kind;
    QNetworkProxy::setApplicationProxy(QNetworkProxy::NoProxy);
    for (const char *name : {"http_proxy", "HTTP_PROXY", "all_proxy", "ALL_PROXY"})
        qunsetenv(name);
    QCOMPARE(withEnvironment, Kind::Received);
    QCOMPARE(withApplicationProxy, Kind::Received);
}

void TestHookSender::reasonsTellNoSecrets_data()
{
    QTest::addColumn<QByteArray>("endpoint"); // AT: the receiver's host and port.
    for (const char *endpoint :
         {"http://user:hidden@AT/status?code=500&key=hidden", "http://user:hidden@AT/hang?key=hidden",
          "http://user:hidden@AT/close-at-once?key=hidden", "http://user:hidden@AT/garbage?key=hidden",
          "https://user:hidden@AT/ok?key=hidden", "http://user:hidden@127.0.0.1:1/ok?key=hidden",
          "http://user:hidden@127.0.0.2/ok?key=hidden", "ftp://user:hidden@AT/ok?key=hidden"})
        QTest::newRow(endpoint) << QByteArray(endpoint);
}

void TestHookSender::reasonsTellNoSecrets()
{
    QFETCH(QByteArray, endpoint);
    endpoint.replace("AT", "127.0.0.1:" + QByteArray::number(m_receiver.port()));
    HookSender sender(settings(500, policy({}, {u"127.0.0.2"_s})));
    const HookResponse response = send(sender, endpoint);
    QVERIFY(response.kind != Kind::Received);
    QVERIFY(!response.reason.isEmpty());
    QVERIFY2(!response.reason.contains(u"hidden"_s), qPrintable(response.reason));
}

void TestHookSender::connectionsAreKept()
{
    HookSender sender(settings());
    // Without a trailer, after which Qt closes the connection.
    const QByteArray chunked = raw("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nhi\r\n0\r\n\r\n");
    for (const char *path : {"/ok", "/ok?bytes=60000", "/status?code=500", "/status?code=401", chunked.constData(),
                             "/interim", "/status?code=204", "/ok"})
        QVERIFY(send(sender, m_receiver.url(path)).status != 0);
    QCOMPARE(connectionsOf(m_receiver.received(m_seen)), 1);
}

void TestHookSender::eachResponseHasItsOwnLimit()
{
    HookSender sender(settings());
    for (const char *path : {"/ok?bytes=100000", "/ok?bytes=100000", "/ok?bytes=100000", "/ok?bytes=140000"})
        QCOMPARE(send(sender, m_receiver.url(path)).kind, Kind::Received);
    QCOMPARE(connectionsOf(m_receiver.received(m_seen)), 1);
    QCOMPARE(send(sender, m_receiver.url()).kind, Kind::Received);
    QCOMPARE(connectionsOf(m_receiver.received(m_seen)), 2);
}

/// Otherwise they would count as the response to the next notification.
void TestHookSender::bytesBetweenResponsesEndAConnection()
{
    QTcpServer server;
    QVERIFY(server.listen(QHostAddress::LocalHost));
    QTcpSocket *socket = nullptr;
    connect(&server, &QTcpServer::newConnection, &server, [&] {
        socket = server.nextPendingConnection();
        socket->write("HTTP/1.1 204 No Content\r\n\r\n");
    });
    HookSender sender(settings());
    const QByteArray endpoint = "http://127.0.0.1:" + QByteArray::number(server.serverPort());
    QCOMPARE(send(sender, endpoint).status, 204);
    socket->write("HTTP/1.1 408 Request Timeout\r\nContent-Length: 0\r\n\r\n");
    QTRY_COMPARE(socket->state(), QAbstractSocket::UnconnectedState);
    QCOMPARE(send(sender, endpoint).status, 204);
}

void TestHookSender::keptConnectionsAreBounded()
{
    HookReceiver receiver(u"0.0.0.0"_s);
    QVERIFY(receiver.start());
    HookSender sender(settings());
    const auto endpoint = [&receiver](qsizetype number) {
        return receiver.url().replace("0.0.0.0", QHostAddress(0x7f000001 + quint32(number)).toString().toLatin1());
    };
    QCOMPARE(send(sender, endpoint(0)).kind, Kind::Received);
    const qsizetype before = openDescriptors();
    for (qsizetype i = 1; i < HookSender::Settings().maxKept() + 30; ++i)
        QCOMPARE(send(sender, endpoint(i)).kind, Kind::Received);
    QTRY_COMPARE(openDescriptors() - before,
                 3 * (HookSender::Settings().maxKept() - 1)); // Two more between Qt and the guard.
}

void TestHookSender::thousandsOfConnectionsLeaveNothingBehind()
{
    HookReceiver closing;
    QVERIFY(closing.start());
    HookSender sender(settings());
    QCOMPARE(send(sender, m_receiver.url()).kind, Kind::Received);
    const qsizetype before = openDescriptors();
    std::optional<HookResponse> held;
    sender.send(requestTo(m_receiver.url("/held")), [&held](HookResponse &&response) { held = std::move(response); });
    const QByteArray endpoint = closing.url(raw("HTTP/1.0 204 No Content\r\n\r\n", "&close=1"));
    QVERIFY(areAll(sendAll(sender, std::vector(2100, requestTo(endpoint))), Kind::Received));
    QCOMPARE(closing.received().size(), size_t(2100));
    QVERIFY(m_receiver.answer("/none", 200));
    QTRY_VERIFY(held);
    QCOMPARE(held->kind, Kind::Received);
    QCOMPARE(send(sender, m_receiver.url()).kind, Kind::Received);
    QCOMPARE(m_receiver.received(m_seen).size(), size_t(3));
    QTRY_COMPARE(openDescriptors(), before);
}

void TestHookSender::aConnectionThatWasClosedMeanwhileIsReplaced()
{
    HookSender sender(settings());
    for (int i = 0; i < 20; ++i)
        QCOMPARE(send(sender, m_receiver.url("/close-after")).kind, Kind::Received);
    QCOMPARE(m_receiver.received(m_seen).size(), size_t(20)); // None of them came twice.

    // A receiver that was restarted and does not know its connections any more.
    HookReceiver another;
    QVERIFY(another.start());
    QVERIFY(areAll(sendAll(sender, std::vector<HookRequest>(12, requestTo(another.url()))), Kind::Received));
    another.kill();
    QVERIFY(another.start(another.port()));
    QVERIFY(areAll(sendAll(sender, std::vector<HookRequest>(12, requestTo(another.url()))), Kind::Received));
    QCOMPARE(another.received().size(), size_t(12));
}

void TestHookSender::whatARequestOnANewConnectionMetIsNotTriedAgain()
{
    HookSender sender(settings());
    QCOMPARE(send(sender, m_receiver.url("/close-at-once")).kind, Kind::Unreachable);
    QCOMPARE(m_receiver.received(m_seen).size(), size_t(1));
    // On a persistent connection the request may not have been read. So it is repeated once, and only once.
    QCOMPARE(send(sender, m_receiver.url("/ok")).kind, Kind::Received);
    QCOMPARE(send(sender, m_receiver.url("/close-at-once")).kind, Kind::Unreachable);
    QCOMPARE(m_receiver.received(m_seen).size(), size_t(4));
}

void TestHookSender::moreThanAReceiverTakesAtATimeWaits()
{
    HookSender sender(settings());
    const auto limit = static_cast<size_t>(HookSender::connectionsPerReceiver());
    const std::vector<HookRequest> requests(3 * limit, requestTo(m_receiver.url("/slow?ms=100")));
    const auto responses = sendAll(sender, requests);
    QVERIFY(areAll(responses, Kind::Received));
    QSet<int> connections;
    for (const ReceivedNotification &notification : m_receiver.received(m_seen))
        connections.insert(notification.connection);
    QCOMPARE(connections.size(), static_cast<qsizetype>(limit));
    QVERIFY(responses.back().durationUs >= 300'000); // Two others came first.
}

void TestHookSender::theTimeOfThoseWhoWaitRuns()
{
    HookReceiver receiver;
    QVERIFY(receiver.start());
    HookSender sender(settings(briefMs));
    // If each time began with the connection, the last ones would end after the test.
    const auto count = static_cast<size_t>(HookSender::connectionsPerReceiver() * 2 * testPatienceMs / briefMs);
    QVERIFY(areAll(sendAll(sender, std::vector(count, requestTo(receiver.url("/hang")))), Kind::TimedOut));
    QCOMPARE(send(sender, receiver.url()).kind, Kind::Received); // Its turn comes.
}

void TestHookSender::aReceiverThatHangsDelaysNoOther()
{
    HookReceiver hanging;
    QVERIFY(hanging.start());
    int ended = 0;
    HookSender sender(settings());
    for (int i = 0; i < 100; ++i)
        sender.send(requestTo(hanging.url("/hang")), [&ended](HookResponse &&) { ++ended; });
    QVERIFY(areAll(sendAll(sender, std::vector(100, requestTo(m_receiver.url()))), Kind::Received));
    QCOMPARE(ended, 0);
}

/// Qt alone has six connections to a host, and fails all waiting requests if one of them fails.
void TestHookSender::hooksThatHangOrFailLeaveOthersOfTheirReceiverAlone()
{
    int ended = 0;
    HookSender sender(settings());
    for (int i = 0; i < HookSender::connectionsPerReceiver() - 2; ++i)
        sender.send(requestTo(m_receiver.url("/hang")), [&ended](HookResponse &&) { ++ended; });
    const std::array paths{"/ok", "/close-at-once", "/ok", "/garbage", "/ok", "/endless-head", "/ok", "/close-in-head"};
    std::vector<HookRequest> requests;
    for (size_t i = 0; i < 200; ++i)
        requests.push_back(requestTo(m_receiver.url(paths[i % paths.size()])));
    const auto responses = sendAll(sender, requests);
    QCOMPARE(responses.size(), requests.size());
    for (size_t i = 0; i < responses.size(); ++i)
        QCOMPARE(responses[i].kind, i % 2 == 0 ? Kind::Received : Kind::Unreachable);
    QCOMPARE(ended, 0);
}

void TestHookSender::aNameIsLookedUp()
{
    HookSender sender(settings());
    QCOMPARE(send(sender, m_receiver.url().replace("127.0.0.1", "LocalHost")).kind, Kind::Received);
    QCOMPARE(m_receiver.received(m_seen).at(0).field("Host"), "localhost:" + QByteArray::number(m_receiver.port()));
}

void TestHookSender::theNextAddressIsTriedWhereOneRefuses()
{
    HookReceiver receiver(u"::1"_s); // "localhost" is 127.0.0.1 first, where nothing listens on this port.
    const ReservedPort port;
    if (!receiver.start(port.number()))
        QSKIP("There is no IPv6 here.");
    HookSender sender(settings());
    QCOMPARE(send(sender, receiver.url().replace("[::1]", "localhost")).kind, Kind::Received);
    QCOMPARE(receiver.received().size(), size_t(1));
}

void TestHookSender::aReceiverMayHaveAnIPv6Address()
{
    HookReceiver receiver(u"::1"_s);
    if (!receiver.start())
        QSKIP("There is no IPv6 here.");
    HookSender sender(settings());
    QCOMPARE(send(sender, receiver.url()).kind, Kind::Received);
    QCOMPARE(receiver.received().at(0).field("Host"), "[::1]:" + QByteArray::number(receiver.port()));
}

void TestHookSender::aNameWithoutAHostIsUnreachable()
{
    HookSender sender(settings());
    QCOMPARE(send(sender, "http://missing.invalid/").kind, Kind::Unreachable);
}

void TestHookSender::aClosedPortIsUnreachable()
{
    HookSender sender(settings());
    const HookResponse response = send(sender, "http://127.0.0.1:" + QByteArray::number(closedPort) + "/ok");
    QCOMPARE(response.kind, Kind::Unreachable);
    QCOMPARE(response.status, 0);
}

void TestHookSender::refusedAddressesAreNotConnectedTo_data()
{
    QTest::addColumn<QByteArray>("host");
    for (const char *host : {"127.0.0.1", "127.1", "2130706433", "0x7f000001", "0177.0.0.1", "[::ffff:127.0.0.1]",
                             "[::ffff:7f00:1]", "localhost", "localhost.", "0.0.0.0", "[::]"})
        QTest::newRow(host) << QByteArray(host);
}

/// The receiver listens on every address, so it would notice all of them.
void TestHookSender::refusedAddressesAreNotConnectedTo()
{
    QFETCH(const QByteArray, host);
    HookReceiver receiver(u"0.0.0.0"_s);
    QVERIFY(receiver.start());
    HookSender sender(settings(neverMs, policy({}, {u"127.0.0.0/8"_s, u"::1"_s})));
    const HookResponse response = send(sender, "http://" + host + ':' + QByteArray::number(receiver.port()) + "/ok");
    QCOMPARE(response.kind, Kind::Forbidden);
    QVERIFY(receiver.received().empty());
}

void TestHookSender::aNameThatLeadsToARefusedAddressIsNotConnectedTo()
{
    const QString name = QHostInfo::localHostName();
    if (name == u"localhost"_s || QHostInfo::fromName(name).addresses().isEmpty())
        QSKIP("This host's name leads to no address.");
    HookReceiver receiver(u"0.0.0.0"_s);
    QVERIFY(receiver.start());
    const QByteArray endpoint = receiver.url().replace("0.0.0.0", name.toLatin1());
    HookSender denying(settings(neverMs, policy({}, {u"0.0.0.0/0"_s, u"::/0"_s})));
    QCOMPARE(send(denying, endpoint).kind, Kind::Forbidden);
    QVERIFY(receiver.received().empty());
    HookSender allowing(settings());
    QCOMPARE(send(allowing, endpoint).kind, Kind::Received);
}

void TestHookSender::aNameWithOneAllowedAddressIsConnectedToThere()
{
    HookSender onlyIPv4(settings(neverMs, policy({u"127.0.0.1"_s}, {})));
    HookSender onlyIPv6(settings(neverMs, policy({u"::1"_s}, {})));
    const QByteArray endpoint = m_receiver.url().replace("127.0.0.1", "localhost"); // It listens on 127.0.0.1.
    QCOMPARE(send(onlyIPv4, endpoint).kind, Kind::Received);
    QCOMPARE(send(onlyIPv6, endpoint).kind, Kind::Unreachable);
}

void TestHookSender::anUnknownCertificateIsNotTrusted()
{
    NEEDS("openssl");
    HookReceiver receiver;
    QVERIFY(receiver.start(0, tlsOptions()));
    HookSender sender(settings());
    const HookResponse response = send(sender, receiver.url().replace("http://127.0.0.1", "https://localhost"));
    QCOMPARE(response.kind, Kind::TlsFailed);
    QVERIFY(response.reason.contains(u"not trusted"_s));
    QVERIFY(receiver.received().empty());
}

namespace
{

/// Trusts a certificate in this process as if the system did.
class Trust
{
public:
    explicit Trust(const QString &certificateFile)
    {
        QSslConfiguration changed = m_before;
        changed.addCaCertificates(certificateFile);
        QSslConfiguration::setDefaultConfiguration(changed);
    }
    ~Trust() { QSslConfiguration::setDefaultConfiguration(m_before); }
    Q_DISABLE_COPY_MOVE(Trust)

private:
    QSslConfiguration m_before = QSslConfiguration::defaultConfiguration();
};

} // namespace

void TestHookSender::aCertificateOfAnotherNameIsNotTrusted()
{
    NEEDS("openssl");
    const Trust trust(m_folder.filePath(u"certificate.pem"_s));
    HookReceiver receiver;
    QVERIFY(receiver.start(0, tlsOptions()));
    HookSender sender(settings());
    QCOMPARE(send(sender, receiver.url().replace("http:", "https:")).kind, Kind::TlsFailed);
    QVERIFY(receiver.received().empty());
}

void TestHookSender::aTrustedReceiverGetsItByTls()
{
    NEEDS("openssl");
    const Trust trust(m_folder.filePath(u"certificate.pem"_s));
    HookReceiver receiver;
    QVERIFY(receiver.start(0, tlsOptions()));
    HookSender sender(settings());
    const auto url
        = [&receiver](const char *path) { return receiver.url(path).replace("http://127.0.0.1", "https://localhost"); };
    QCOMPARE(send(sender, url("/ok")).reason, QString());
    QCOMPARE(send(sender, url("/chunked")).excerpt, QByteArray("hello world"));
    const auto received = receiver.received();
    QCOMPARE(received.size(), size_t(2));
    QCOMPARE(received[0].connection, received[1].connection);
    QCOMPARE(received[0].field("Host"), "localhost:" + QByteArray::number(receiver.port()));
    QCOMPARE(send(sender, url("/close-midway")).kind, Kind::Received);
    QCOMPARE(send(sender, url("/close-at-once")).kind, Kind::Unreachable);
    QCOMPARE(send(sender, url("/flood?code=401")).status, 401);
    QCOMPARE(send(sender, url("/endless-head")).kind, Kind::Unreachable);
}

void TestHookSender::aReceiverThatSpeaksNoTlsFails()
{
    HookSender sender(settings(3000));
    const HookResponse response = send(sender, m_receiver.url().replace("http:", "https:"));
    // It may be waiting for the rest of a request.
    QVERIFY(response.kind == Kind::TlsFailed || response.kind == Kind::TimedOut);
    QVERIFY(m_receiver.received(m_seen).empty());
    QCOMPARE(send(sender, m_receiver.url()).kind, Kind::Received);
}

void TestHookSender::aReceiverThatClosesInTheHandshakeFails()
{
    QTcpServer server;
    QVERIFY(server.listen(QHostAddress::LocalHost));
    int connections = 0;
    connect(&server, &QTcpServer::newConnection, &server, [&] {
        ++connections;
        server.nextPendingConnection()->close();
    });
    HookSender sender(settings());
    const QByteArray rest = "://127.0.0.1:" + QByteArray::number(server.serverPort());
    for (int i = 0; i < 10; ++i) {
        QCOMPARE(send(sender, "https" + rest).kind, Kind::TlsFailed);
        QCOMPARE(send(sender, "http" + rest).reason, u"The receiver closed the connection before it responded."_s);
    }
    QCOMPARE(connections, 20);
}

void TestHookSender::anIPv6AddressIsVerifiedByTls()
{
    NEEDS("openssl");
    HookReceiver receiver(u"::1"_s);
    if (!receiver.start(0, tlsOptions()))
        QSKIP("There is no IPv6 here.");
    const Trust trust(m_folder.filePath(u"certificate.pem"_s));
    HookSender sender(settings());
    QCOMPARE(send(sender, receiver.url().replace("http:", "https:")).reason, QString());
}

void TestHookSender::theLimitsHoldWithTls()
{
    NEEDS("openssl");
    const Trust trust(m_folder.filePath(u"certificate.pem"_s));
    HookReceiver receiver;
    QVERIFY(receiver.start(0, tlsOptions()));
    HookSender sender(settings());
    const auto kindAt = [&](const char *path) {
        return send(sender, receiver.url(path).replace("http://127.0.0.1", "https://localhost")).kind;
    };
    for (int i = 0; i < 3; ++i)
        QCOMPARE(kindAt("/ok?bytes=100000"), Kind::Received);
    QCOMPARE(connectionsOf(receiver.received()), 1);
    QCOMPARE(kindAt("/flood?code=200"), Kind::Received);
    for (const char *path : {"/endless-line", "/garbage", "/close-at-once"}) {
        for (int i = 0; i < 8; ++i)
            QCOMPARE(kindAt(path), Kind::Unreachable);
    }
    for (int i = 0; i < 20; ++i)
        QCOMPARE(kindAt("/close-after"), Kind::Received);
    QCOMPARE(receiver.received().size(), size_t(3 + 1 + 3 * 8 + 20)); // None of them came twice.
}

void TestHookSender::theGuardAdmitsOnlyItsPassword()
{
    const HookSender::Settings chosen = settings();
    SocksGuard guard(chosen);
    const QString password = guard.open(*parseTarget(m_receiver.url()))->objectName();
    const auto connects = [](const QNetworkProxy &proxy) {
        QTcpSocket socket;
        socket.setProxy(proxy);
        socket.connectToHost(QHostAddress(QHostAddress::LocalHost), closedPort); // The tunnel knows where it leads.
        return QTest::qWaitFor([&socket] { return socket.state() != QAbstractSocket::ConnectingState; }, testPatienceMs)
            && socket.state() == QAbstractSocket::ConnectedState;
    };
    const QNetworkProxy proxy = guard.proxy(password);
    QCOMPARE(proxy.hostName(), u"127.0.0.1"_s);
    QVERIFY(!connects(guard.proxy(QString(password.size(), u'0'))));
    QVERIFY(!connects(QNetworkProxy(QNetworkProxy::Socks5Proxy, proxy.hostName(), proxy.port())));
    QVERIFY(connects(proxy));
    QVERIFY(!connects(proxy)); // It works once.
}

void TestHookSender::strangersAtTheGuardAreBounded()
{
    const HookSender::Settings chosen = settings();
    SocksGuard guard(chosen);
    const QString password = guard.open(*parseTarget(m_receiver.url()))->objectName();
    const qsizetype before = openDescriptors();
    std::vector<QTcpSocket> strangers(2 * SocksGuard::maxStrangers);
    for (QTcpSocket &stranger : strangers) {
        stranger.connectToHost(QHostAddress(QHostAddress::LocalHost), guard.proxy(password).port());
        QVERIFY(stranger.waitForConnected());
    }
    QTcpSocket own;
    own.setProxy(guard.proxy(password));
    own.connectToHost(QHostAddress(QHostAddress::LocalHost), m_receiver.port());
    QTRY_COMPARE_WITH_TIMEOUT(own.state(), QAbstractSocket::ConnectedState, testPatienceMs);
    QVERIFY(openDescriptors() - before <= std::ssize(strangers) + SocksGuard::maxStrangers + 4);
    strangers.back().write(QByteArray(1'000'000, 'x'));
    for (const QTcpSocket &stranger : strangers)
        QTRY_COMPARE_WITH_TIMEOUT(stranger.state(), QAbstractSocket::UnconnectedState, testPatienceMs);
    QCOMPARE(own.state(), QAbstractSocket::ConnectedState);
}

void TestHookSender::answersComeFromTheEventLoop()
{
    HookSender sender(settings(neverMs, policy({}, {u"127.0.0.2"_s})));
    int answers = 0;
    for (const QByteArray &endpoint : {m_receiver.url(), QByteArray("http://127.0.0.2/"), QByteArray("nonsense"),
                                       "http://127.0.0.1:" + QByteArray::number(closedPort) + "/"})
        sender.send(requestTo(endpoint), [&answers](HookResponse &&) { ++answers; });
    QCOMPARE(answers, 0);
    QTRY_COMPARE(answers, 4);
}

void TestHookSender::aSenderMayBeDestroyedByItsCallback()
{
    auto sender = std::make_unique<HookSender>(settings());
    for (const char *path : {"/hang", "/ok", "/ok"})
        sender->send(requestTo(m_receiver.url(path)), [&sender](HookResponse &&) { sender.reset(); });
    QTRY_VERIFY(!sender);
}

void TestHookSender::noCallbackAfterTheSenderIsDestroyed()
{
    int answers = 0;
    {
        HookSender sender(settings(neverMs, policy({}, {u"127.0.0.2"_s})));
        for (const char *path : {"/ok", "/hang", "/slow?ms=10", "/flood?code=200"})
            sender.send(requestTo(m_receiver.url(path)), [&answers](HookResponse &&) { ++answers; });
        sender.send(requestTo("http://127.0.0.2/"), [&answers](HookResponse &&) { ++answers; });
        sender.send(requestTo("http://missing.invalid/"), [&answers](HookResponse &&) { ++answers; });
    }
    HookSender another(settings());
    QCOMPARE(send(another, m_receiver.url("/slow?ms=100")).kind, Kind::Received);
    QCOMPARE(answers, 0);
}

QTEST_GUILESS_MAIN(TestHookSender)

} // namespace tst_hooksender

#include "tst_hooksender.moc"
