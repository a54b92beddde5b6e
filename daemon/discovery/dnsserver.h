// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "discovery/dnszone.h"

#include <QHostAddress>
#include <QNetworkDatagram>
#include <QObject>
#include <QTcpServer>
#include <QThread>
#include <QUdpSocket>

#include <atomic>
#include <deque>
#include <memory>
#include <optional>

class QTcpSocket;
class QTimer;

namespace nesoi
{

/// Serves a DnsZone over UDP and TCP.
///
/// Threads: a thread of its own, from start() to the end. queries() can be called from any thread.
class DnsServer : public QObject
{
    Q_OBJECT

public:
    /// maxClients: over TCP.
    DnsServer(int maxClients, std::unique_ptr<DnsZone> zone);
    ~DnsServer() override;

    /// Returns why it cannot listen there.
    [[nodiscard]] std::optional<QString> listen(const QHostAddress &address, quint16 port);
    void start();

    [[nodiscard]] quint64 queries() const { return m_queries.load(std::memory_order_relaxed); }

private:
    void readDatagrams();
    void answer(const QNetworkDatagram &query);
    void continueUnfinished();
    void accept();
    [[nodiscard]] bool readStream(QTcpSocket &client);

    const int m_maxClients;
    const std::unique_ptr<DnsZone> m_zone;
    QUdpSocket *const m_udp;
    QTcpServer *const m_tcp;
    std::deque<QNetworkDatagram> m_unfinished; ///< Queries that wait for the records of a large service.
    QTimer *const m_continue; ///< Runs while there are any.
    qsizetype m_clients = 0; ///< Over TCP.
    std::atomic<quint64> m_queries = 0;
    QThread m_thread;
};

} // namespace nesoi
