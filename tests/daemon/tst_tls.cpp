// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "access/clusterkeys.h"
#include "http/channel.h"
#include "http/tlsserver.h"
#include "nodeprocess.h"
#include "rawclient.h"
#include "restclient.h"
#include "savedtexts.h"

#include <QFile>
#include <QProcess>
#include <QSslCertificate>
#include <QSslConfiguration>
#include <QSslSocket>
#include <QTemporaryDir>
#include <QTest>

#include <openssl/ssl.h>
#include <sys/socket.h>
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
    void pipelinedRequestsAreAnsweredInOrder();
    void largeBodiesArriveIntact();
    void aStreamEndsWithItsClient();
    void aWaitingRequestEndsWithItsClient();
    void sendingToAClientThatHasLeftFails();
    void slowHandshakesDoNotDelayOthers();
    void aNewCertificateIsUsedAfterSighup();
    void filesAreReadAsPeopleSaveThem();
    void faultyFilesAreNamed_data();
    void faultyFilesAreNamed();

private:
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
    QVERIFY(createCertificate(m_folder.path()));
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
    QTRY_COMPARE(metric("nesoi_event_streams"), QByteArray("0"));
}

void TestTls::aWaitingRequestEndsWithItsClient()
{
    auto socket = connect();
    QVERIFY(socket);
    socket->write(RawClient::requestBytes("GET", "/app/never", {}, "Prefer: wait=60\r\n"));
    QVERIFY(socket->waitForBytesWritten());
    QTRY_COMPARE(metric("nesoi_waiting_reads"), QByteArray("1"));
    socket->disconnectFromHost();
    QTRY_COMPARE(metric("nesoi_waiting_reads"), QByteArray("0"));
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
    QVERIFY(createCertificate(m_folder.path()));
    m_node.signal(SIGHUP);
    QTRY_VERIFY(number() != before && !number().isEmpty());
    QFile certificate(file(u"cert.pem"_s));
    QVERIFY(certificate.open(QFile::ReadOnly));
    const QByteArray text = certificate.readAll();
    certificate.close();
    QVERIFY(certificate.open(QFile::WriteOnly));
    certificate.write("faulty");
    certificate.close();
    m_node.signal(SIGHUP);
    QTRY_VERIFY(m_node.log().contains("The previous certificate stays in use"));
    QVERIFY(certificate.open(QFile::WriteOnly));
    certificate.write(text);
    certificate.close();
    QVERIFY(!number().isEmpty());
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
}

QTEST_GUILESS_MAIN(TestTls)

} // namespace tst_tls

#include "tst_tls.moc"
