// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "access/clusterkeys.h"
#include "hookreceiver.h"
#include "http/channel.h"
#include "http/tlsserver.h"
#include "needs.h"
#include "nodeprocess.h"
#include "rawclient.h"
#include "restclient.h"
#include "savedtexts.h"

#include <QFile>
#include <QProcess>
#include <QScopeGuard>
#include <QSslCertificate>
#include <QSslConfiguration>
#include <QSslSocket>
#include <QTemporaryDir>
#include <QTest>

#include <openssl/ssl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/uio.h>

#include <array>
#include <csignal>
#include <memory>
#include <vector>

namespace tst_tls
{

using namespace nesoi;
using namespace Qt::StringLiterals;

/// Tests HTTPS with real clients. They need no token, because the token `anonymous` allows everything.
class TestTls : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();

    void curlReadsAndWrites();
    void linksBeginWithHttps();
    void plainHttpIsRefusedExceptBetweenNodes();
    void theHealthCheckOfTheContainerWorksWithAndWithoutTls();
    void tls12NeedsForwardSecrecy();
    void pipelinedRequestsAreAnsweredInOrder();
    void largeBodiesArriveIntact();
    void aStreamEndsWithItsClient();
    void aWaitingRequestEndsWithItsClient();
    void sendingToAClientThatHasLeftFails();
    void slowHandshakesDoNotDelayOthers();
    void aNewCertificateIsUsedAfterSighup();
    void aNewCertificateIsUsedWithoutASignal();
    void aPipeIsReadOnlyOnce();
    void aPrivateKeyThatAllUsersCanReadCausesAWarning();
    void hooksTrustTheAuthoritiesOfTheEnvironment_data();
    void hooksTrustTheAuthoritiesOfTheEnvironment();
    void filesAreReadAsPeopleSaveThem();
    void faultyFilesAreNamed_data();
    void faultyFilesAreNamed();

private:
    static constexpr int patienceMs = 60'000;

    /// Returns the standard output of curl, or nothing if it fails.
    [[nodiscard]] std::optional<QByteArray> curl(const QStringList &arguments) const;
    [[nodiscard]] std::unique_ptr<QSslSocket> connect() const;
    [[nodiscard]] QByteArray metric(const QByteArray &name) const;
    [[nodiscard]] QString file(const QString &name) const { return m_folder.filePath(name); }
    [[nodiscard]] QStringList options() const;
    [[nodiscard]] QString url() const { return u"https://127.0.0.1:%1"_s.arg(m_node.port()); }

    QTemporaryDir m_folder;
    NodeProcess m_node;
};

void TestTls::initTestCase()
{
    NEEDS("curl openssl");
    QVERIFY(createCertificate(m_folder.path()));
    QProcess openssl;
    openssl.setWorkingDirectory(m_folder.path());
    openssl.startCommand(u"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=rsa -addext subjectAltName=IP:127.0.0.1 "
                         "-keyout rsa-key.pem -out rsa-cert.pem"_s);
    QVERIFY(openssl.waitForFinished(patienceMs) && openssl.exitCode() == 0);
    QCOMPARE(m_node.run({u"--new-cluster-key"_s, file(u"cluster.key"_s)}), 0);
    QVERIFY2(m_node.start(options()), m_node.log().constData());
    QFile key(file(u"cluster.key"_s));
    QVERIFY(key.open(QFile::ReadOnly));
    const QByteArray admin = ClusterKeys::parse(key.readAll())->adminTokens().constFirst();
    QVERIFY(curl({u"--fail"_s, u"-X"_s, u"PUT"_s, u"-H"_s, u"Authorization: Bearer "_s + QString::fromLatin1(admin),
                  u"-d"_s, uR"({"name": "anonymous", "allow": {"/": "write"}})"_s, url() + u"/tokens/anonymous"_s}));
}

QStringList TestTls::options() const
{
    return {u"--cluster-key-file"_s, file(u"cluster.key"_s), u"--tls-cert"_s,
            file(u"cert.pem"_s),     u"--tls-key"_s,         file(u"key.pem"_s)};
}

