// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/httpworker.h"

#include <QHostAddress>
#include <QObject>
#include <QSocketNotifier>
#include <QTcpServer>
#include <QTimer>

#include <memory>
#include <vector>

namespace nesoi
{

/// Returns how many connections beyond the limit receive a 503. More are closed without a response. They must not use
/// the descriptors of served connections.
[[nodiscard]] int maxTurnedAway();

/// Accepts connections and distributes them among the workers in turn, without those that hang. Refuses connections
/// beyond the limit. Lives on the main thread. QTcpServer only creates the listening socket: if the process has no free
/// descriptors, QTcpServer's own accept loop uses a whole core and reports nothing (Qt 6.4.2).
class Listener : public QObject
{
    Q_OBJECT

public:
    /// The workers must outlive it.
    Listener(HttpBudget &budget, std::vector<HttpWorker *> workers, QObject *parent = nullptr);

    [[nodiscard]] bool listen(const QHostAddress &address, quint16 port);
    void close();

    [[nodiscard]] quint16 port() const { return m_server.serverPort(); }
    [[nodiscard]] QString errorString() const { return m_server.errorString(); } ///< Why listen() failed.

private:
    void acceptAll();
    void pause(int error);
    void deal(int descriptor);
    [[nodiscard]] HttpWorker &nextWorker();

    HttpBudget &m_budget;
    std::vector<HttpWorker *> m_workers;
    size_t m_next = 0;
    QTcpServer m_server;
    std::unique_ptr<QSocketNotifier> m_notifier; ///< Exists while connections are accepted.
    QTimer m_retry;
    bool m_exhausted = false; ///< The lack of descriptors was already logged.
};

} // namespace nesoi
