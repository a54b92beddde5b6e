// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "../patience.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QProcess>
#include <QString>
#include <QStringList>

#include <utility>
#include <vector>

namespace nesoi
{

/// A request that a receiver of web-hooks received.
struct ReceivedNotification {
    qint64 atUs = 0; ///< Wall clock, since 1970.
    int connection = 0; ///< The number of its connection, from 1.
    QByteArray method;
    QByteArray target; ///< "/ok?bytes=7"
    std::vector<std::pair<QByteArray, QByteArray>> fields; ///< In the order in which they came.
    QByteArray body;

    /// Returns the value of a header field, or null if there is none. The name is case-insensitive.
    [[nodiscard]] QByteArray field(QByteArrayView name) const;
};

/// A receiver of web-hooks in a process of its own. It stores the requests, and the path decides how it responds (see
/// hookreceiver.py). It is killed when this object is destroyed.
///
/// Threads: the one that created it. Calls block, and senders in the same thread with them. Needs no event loop.
class HookReceiver
{
public:
    explicit HookReceiver(QString address = QStringLiteral("127.0.0.1"));
    ~HookReceiver();

    /// Starts it on this port (0: any free one) and waits until it listens. Returns false if it does not. After kill()
    /// it can be started again, also on its old port. Then its list of requests is empty.
    [[nodiscard]] bool start(quint16 port = 0, const QStringList &options = {});
    void kill();

    [[nodiscard]] quint16 port() const { return m_port; }
    /// "http://127.0.0.1:PORT/ok". path: begins with a slash.
    [[nodiscard]] QByteArray url(QByteArrayView path = "/ok") const;

    /// Returns the requests since it was started, without the first ones.
    [[nodiscard]] std::vector<ReceivedNotification> received(qsizetype after = 0);
    /// Waits until this many requests have arrived since it was started. Returns false after a timeout.
    [[nodiscard]] bool waitFor(qsizetype count, int timeoutMs = testPatienceMs);
    /// Makes it respond to requests for this target with this status, whatever the path says.
    [[nodiscard]] bool answer(QByteArrayView target, int status);

private:
    [[nodiscard]] QByteArray ask(QByteArrayView target,
                                 int timeoutMs = testPatienceMs) const; ///< Returns null if it fails.

    QString m_address;
    QProcess m_process;
    quint16 m_port = 0;
    quint16 m_controlPort = 0;
};

} // namespace nesoi
