// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/hooktunnel.h"

#include <QNetworkProxy>

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

HookTunnel::HookTunnel(const HookSender::Settings &settings, const QNetworkRequest &target, QObject *parent)
    : QObject(parent)
    , m_settings(settings)
    , m_host(target.peerVerifyName())
    , m_isTls(target.url().scheme() == "https"_L1)
    , m_port(static_cast<quint16>(target.url().port(m_isTls ? 443 : 80)))
    , m_usesProxy(m_isTls && settings.proxy.isFor(m_host))
{
    m_timer.setTimerType(Qt::PreciseTimer);
    m_timer.callOnTimeout(this, [this] { connectNext(HookResponse::Kind::TimedOut, {}); });
    m_progress.failure.reason = u"The node cannot connect to itself at 127.0.0.1. Check its limit on open files."_s;
}

HookTunnel::~HookTunnel()
{
    if (m_lookup >= 0)
        QHostInfo::abortHostLookup(m_lookup);
}

bool HookTunnel::prepareNextRequest()
{
    m_progress = {.mayRepeat = true};
    return m_isConnected && !m_reuseUntil.hasExpired();
}

void HookTunnel::attach(QTcpSocket *client)
{
    m_client = client;
    client->setParent(this);
    m_connectUntil.setRemainingTime(m_settings.connectTimeoutMs);
    m_timer.start(m_settings.connectTimeoutMs);
    const QString host = nextHop();
    m_progress.pendingStep = u"The name of %1, could not be looked up"_s.arg(place());
    if (host == "localhost"_L1 || host == "localhost."_L1) // Always loopback (RFC 6761, 6.3).
        connectToAllowed({QHostAddress(QHostAddress::LocalHost), QHostAddress(QHostAddress::LocalHostIPv6)});
    else if (const QHostAddress literal(host); !literal.isNull())
        connectToAllowed({literal});
    else // By a slot's name: Qt 6.4 leaks a functor if its object is destroyed before the result arrives.
        m_lookup = QHostInfo::lookupHost(host, this, SLOT(lookedUp(QHostInfo)));
}

QString HookTunnel::nextHop() const
{
    return m_usesProxy ? m_settings.proxy.url.host() : m_host;
}

quint16 HookTunnel::nextPort() const
{
    return m_usesProxy ? static_cast<quint16>(m_settings.proxy.url.port(80)) : m_port;
}

QString HookTunnel::place() const
{
    return (m_usesProxy ? u"the proxy %1, port %2"_s : u"%1, port %2"_s).arg(nextHop(), QString::number(nextPort()));
}

void HookTunnel::lookedUp(const QHostInfo &info)
{
    m_lookup = -1;
    if (!m_timer.isActive()) // Too late.
        return;
    if (info.addresses().isEmpty())
        connectNext(HookResponse::Kind::Unreachable, u"%1: %2."_s.arg(m_progress.pendingStep, info.errorString()));
    else
        connectToAllowed(info.addresses());
}

void HookTunnel::connectToAllowed(const QList<QHostAddress> &addresses)
{
    static constexpr qsizetype maxAddresses = 8;
    for (const QHostAddress &address : addresses) {
        if (m_addresses.size() < maxAddresses && (m_usesProxy || m_settings.policy.allows(address)))
            m_addresses.append(address);
    }
    connectNext(HookResponse::Kind::Forbidden,
                u"Web-hooks may not be sent to an address of %1 (--hook-allow, --hook-deny)."_s.arg(m_host));
}

/// Tries the next address, or fails as the arguments say if there is none. Each address gets an equal share of the
/// remaining time, so that one without any response leaves time for the others.
void HookTunnel::connectNext(HookResponse::Kind kind, const QString &reason)
{
    if (m_receiver) {
        m_receiver->disconnect(this);
        m_receiver->deleteLater();
    }
    if (m_addresses.isEmpty()) {
        m_timer.stop();
        m_progress.failure = {.kind = kind, .reason = reason};
        m_client->write("\5\5\0\1\0\0\0\0\0\0"_ba); // Connection refused (RFC 1928, 6).
        return;
    }
    m_timer.start(static_cast<int>(m_connectUntil.remainingTime() / m_addresses.size()));
    m_progress.pendingStep = u"The connection to %1, did not open"_s.arg(place());
    m_receiver = new QTcpSocket(this);
    m_receiver->setProxy(QNetworkProxy::NoProxy);
    m_receiver->setReadBufferSize(maxResponseBytes);
    connect(m_receiver, &QTcpSocket::connected, this, m_usesProxy ? &HookTunnel::askProxy : &HookTunnel::connected);
    connect(m_receiver, &QTcpSocket::errorOccurred, this, [this](QAbstractSocket::SocketError error) {
        connectNext(HookResponse::Kind::Unreachable, describeFailure(error));
    });
    m_receiver->connectToHost(m_addresses.takeFirst(), nextPort());
}

void HookTunnel::askProxy()
{
    m_addresses.clear();
    m_timer.start(static_cast<int>(m_connectUntil.remainingTime()));
    m_progress.pendingStep = u"The proxy %1 did not open a connection to %2"_s.arg(nextHop(), m_host);
    connect(m_receiver, &QTcpSocket::readyRead, this, &HookTunnel::readProxyResponse);
    m_receiver->write(m_settings.proxy.requestFor(m_host, m_port));
}