std::optional<QByteArray> TestTls::curl(const QStringList &arguments) const
{
    QProcess process;
    process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    process.start(u"curl"_s,
                  QStringList{u"--silent"_s, u"--show-error"_s, u"--cacert"_s, file(u"cert.pem"_s)} + arguments);
    if (!process.waitForFinished(20'000) || process.exitCode() != 0)
        return std::nullopt;
    return process.readAllStandardOutput();
}

std::unique_ptr<QSslSocket> TestTls::connect() const
{
    auto socket = std::make_unique<QSslSocket>();
    QSslConfiguration configuration = socket->sslConfiguration();
    configuration.setCaCertificates(QSslCertificate::fromPath(file(u"cert.pem"_s)));
    socket->setSslConfiguration(configuration);
    socket->connectToHostEncrypted(u"127.0.0.1"_s, m_node.port());
    return socket->waitForEncrypted() ? std::move(socket) : nullptr;
}

QByteArray TestTls::metric(const QByteArray &name) const
{
    for (const QByteArray &line : curl({url() + u"/metrics"_s}).value_or(QByteArray()).split('\n')) {
        if (line.startsWith(name + ' '))
            return line.sliced(name.size() + 1);
    }
    return {};
}

void TestTls::curlReadsAndWrites()
{
    const QString shop = url() + u"/app/shop"_s;
    const auto written
        = curl({u"--fail"_s, u"-X"_s, u"PUT"_s, u"-d"_s, QString::fromLatin1(applicationBody("shop")), shop});
    QVERIFY(written);
    QCOMPARE(curl({u"--fail"_s, shop}), written);
    QCOMPARE(curl({u"--fail"_s, u"--tls-max"_s, u"1.2"_s, shop}), written);
}

void TestTls::linksBeginWithHttps()
{
    QVERIFY(
        curl({u"--fail"_s, u"-X"_s, u"PUT"_s, u"-d"_s, QString::fromLatin1(hostBody("one")), url() + u"/srv/s/one"_s}));
    const auto head = curl({u"--include"_s, url() + u"/srv/s?limit=1"_s});
    QVERIFY(head);
    QVERIFY2(head->contains("<" + url().toLatin1() + "/"), head->constData());
}

void TestTls::plainHttpIsRefusedExceptBetweenNodes()
{
    RestClient plain(m_node.port());
    const RawResponse refused = plain.get("/app/shop");
    QCOMPARE(refused.status, 400);
    QCOMPARE(problemType(refused), QByteArray("https-required"));
    QCOMPARE(problemType(plain.put("/cluster/compare", "x")), QByteArray("https-required"));
    QCOMPARE(plain.post("/cluster/compare", "no message").status, 403);
    QVERIFY(problemType(plain.post("/cluster/compare", "no message")) != "https-required");
}

void TestTls::theHealthCheckOfTheContainerWorksWithAndWithoutTls()
{
    QFile image(QFINDTESTDATA("../../packaging/Containerfile"));
    QVERIFY(image.open(QFile::ReadOnly));
    const QString command = QString::fromUtf8(image.readAll()).section(u"HEALTHCHECK CMD "_s, 1).section(u'\n', 0, 0);
    const auto check = [&command](const NodeProcess &node) {
        return QProcess::execute(
            u"env"_s, {u"NESOI_ADDRESS=127.0.0.1"_s, u"NESOI_PORT=%1"_s.arg(node.port()), u"sh"_s, u"-c"_s, command});
    };
    NodeProcess plain;
    QCOMPARE(check(plain), 1);
    QVERIFY2(plain.start(), plain.log().constData());
    QCOMPARE(check(plain), 0);
    QCOMPARE(check(m_node), 0);

    RestClient client(m_node.port());
    QCOMPARE(client.get("/livez").status, 200);
    QCOMPARE(problemType(client.get("/app/shop")), QByteArray("https-required"));
}

void TestTls::tls12NeedsForwardSecrecy()
{
    NodeProcess node;
    QVERIFY(node.start(options() << u"--tls-cert"_s << file(u"rsa-cert.pem"_s) << u"--tls-key"_s
                                 << file(u"rsa-key.pem"_s)));
    const auto accepts = [&](const QString &ciphers) {
        return curl({u"--cacert"_s, file(u"rsa-cert.pem"_s), u"--tls-max"_s, u"1.2"_s, u"--ciphers"_s, ciphers,
                     u"https://127.0.0.1:%1/livez"_s.arg(node.port())})
            .has_value();
    };
    QVERIFY(accepts(u"ECDHE-RSA-AES128-GCM-SHA256"_s));
    QVERIFY(accepts(u"ECDHE-RSA-CHACHA20-POLY1305"_s));
    QVERIFY(!accepts(u"ALL:!ECDHE"_s));
}

void TestTls::pipelinedRequestsAreAnsweredInOrder()
{
    const auto socket = connect();
    QVERIFY(socket);
    QByteArray requests;
    for (int i = 0; i < 200; ++i)
        requests += RawClient::requestBytes("GET", "/app/missing" + QByteArray::number(i));
    socket->write(requests);
    QByteArray responses;
    while (responses.count("HTTP/1.1 404") < 200 && socket->waitForReadyRead())
        responses += socket->readAll();
    for (int i = 0, at = 0; i < 200; ++i) {
        const qsizetype next = responses.indexOf("/app/missing" + QByteArray::number(i), at);
        QVERIFY2(next >= at, QByteArray::number(i).constData());
        at = int(next);
    }
}

void TestTls::largeBodiesArriveIntact()
{
    QByteArray config = "\"";
    for (int i = 0; config.size() < 900'000; ++i)
        config += QByteArray::number(i) + ' ';
    config += '"';
    QFile body(file(u"body.json"_s));
    QVERIFY(body.open(QFile::WriteOnly));
    body.write(applicationBody("large", config));
    body.close();
    const QString large = url() + u"/app/large"_s;
    QVERIFY(curl({u"--fail"_s, u"-T"_s, body.fileName(), large}));
    // The client reads slowly, so the kernel's buffer becomes full.
    const auto read = curl({u"--fail"_s, u"--limit-rate"_s, u"3M"_s, large});
    QVERIFY(read);
    QVERIFY(read->contains(config));
}

void TestTls::aStreamEndsWithItsClient()
{
    auto socket = connect();
    QVERIFY(socket);
    socket->write(RawClient::requestBytes("GET", "/events?path=/app/told"));
    QByteArray received;
    while (!received.contains("event: position") && socket->waitForReadyRead())
        received += socket->readAll();
    QVERIFY(curl({u"--fail"_s, u"-X"_s, u"PUT"_s, u"-d"_s, QString::fromLatin1(applicationBody("told")),
                  url() + u"/app/told"_s}));
    while (!received.contains("event: created") && socket->waitForReadyRead())
        received += socket->readAll();
    QVERIFY(received.contains("event: created"));
    QCOMPARE(metric("nesoi_event_streams"), QByteArray("1"));
    socket->disconnectFromHost();
    QTRY_COMPARE_WITH_TIMEOUT(metric("nesoi_event_streams"), QByteArray("0"), patienceMs);
}

void TestTls::aWaitingRequestEndsWithItsClient()
{
    auto socket = connect();
    QVERIFY(socket);
    socket->write(RawClient::requestBytes("GET", "/app/never", {}, "Prefer: wait=60\r\n"));
    QVERIFY(socket->waitForBytesWritten());
    QTRY_COMPARE_WITH_TIMEOUT(metric("nesoi_waiting_reads"), QByteArray("1"), patienceMs);
    socket->disconnectFromHost();
    QTRY_COMPARE_WITH_TIMEOUT(metric("nesoi_waiting_reads"), QByteArray("0"), patienceMs);
}

void TestTls::sendingToAClientThatHasLeftFails()
{
    TlsServer server;
    QVERIFY(!server.load(file(u"cert.pem"_s), file(u"key.pem"_s)));
    std::array<int, 2> ends{};
    QCOMPARE(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends.data()), 0);
    Channel channel(ends[0], server.accept(ends[0]));
    Channel::Handshake handshake = Channel::Handshake::NeedsInput;
    {
        const std::unique_ptr<SSL_CTX, TlsDeleter> context(SSL_CTX_new(TLS_client_method()));
        const TlsSession client(SSL_new(context.get()));
        SSL_set_fd(client.get(), ends[1]);
        SSL_set_connect_state(client.get());
        for (int i = 0; i < 10 && handshake != Channel::Handshake::Done; ++i) {
            SSL_do_handshake(client.get());
            handshake = channel.continueHandshake();
        }
        SSL_shutdown(client.get());
        close(ends[1]);
    }
    QCOMPARE(handshake, Channel::Handshake::Done);
    QVERIFY(channel.isHalfClosed());
    std::array<char, 1> byte{};
    QCOMPARE(channel.receive(byte), 0);
    std::signal(SIGPIPE, SIG_IGN); // As the daemon does.
    const iovec part{.iov_base = byte.data(), .iov_len = byte.size()};
    QCOMPARE(channel.send({&part, 1}), -1);
    QCOMPARE(errno, ECONNRESET);
}

void TestTls::slowHandshakesDoNotDelayOthers()
{
    std::vector<RawClient> slow;
    for (int i = 0; i < 500; ++i) {
        slow.emplace_back(m_node.port());
        slow.back().send(QByteArray::fromHex("1603010200010001fc0303")); // The beginning of a greeting.
    }
    const auto socket = connect();
    QVERIFY(socket);
    socket->write(RawClient::requestBytes("GET", "/livez"));
    QVERIFY(socket->waitForReadyRead());
    RawClient faulty(m_node.port());
    faulty.send(QByteArray::fromHex("160301000400000000"));
    QVERIFY(faulty.waitForEnd() != RawClient::End::StillOpen);
    QVERIFY(metric("nesoi_http_refused_total{reason=\"tls\"}").toInt() > 0);
}

void TestTls::aNewCertificateIsUsedAfterSighup()
{
    const auto number = [this] {
        const auto socket = connect();
        return socket ? socket->peerCertificate().serialNumber() : QByteArray();
    };
    const QByteArray before = number();
    QVERIFY(!before.isEmpty());
    m_node.signal(SIGHUP); // Only the signal loads files that have not changed.
    QTRY_VERIFY_WITH_TIMEOUT(m_node.log().contains("New connections use the certificate"), patienceMs);
    QVERIFY(createCertificate(m_folder.path()));
    m_node.signal(SIGHUP);
    QTRY_VERIFY_WITH_TIMEOUT(number() != before && !number().isEmpty(), patienceMs);
    QFile certificate(file(u"cert.pem"_s));
    QVERIFY(certificate.open(QFile::ReadOnly));
    const QByteArray text = certificate.readAll();
    certificate.close();
    QVERIFY(certificate.open(QFile::WriteOnly));
    certificate.write("faulty");
    certificate.close();
    m_node.signal(SIGHUP);
    QTRY_VERIFY_WITH_TIMEOUT(m_node.log().contains("The previous certificate stays in use"), patienceMs);
    QVERIFY(certificate.open(QFile::WriteOnly));
    certificate.write(text);
    certificate.close();
    QVERIFY(!number().isEmpty());
}

void TestTls::aNewCertificateIsUsedWithoutASignal()
{
    QVERIFY(createCertificate(m_folder.path()));
    QTRY_VERIFY_WITH_TIMEOUT(connect() != nullptr, patienceMs); // It trusts only the new one.
}

void TestTls::aPipeIsReadOnlyOnce()
{
    for (const QString &name : {u"cluster.pipe"_s, u"key.pipe"_s})
        QCOMPARE(mkfifo(QFile::encodeName(file(name)).constData(), 0600), 0);
    std::array<QProcess, 2> writers;
    writers[0].start(u"cp"_s, {file(u"cluster.key"_s), file(u"cluster.pipe"_s)});
    writers[1].start(u"cp"_s, {file(u"key.pem"_s), file(u"key.pipe"_s)});
    NodeProcess node;
    QVERIFY2(node.start(options() << u"--cluster-key-file"_s << file(u"cluster.pipe"_s) << u"--tls-key"_s
                                  << file(u"key.pipe"_s)),
             node.log().constData());
    QVERIFY(writers[0].waitForFinished() && writers[1].waitForFinished());
    node.signal(SIGHUP);
    QCOMPARE(node.terminate(), 0);
}

void TestTls::aPrivateKeyThatAllUsersCanReadCausesAWarning()
{
    const QString key = file(u"public-key.pem"_s);
    QVERIFY(QFile::copy(file(u"key.pem"_s), key) && QFile::setPermissions(key, QFile::ReadOwner | QFile::ReadOther));
    NodeProcess node;
    QVERIFY2(node.start(options() << u"--tls-key"_s << key), node.log().constData());
    QVERIFY(node.log().contains("All users can read"));
    QVERIFY(!m_node.log().contains("All users can read"));
}

void TestTls::hooksTrustTheAuthoritiesOfTheEnvironment_data()
{
    QTest::addColumn<QByteArray>("variable");
    QTest::addColumn<QString>("value");
    QTest::addColumn<QByteArray>("complaint");
    QTest::newRow("file") << "SSL_CERT_FILE"_ba << file(u"cert.pem"_s) << QByteArray();
    QTest::newRow("folders") << "SSL_CERT_DIR"_ba << u"%1/none:%1"_s.arg(m_folder.path()) << QByteArray();
    QTest::newRow("another authority") << "SSL_CERT_FILE"_ba << file(u"rsa-cert.pem"_s) << "is not trusted"_ba;
    QTest::newRow("missing") << "SSL_CERT_FILE"_ba << file(u"none"_s) << "none has no PEM certificate"_ba;
}

void TestTls::hooksTrustTheAuthoritiesOfTheEnvironment()
{
    QFETCH(const QByteArray, variable);
    QFETCH(const QString, value);
    QFETCH(const QByteArray, complaint);
    HookReceiver receiver;
    QVERIFY(receiver.start(0, {u"--certificate"_s, file(u"cert.pem"_s), u"--key"_s, file(u"key.pem"_s)}));
    qputenv(variable.constData(), value.toUtf8());
    const auto unset = qScopeGuard([&variable] { qunsetenv(variable.constData()); });
    NodeProcess node;
    QVERIFY2(node.start(), node.log().constData());
    RestClient client(node.port());
    QCOMPARE(client.put("/app/shop", applicationBody("shop", "1")).status, 201);
    QCOMPARE(client.post("/app/shop/web-hooks", hookBody("mine", receiver.url().replace("http:", "https:"))).status,
             201);
    QCOMPARE(client.put("/app/shop", applicationBody("shop", "2")).status, 200);
    if (complaint.isEmpty()) {
        QVERIFY2(receiver.waitFor(1, patienceMs), node.log().constData());
    } else {
        QTRY_VERIFY_WITH_TIMEOUT(node.log().contains(complaint), patienceMs);
        QVERIFY(receiver.received().empty());
    }
}

void TestTls::filesAreReadAsPeopleSaveThem()
{
    QByteArray text;
    for (const QString &name : {u"cert.pem"_s, u"cert.pem"_s, u"key.pem"_s}) {
        QFile part(file(name));
        QVERIFY(part.open(QFile::ReadOnly));
        text += part.readAll();
    }
    for (const QByteArray &saved : savedTexts(text)) {
        QFile all(file(u"all.pem"_s));
        QVERIFY(all.open(QFile::WriteOnly) && all.write(saved) == saved.size() && all.flush());
        TlsServer server;
        QCOMPARE(server.load(all.fileName(), all.fileName()).value_or(QString()), QString());
        const TlsSession session = server.accept(-1);
        STACK_OF(X509) *chain = nullptr;
        SSL_get0_chain_certs(session.get(), &chain);
        QCOMPARE(sk_X509_num(chain), 1);
    }
}

void TestTls::faultyFilesAreNamed_data()
{
    QTest::addColumn<qsizetype>("changed"); ///< The option of which the value is wrong.
    QTest::addColumn<QString>("value"); ///< Null: the option is missing.
    QTest::addColumn<QByteArray>("message");
    QTest::newRow("no cluster key") << qsizetype(0) << QString() << "--tls-cert needs --cluster-key-file"_ba;
    QTest::newRow("no private key") << qsizetype(4) << QString() << "must be given together"_ba;
    QTest::newRow("missing") << qsizetype(2) << file(u"none"_s)
                             << "Cannot use the certificate in "_ba + file(u"none"_s).toUtf8();
    QTest::newRow("no certificate") << qsizetype(2) << file(u"key.pem"_s) << "Cannot use the certificate"_ba;
    QTest::newRow("the reason") << qsizetype(4) << file(u"none"_s) << "No such file"_ba;
    QTest::newRow("RSA key, EC certificate")
        << qsizetype(4) << file(u"rsa-key.pem"_s) << "Cannot use the private key"_ba;
    QTest::newRow("EC key, RSA certificate")
        << qsizetype(2) << file(u"rsa-cert.pem"_s) << "Cannot use the private key"_ba;
    QTest::newRow("another key") << qsizetype(4) << file(u"cert.pem"_s) << "Cannot use the private key"_ba;
}

void TestTls::faultyFilesAreNamed()
{
    QFETCH(const qsizetype, changed);
    QFETCH(const QString, value);
    QFETCH(const QByteArray, message);
    QStringList arguments = options();
    if (value.isNull())
        arguments.remove(changed, 2);
    else
        arguments[changed + 1] = value;
    NodeProcess node;
    QVERIFY(!node.start(arguments));
    QVERIFY2(node.log().contains(message), node.log().constData());
    const std::optional<int> code = node.waitForExit();
    QVERIFY(!node.start(arguments << u"--check"_s));
    QCOMPARE(node.waitForExit(), code);
    QVERIFY2(node.log().contains(message), node.log().constData());
}

QTEST_GUILESS_MAIN(TestTls)

} // namespace tst_tls

#include "tst_tls.moc"
