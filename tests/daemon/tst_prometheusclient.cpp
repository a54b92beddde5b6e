// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "hookreceiver.h"
#include "http/boundedrequest.h"
#include "needs.h"
#include "reservedport.h"
#include "rollout/prometheusclient.h"
#include "rollout/victoriametrics.h"

#include <QFile>
#include <QNetworkAccessManager>
#include <QNetworkProxy>
#include <QProcess>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>

#include <future>
#include <limits>

namespace tst_prometheusclient
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

MetricReading ask(const QByteArray &url, const QByteArray &query, int timeoutMs = testPatienceMs)
{
    std::promise<MetricReading> reading;
    PrometheusClient client({.url = url}, std::chrono::seconds(timeoutMs / 1000));
    client.ask(query, [&reading](MetricReading given) { reading.set_value(std::move(given)); });
    return reading.get_future().get();
}

} // namespace

/// Has a real Prometheus, with TLS, a password and a path.
class TestPrometheusClient : public QObject
{
    Q_OBJECT

    [[nodiscard]] QByteArray url(const QByteArray &user = "me:a%2Fb%40c", const QByteArray &host = "127.0.0.1") const
    {
        return "https://" + user + '@' + host + ':' + QByteArray::number(m_port.number()) + "/prom";
    }

    ReservedPort m_port;
    QTemporaryDir m_folder;
    QProcess m_prometheus;

private Q_SLOTS:
    void initTestCase()
    {
        NEEDS("openssl prometheus");
        QFile web(m_folder.filePath(u"web.yml"_s));
        QVERIFY(web.open(QFile::WriteOnly));
        web.write("tls_server_config: {cert_file: certificate.pem, key_file: key.pem}\n"
                  "basic_auth_users: {me: "
                  "'$2b$04$TIGQw/NrEm6nD586o6735uUBcrgD70VRYjfVG046Ikf/.a3YOAvsi'}\n");
        web.close();
        const QString script
            = u"openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -keyout key.pem "
              "-out certificate.pem -addext subjectAltName=IP:127.0.0.1 && exec prometheus --config.file=/dev/null "
              "--storage.tsdb.path=data --web.config.file=web.yml --web.route-prefix=/prom "
              "--web.listen-address=127.0.0.1:%1"_s;
        m_prometheus.setWorkingDirectory(m_folder.path());
        m_prometheus.start(u"sh"_s, {u"-c"_s, script.arg(m_port.number())});
        QByteArray log;
        QTRY_VERIFY2(log.append(m_prometheus.readAllStandardError()).contains("Server is ready"), log.constData());
        qputenv("SSL_CERT_FILE", QFile::encodeName(m_folder.filePath(u"certificate.pem"_s)));
        QTRY_VERIFY(ask(url(), "1").value);
    }

    void cleanupTestCase()
    {
        m_prometheus.kill();
        m_prometheus.waitForFinished();
    }

    void theHighestValueCounts()
    {
        QCOMPARE(ask(url(), "0.25 + 0.25").value, 0.5);
        QCOMPARE(ask(url(), "vector(-3) or label_replace(vector(-2), 'a', '&%', '', '')").value, -2.0);
        QCOMPARE(ask(url(), "vector(1) / 0").value, std::numeric_limits<double>::infinity());
    }

    void missingDataIsAProblem_data()
    {
        QTest::addColumn<QByteArray>("query");
        QTest::addColumn<QByteArray>("problem");
        const auto row = [](const char *query, const char *problem) {
            QTest::newRow(query) << QByteArray(query) << QByteArray(problem);
        };
        row("unknown_metric", "empty");
        row("0 / 0", "NaN");
        row("vector(1) or label_replace(vector(0) / 0, 'a', 'b', '', '')", "NaN");
        row("vector(-1) / 0", "-Inf");
        row("vector(1)[1m:10s]", "neither");
        row("'1'", "neither");
        row("label_replace(vector(1), 'a', 'b', 'c', '(')", "cannot evaluate");
    }

