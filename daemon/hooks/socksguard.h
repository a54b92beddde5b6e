// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/hooktunnel.h"

#include <QHash>
#include <QNetworkProxy>
#include <QTcpServer>

namespace nesoi
{

/// A SOCKS5 proxy (RFC 1928, 1929) on loopback, which protects a QNetworkAccessManager from untrusted receivers.
///
/// Each connection is a HookTunnel with a random password of its own, which stays in this process and works once. Qt
/// shares no connections between passwords. So a request never waits for one of Qt's six connections to a host, and the
/// tunnel knows which request it serves. A tunnel leads only to its receiver, whatever the client asks for.
///
/// Threads: one, with Qt's event loop.
class SocksGuard : public QObject
{
public:
    explicit SocksGuard(const HookSender::Settings &settings); ///< settings: outlives it.

    /// Returns a new tunnel, whose objectName() is its password. target: a result of parseTarget().
    [[nodiscard]] HookTunnel *open(const QNetworkRequest &target);
    [[nodiscard]] HookTunnel *takeKept(const QByteArray &receiver) { return m_kept.take(receiver); } ///< Or null.
    void release(HookTunnel *tunnel, const QByteArray &receiver, bool mayBeKept); ///< Keeps or deletes it.
    [[nodiscard]] QNetworkProxy proxy(const QString &password) const;

    static constexpr qsizetype maxStrangers = 128; ///< Clients in the handshake, besides one for each new tunnel.

private:
    void accept();
    void negotiate(QTcpSocket *client);
    void dismiss(QTcpSocket *client);

    const HookSender::Settings &m_settings;
    QTcpServer m_server;
    QList<QTcpSocket *> m_strangers; ///< Clients in the handshake, the oldest first.
    QHash<QString, HookTunnel *> m_new; ///< Tunnels without a client, by password.
    QMultiHash<QByteArray, HookTunnel *> m_kept; ///< Connected tunnels without a request, by receiver.
};

} // namespace nesoi
