// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/httpworker.h"

#include <QDeadlineTimer>
#include <QHostAddress>
#include <QObject>
#include <QSocketNotifier>
#include <QTcpServer>
#include <QTimer>

#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace nesoi
{

/// Accepts connections and distributes them among the workers in turn, without those that hang. Beyond the limit, it
/// looks at their first bytes, and gives them a place in the Reserve or refuses them. Lives on the main thread.
/// QTcpServer only creates the listening socket: if the process has no free descriptors, QTcpServer's own accept loop
/// uses a whole core and reports nothing (Qt 6.4.2).
class Listener : public QObject
{
    Q_OBJECT

public:
    /// The workers must outlive it.
    Listener(HttpBudget &budget, std::vector<HttpWorker *> workers, QObject *parent = nullptr);
    ~Listener() override;

    [[nodiscard]] bool listen(const QHostAddress &address, quint16 port);
    void close();
    /// Gives the connections that wait in the kernel to the workers, as far as there are descriptors.
    void acceptWaiting();

    [[nodiscard]] quint16 port() const { return m_server.serverPort(); }
    [[nodiscard]] QString errorString() const { return m_server.errorString(); } ///< Why listen() failed.

private:
    /// A connection with Place::Undecided.
    struct Waiting {
        int descriptor = -1;
        std::unique_ptr<QSocketNotifier> notifier; ///< Reports its first bytes.
        QDeadlineTimer deadline;
        bool isProber = false;
    };

    void accept(int maxCount);
    void pause(int error);
    void deal(int descriptor);
    void wait(int descriptor);
    void decide(quint64 id, bool mustLeave);
    void decideAll();
    [[nodiscard]] std::optional<Place> takePlace(int descriptor);
    void handOver(int descriptor, Place place);
    [[nodiscard]] HttpWorker &nextWorker();

    HttpBudget &m_budget;
    std::vector<HttpWorker *> m_workers;
    size_t m_next = 0;
    QTcpServer m_server;
    std::unique_ptr<QSocketNotifier> m_notifier; ///< Exists while connections are accepted.
    QTimer m_retry;
    std::map<quint64, Waiting> m_waiting; ///< In the order of their arrival.
    quint64 m_lastId = 0;
    QTimer m_decisions; ///< Runs while connections wait.
    QDeadlineTimer m_limitWarning; ///< Until it expires, the connection limit is not logged again.
    bool m_exhausted = false; ///< The lack of descriptors was already logged.
};

} // namespace nesoi