void HookTunnel::readProxyResponse()
{
    const QByteArray received = m_receiver->peek(m_receiver->bytesAvailable());
    const QString receiver = u"%1, port %2"_s.arg(m_host, QString::number(m_port));
    if (received.size() < qsizetype(sizeof "HTTP/1.1 200"))
        return;
    if (const auto refusal = HookProxy::findRefusal(received, receiver)) {
        connectNext(HookResponse::Kind::Unreachable, u"The proxy %1 %2"_s.arg(nextHop(), *refusal));
    } else if (const qsizetype end = received.indexOf("\r\n\r\n"); end >= 0) {
        m_receiver->skip(end + 4);
        connected();
    }
}

QString HookTunnel::describeFailure(QAbstractSocket::SocketError error) const
{
    switch (error) {
    case QAbstractSocket::ConnectionRefusedError:
        return u"Nothing listens at %1: the connection was refused."_s.arg(place());
    case QAbstractSocket::SocketResourceError:
    case QAbstractSocket::UnsupportedSocketOperationError:
        return u"The node cannot open a socket for %1. Check its limit on open files."_s.arg(place());
    case QAbstractSocket::SocketAccessError:
        return u"The node's system forbids connections to %1. Check its firewall."_s.arg(place());
    case QAbstractSocket::RemoteHostClosedError:
        return u"The connection to %1, was closed without a response."_s.arg(place());
    default:
        return u"There is no route to %1."_s.arg(place());
    }
}

void HookTunnel::connected()
{
    m_progress.pendingStep.clear();
    m_isConnected = true;
    m_timer.stop();
    for (QTcpSocket *socket : {m_client, m_receiver}) {
        socket->disconnect(this);
        socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
        connect(socket, &QTcpSocket::readyRead, this, &HookTunnel::relay);
        connect(socket, &QTcpSocket::disconnected, this, &HookTunnel::relay, Qt::QueuedConnection);
    }
    m_client->write("\5\0\0\1\0\0\0\0\0\0"_ba); // Succeeded.
}

void HookTunnel::relay()
{
    if (!m_isConnected)
        return;
    const auto isUp = [](const QTcpSocket *socket) { return socket->state() == QAbstractSocket::ConnectedState; };
    Progress &progress = m_progress;
    if (progress.mayRepeat && !progress.isSent && (m_receiver->bytesAvailable() > 0 || !isUp(m_receiver))) {
        Q_EMIT broken(); // Nothing is expected between a response and the next request.
        if (m_client->bytesAvailable() > 0) // Qt logs a warning if the connection ends before it has written.
            close();
        return;
    }
    if (m_client->bytesAvailable() > 0 && m_receiver->isOpen()) {
        m_receiver->write(m_client->readAll());
        m_receiver->flush(); // Otherwise it would wait for the next iteration of the event loop.
        if (!std::exchange(progress.isSent, true))
            progress.failure.reason = m_isTls ? u"The receiver closed the connection, or its response is not HTTP."_s
                                              : u"The receiver closed the connection before it responded."_s;
    }
    if (!isUp(m_client))
        close();
    if (!m_isConnected || !progress.isSent) // A receiver may respond before it reads the request.
        return;
    const bool isTooLong = progress.receivedBytes + m_receiver->bytesAvailable() >= maxResponseBytes;
    if (isTooLong || (!m_isTls && m_receiver->bytesAvailable() > 0)) { // With TLS, they may only announce the end.
        progress.mayRepeat = false;
        progress.failure.reason = u"The receiver's response is not valid HTTP, or far too long."_s;
    }
    skipInterimResponses();
    if (progress.isInFinal && m_receiver->bytesAvailable() > 0) {
        const QByteArray bytes = m_receiver->read(
            std::clamp<qint64>(maxResponseBytes - progress.receivedBytes, 0, m_receiver->bytesAvailable()));
        progress.receivedBytes += bytes.size();
        m_client->write(bytes);
        m_client->flush();
    }
    if (isTooLong || !isUp(m_receiver))
        close();
}

/// Removes responses such as 103 Early Hints, unless they are encrypted. Qt 6.4 takes them for the final response.
void HookTunnel::skipInterimResponses()
{
    m_progress.isInFinal |= m_isTls;
    while (!m_progress.isInFinal && m_receiver->canReadLine()) {
        const QByteArray start = m_receiver->peek(sizeof "HTTP/1.1 103" - 1);
        if (m_progress.isInInterim || (start.startsWith("HTTP/1.1 1") && !start.endsWith("101"))) {
            const QByteArray line = m_receiver->readLine();
            m_progress.receivedBytes += line.size();
            m_progress.isInInterim = !line.trimmed().isEmpty();
        } else {
            m_progress.isInFinal = true;
        }
    }
}

void HookTunnel::close()
{
    m_isConnected = false;
    m_client->abort();
    m_receiver->abort();
    Q_EMIT broken();
}

} // namespace nesoi
