// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rejectingproxy.h"

#include "../patience.h"

#include <QRegularExpression>

#include <algorithm>

namespace nesoi
{

RejectingProxy::RejectingProxy(quint16 nodePort, QByteArrayList rejected, QByteArray status)
    : m_nodePort(nodePort)
    , m_rejected(std::move(rejected))
    , m_status(std::move(status))
{
    m_server.listen(QHostAddress::LocalHost);
    connect(&m_server, &QTcpServer::newConnection, this, &RejectingProxy::accept);
}

QByteArrayList RejectingProxy::requests(QByteArrayView beginning) const
{
    QByteArrayList found = m_requests;
    found.removeIf([&](const QByteArray &request) { return !request.startsWith(beginning); });
    return found;
}

void RejectingProxy::accept()
{
    while (QTcpSocket *client = m_server.nextPendingConnection()) {
        auto *node = new QTcpSocket(client);
        node->connectToHost(QHostAddress::LocalHost, m_nodePort);
        connect(client, &QTcpSocket::readyRead, node, [this, client, node] { pass(client, node); });
        connect(node, &QTcpSocket::readyRead, client,
                [this, client, node] { client->write(editResponse(node->readAll())); });
        connect(client, &QTcpSocket::disconnected, node, &QTcpSocket::disconnectFromHost);
        connect(node, &QTcpSocket::disconnected, client, &QTcpSocket::disconnectFromHost);
    }
}

QByteArray RejectingProxy::editResponse(QByteArray bytes) const
{
    if (!m_addedHeader.isEmpty() && bytes.startsWith("HTTP/1.1 200"))
        bytes.insert(bytes.indexOf("\r\n"), QByteArray("\r\n" + m_addedHeader));
    if (const qsizetype at = bytes.indexOf("\r\nCache-Control:");
        at >= 0 && !m_withoutCacheControl.isEmpty() && bytes.startsWith(m_withoutCacheControl))
        bytes.remove(at, bytes.indexOf("\r\n", at + 1) - at);
    static const QRegularExpression version(QStringLiteral(R"((?<="version": ")\d\.\d\.)"));
    static const QRegularExpression level(QStringLiteral(R"((?<="level": )\d)"));
    if (!m_reportsOldRelease)
        return bytes;
    return QString::fromLatin1(bytes)
        .replace(version, QStringLiteral("0.1."))
        .replace(level, QStringLiteral("0"))
        .toLatin1();
}

QByteArray RejectingProxy::refusalOf(const QByteArray &request) const
{
    QByteArray fields = "Content-Type: application/problem+json";
    QByteArray body = R"({"type": "urn:nesoi:problem:refused", "status": )" + m_status.first(3) + '}';
    if (m_showsPage) {
        fields = "Content-Type: text/html\r\nCache-Control: no-cache\r\nLocation: /sign-in";
        body = "<html>Sign in</html>";
    } else if (m_status.startsWith('2')) {
        fields = "Content-Type: application/json\r\nCache-Control: no-cache";
        body.clear();
    }
    return "HTTP/1.1 " + m_status + "\r\n" + fields + "\r\nContent-Length: " + QByteArray::number(body.size())
        + "\r\n\r\n" + (request.startsWith("HEAD") ? QByteArray() : body);
}

void RejectingProxy::sendAndDropResponse(const QByteArray &request) const
{
    QTcpSocket node;
    node.connectToHost(QHostAddress::LocalHost, m_nodePort);
    node.write(request);
    node.waitForReadyRead(testPatienceMs);
}

void RejectingProxy::pass(QTcpSocket *client, QTcpSocket *node)
{
    // The body can arrive after its head, and must not reach the node alone.
    static const QRegularExpression length(QStringLiteral("\ncontent-length: *(\\d+)"),
                                           QRegularExpression::CaseInsensitiveOption);
    const QByteArray bytes = client->peek(client->bytesAvailable());
    const qsizetype headSize = bytes.indexOf("\r\n\r\n") + 4;
    const qsizetype bodySize = length.match(QString::fromLatin1(bytes.left(headSize))).captured(1).toLongLong();
    if (headSize < 4 || bytes.size() < headSize + bodySize)
        return;
    client->skip(bytes.size());
    m_requests.append(bytes);
    const bool isRejected
        = std::ranges::any_of(m_rejected, [&](const QByteArray &request) { return bytes.startsWith(request); });
    if (isRejected && m_inBetween) {
        sendAndDropResponse(bytes);
        m_inBetween();
        node->write(bytes);
        return;
    }
    if (isRejected && m_status.isEmpty()) {
        disconnect(node, &QTcpSocket::readyRead, client, nullptr);
        connect(node, &QTcpSocket::readyRead, client, &QTcpSocket::abort);
    }
    if (isRejected && !m_status.isEmpty())
        client->write(refusalOf(bytes));
    else
        node->write(bytes); // QTcpSocket keeps the data until it is connected.
}

} // namespace nesoi