    void missingDataIsAProblem()
    {
        QFETCH(QByteArray, query);
        QFETCH(QByteArray, problem);
        const MetricReading reading = ask(url(), query);
        QVERIFY(!reading.value && !reading.isHopeless);
        QVERIFY2(reading.problem.contains(problem), reading.problem.constData());
    }

    void onlyRangeSelectorsAreShortened()
    {
        const QByteArray rest = " + c{d='e[9000ms]'}[5m] + f[9000ms:1s] # g[9000ms]";
        QCOMPARE(shortenRanges("a:b {x=~\"}\\\"\"} [9000ms] + {y=`1`}[ 9000ms ]" + rest, 2.5).value_or(""),
                 "a:b {x=~\"}\\\"\"} [6500ms] + {y=`1`}[ 6500ms ]" + rest);
        QVERIFY(!shortenRanges("a[9000ms]", 9));
    }

    void anInvalidQueryIsHopelessAndItsErrorIsOneShortLine()
    {
        const MetricReading reading = ask(url(), "a{b=~`(\n\x1b\xc2\x85" + QByteArray(1000, 'x') + "`}");
        QVERIFY(!reading.value && reading.isHopeless);
        QVERIFY2(reading.problem.contains("( ? xxx") && reading.problem.size() <= 300, reading.problem.constData());
    }

    void problemsOfTheConnectionDoNotShowThePassword()
    {
        const ReservedPort closed;
        const QByteArray dead = "http://me:hunter@127.0.0.1:" + QByteArray::number(closed.number());
        QCOMPARE(ask(dead, "1").problem, "Cannot reach Prometheus: Connection refused.");
        QCOMPARE(ask(url("me:hunter"), "1").problem,
                 "Prometheus has sent the status 401 without a result: check it and --prometheus-url.");
        const QByteArray untrusted = ask(url("me:hunter", "localhost"), "1").problem;
        QVERIFY2(untrusted.contains("SSL") && !untrusted.contains("hunter"), untrusted.constData());
    }

    void anotherServerGivesNoValue()
    {
        HookReceiver server;
        QVERIFY(server.start());
        QVERIFY(ask(server.url("/ok"), "1").problem.contains("status 200"));
        for (int i = 0; i < 10; ++i) { // The sizes of the blocks that Qt reads differ each time.
            const QDeadlineTimer beforeTimeout(testPatienceMs / 2);
            QVERIFY(ask(server.url("/flood"), "1").problem.contains("1 MiB"));
            QVERIFY(!beforeTimeout.hasExpired());
        }
        QVERIFY(ask(server.url("/hang"), "1", 1000).problem.contains("more than 1 s"));
    }

    void qtStopsReadingAtTheLimit()
    {
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost));
        QNetworkAccessManager network;
        network.setProxy(QNetworkProxy::NoProxy);
        QNetworkRequest request = plainRequest(QUrl(u"http://127.0.0.1:%1/"_s.arg(server.serverPort())));
        request.setRawHeader("Content-Type", "text/plain");
        boundReply(network.post(request, "query"_ba), std::chrono::hours(1), 1024);
        QTRY_VERIFY(server.hasPendingConnections());
        QTcpSocket &peer = *server.nextPendingConnection();
        QByteArray received;
        QTRY_VERIFY(received.append(peer.readAll()).endsWith("query"));
        // Without an event loop, nothing aborts the reply. Only Qt's own thread reads.
        peer.write("HTTP/1.1 200 OK\r\n\r\n" + QByteArray(64 << 20, 'x'));
        while (peer.waitForBytesWritten(1000)) { }
        QVERIFY(peer.bytesToWrite() > 0);
    }

    void aQueryInFlightDoesNotDelayTheEnd()
    {
        HookReceiver server;
        QVERIFY(server.start());
        bool isDone = false;
        {
            PrometheusClient client({.url = server.url("/hang")}, std::chrono::hours(1));
            client.ask("1", [&isDone](const MetricReading &) { isDone = true; });
            QVERIFY(server.waitFor(1));
        }
        QVERIFY(!isDone);
    }
};

QTEST_GUILESS_MAIN(TestPrometheusClient)

} // namespace tst_prometheusclient

#include "tst_prometheusclient.moc"
