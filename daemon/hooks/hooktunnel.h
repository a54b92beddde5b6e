// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/hooksender.h"

#include <QDeadlineTimer>
#include <QHostInfo>
#include <QTcpSocket>
#include <QTimer>

namespace nesoi
{

/// One connection through the SocksGuard to one receiver, for one request at a time. It looks up the name, connects to
/// an address that the policy allows, and passes bytes in both directions. Each request may receive maxResponseBytes.
/// The sender tells when a request ends, so the limit also holds if the bytes are encrypted. For the receivers of the
/// HookProxy, it connects to that proxy instead, and asks it for a tunnel.
///
/// Threads: one, with Qt's event loop.
class HookTunnel : public QObject
{
    Q_OBJECT

public:
    /// What happened to the current request.
    struct Progress {
        bool mayRepeat = false; ///< The connection was kept, and no part of a response is known to have arrived.
        bool isSent = false; ///< Bytes were passed to the receiver.
        bool isInInterim = false; ///< The next line belongs to an interim response.
        bool isInFinal = false; ///< The final response has begun.
        qint64 receivedBytes = 0;
        QString pendingStep{}; ///< While it connects: what has not happened, as the beginning of a sentence.
        HookResponse failure{}; ///< The result if Qt finds no status in the response.
    };
    /// settings: outlives it. target: a result of parseTarget().
    HookTunnel(const HookSender::Settings &settings, const QNetworkRequest &target, QObject *parent);
    ~HookTunnel() override;

    [[nodiscard]] bool prepareNextRequest(); ///< Returns false if the connection cannot be used for another request.
    [[nodiscard]] const Progress &progress() const { return m_progress; }

    /// Takes ownership of a client that waits for the response to its SOCKS request, and connects it.
    void attach(QTcpSocket *client);

    static constexpr qint64 maxResponseBytes = qint64(128) * 1024; ///< Including a TLS handshake.

Q_SIGNALS:
    void broken(); ///< The connection is of no use for a later request.

private:
    Q_SLOT void lookedUp(const QHostInfo &info);
    void connectToAllowed(const QList<QHostAddress> &addresses);
    void connectNext(HookResponse::Kind kind, const QString &reason);
    [[nodiscard]] QString nextHop() const; ///< Returns the host to connect to: the receiver or the proxy.
    [[nodiscard]] quint16 nextPort() const;
    [[nodiscard]] QString place() const; ///< Returns these two for a sentence.
    void askProxy();
    void readProxyResponse();
    [[nodiscard]] QString describeFailure(QAbstractSocket::SocketError error) const;
    void connected();
    void relay();
    void skipInterimResponses();
    void close();

    const HookSender::Settings &m_settings;
    const QString m_host;
    const bool m_isTls;
    const quint16 m_port;
    const bool m_usesProxy;
    Progress m_progress;
    QTcpSocket *m_client = nullptr; ///< Qt's connection to the guard.
    QTcpSocket *m_receiver = nullptr;
    bool m_isConnected = false;
    int m_lookup = -1; ///< QHostInfo's id of the look-up, while it is in flight.
    QList<QHostAddress> m_addresses; ///< Allowed addresses that were not tried yet.
    QDeadlineTimer m_connectUntil;
    QDeadlineTimer m_reuseUntil{std::chrono::minutes(1)}; ///< The name may get another address.
    QTimer m_timer; ///< Timeout of the look-up or of one address.
};

} // namespace nesoi
