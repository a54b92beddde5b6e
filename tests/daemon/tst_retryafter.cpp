// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "nodeprocess.h"
#include "restclient.h"

#include <QDateTime>
#include <QElapsedTimer>
#include <QJsonObject>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

#include <utility>
#include <vector>

namespace tst_retryafter
{

using namespace Qt::StringLiterals;
using namespace nesoi;

namespace
{

constexpr QByteArrayView hook = "/app/shop/web-hooks/h";

/// Refuses the first notification with Retry-After and accepts all others, while the test's event loop is running.
class BusyReceiver
{
public:
    BusyReceiver(int status, const QByteArray &retryAfter)
        : m_head("HTTP/1.1 " + QByteArray::number(status) + " Busy\r\nRetry-After: " + retryAfter)
    {
        m_clock.start();
        m_server.listen(QHostAddress::LocalHost);
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_server, [this] {
            QTcpSocket *socket = m_server.nextPendingConnection();
            QObject::connect(socket, &QTcpSocket::readyRead, socket, [this, socket] { respond(*socket); });
        });
    }
    [[nodiscard]] QByteArray endpoint() const
    {
        return "http://127.0.0.1:" + QByteArray::number(m_server.serverPort()) + '/';
    }

    std::vector<qint64> arrivalsMs; ///< By a steady clock.

private:
    void respond(QTcpSocket &socket)
    {
        const QByteArray request = socket.peek(socket.bytesAvailable());
        if (!request.contains("\r\n\r\n") || !request.trimmed().endsWith('}'))
            return;
        socket.skip(request.size());
        arrivalsMs.push_back(m_clock.elapsed());
        socket.write(std::exchange(m_head, "HTTP/1.1 200 OK") + "\r\nContent-Length: 0\r\n\r\n");
    }

    QByteArray m_head; ///< Of the next response.
    QElapsedTimer m_clock;
    QTcpServer m_server;
};

/// Registers the hook, changes its application, and waits until the receiver has refused the notification.
bool awaitRefusal(RestClient &client, const BusyReceiver &receiver)
{
    client.put(hook, hookBody("h", receiver.endpoint()));
    client.put("/app/shop", applicationBody("shop"));
    return QTest::qWaitFor([&] { return jsonOf(client.get(hook))["last_delivery"_L1].isString(); }, testPatienceMs);
}

QDateTime timeOf(const QJsonValue &text)
{
    return QDateTime::fromString(text.toString().replace(u' ', u'T') + u'Z', Qt::ISODateWithMs);
}

} // namespace

/// Tests with a real node that a receiver of web-hooks can delay the next attempt.
class TestRetryAfter : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theNextAttemptWaitsAlthoughTheSubjectChanges()
    {
        NodeProcess node;
        QVERIFY2(node.start(), node.log());
        RestClient client(node.port());
        BusyReceiver receiver(429, "3");
        QVERIFY(awaitRefusal(client, receiver));
        QCOMPARE(client.put("/app/shop", applicationBody("shop", "{\"new\": true}")).status, 200);

        QTRY_COMPARE(jsonOf(client.get(hook))["last_status"_L1].toVariant().toInt(), 200);
        const qint64 waitedMs = receiver.arrivalsMs.at(1) - receiver.arrivalsMs.at(0);
        QVERIFY2(waitedMs >= 2999, QByteArray::number(waitedMs)); // The node counts whole milliseconds.
    }

    void nextTryShowsTheWait_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("retryAfter");
        QTest::addColumn<int>("seconds");
        QTest::newRow("too many requests") << 429 << "120"_ba << 120;
        QTest::newRow("unavailable") << 503 << "200"_ba << 200;
        QTest::newRow("longer than the longest wait") << 503 << "86400"_ba << 300;
        QTest::newRow("a distant date") << 503 << "Fri, 01 Jan 2100 00:00:00 GMT"_ba << 300;
    }
    void nextTryShowsTheWait()
    {
        QFETCH(const int, status);
        QFETCH(const QByteArray, retryAfter);
        QFETCH(const int, seconds);
        NodeProcess node;
        QVERIFY2(node.start(), node.log());
        RestClient client(node.port());
        BusyReceiver receiver(status, retryAfter);
        QVERIFY(awaitRefusal(client, receiver));

        const QJsonObject state = jsonOf(client.get(hook));
        const qint64 waitMs = timeOf(state["last_delivery"_L1]).msecsTo(timeOf(state["next_try"_L1]));
        // The wait begins a moment after the attempt has ended.
        QVERIFY2(waitMs > (seconds - 1) * 1000 && waitMs < (seconds + 30) * 1000, QByteArray::number(waitMs));
        QCOMPARE(client.put("/app/shop", applicationBody("shop", "{\"new\": true}")).status, 200);
        QCOMPARE(jsonOf(client.get(hook))["next_try"_L1], state["next_try"_L1]);
        QCOMPARE(receiver.arrivalsMs.size(), 1U);
    }
};

QTEST_GUILESS_MAIN(TestRetryAfter)

} // namespace tst_retryafter

#include "tst_retryafter.moc"
