// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/socksguard.h"

#include <QUuid>

namespace nesoi
{

using namespace Qt::StringLiterals;

SocksGuard::SocksGuard(const HookSender::Settings &settings)
    : m_settings(settings)
{
    m_server.setProxy(QNetworkProxy::NoProxy);
    m_server.setListenBacklogSize(1024);
    // Queued, so that the server returns to the event loop during a flood of connections.
    connect(&m_server, &QTcpServer::newConnection, this, &SocksGuard::accept, Qt::QueuedConnection);
}

HookTunnel *SocksGuard::open(const QNetworkRequest &target)
{
    if (m_server.isListening() || m_server.listen(QHostAddress::LocalHost))
        m_server.resumeAccepting(); // It pauses if the process is out of descriptors.
    auto *tunnel = new HookTunnel(m_settings, target, this);
    tunnel->setObjectName(QUuid::createUuid().toString(QUuid::Id128)); // From the random numbers of the system.
    m_new.insert(tunnel->objectName(), tunnel);
    return tunnel;
}

void SocksGuard::release(HookTunnel *tunnel, const QByteArray &receiver, bool mayBeKept)
{
    m_new.remove(tunnel->objectName());
    if (!mayBeKept || m_kept.size() >= m_settings.maxKept() || !tunnel->prepareNextRequest()) {
        delete tunnel;
        return;
    }
    m_kept.insert(receiver, tunnel);
    tunnel->disconnect(this);
    connect(tunnel, &HookTunnel::broken, this, [this, tunnel, receiver] {
        if (m_kept.remove(receiver, tunnel) > 0)
            tunnel->deleteLater();
    });
}

QNetworkProxy SocksGuard::proxy(const QString &password) const
{
    return {QNetworkProxy::Socks5Proxy, u"127.0.0.1"_s, m_server.serverPort(), u"nesoi"_s, password};
}

void SocksGuard::accept()
{
    while (QTcpSocket *client = m_server.nextPendingConnection()) {
        while (m_strangers.size() >= maxStrangers + m_new.size())
            dismiss(m_strangers.constFirst());
        m_strangers.append(client);
        client->setReadBufferSize(1024);
        connect(client, &QTcpSocket::readyRead, this, [this, client] { negotiate(client); });
        QTimer::singleShot(std::chrono::seconds(3), client, [this, client] { dismiss(client); });
    }
}

/// Responds to the greeting, the login and the request. They stay in the socket's buffer until all have arrived.
void SocksGuard::negotiate(QTcpSocket *client)
{
    static constexpr QByteArrayView start("\5\1\2"
                                          "\1\5nesoi\x20"); // Up to the password, which has 32 bytes.
    static constexpr qsizetype loginEnd = start.size() + 32;
    const QByteArray bytes = client->peek(client->bytesAvailable());
    if (bytes == start.first(3)) // Version 5, one method: user and password.
        client->write("\5\2"_ba);
    if (bytes.size() < loginEnd)
        return;
    const QByteArray request = bytes.sliced(loginEnd);
    if (request.isEmpty())
        client->write("\1\0"_ba); // A wrong password is refused with the request, so that Qt does not try again.
    if (request.size() < 5 || request.size() < (request[3] == 3 ? 7 + quint8(request[4]) : 10)) // A name, or IPv4.
        return;
    HookTunnel *tunnel = bytes.startsWith(start) ? m_new.take(QLatin1String(bytes.sliced(start.size(), 32))) : nullptr;
    if (!tunnel) {
        client->write("\5\2\0\1\0\0\0\0\0\0"_ba); // Not allowed.
        client->flush();
        dismiss(client);
        return;
    }
    m_strangers.removeOne(client);
    client->disconnect(this);
    client->skip(bytes.size());
    client->setReadBufferSize(0);
    tunnel->attach(client);
}

void SocksGuard::dismiss(QTcpSocket *client)
{
    if (!m_strangers.removeOne(client))
        return;
    client->abort();
    client->deleteLater();
}

} // namespace nesoi
