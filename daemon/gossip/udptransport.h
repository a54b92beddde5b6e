// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/gossipnode.h"

#include <QHostAddress>
#include <QObject>
#include <QString>
#include <QUdpSocket>

#include <array>
#include <functional>
#include <optional>
#include <set>
#include <vector>

namespace nesoi
{

class PeerSecurity;

/// The UDP socket of gossip. Puts datagrams into envelopes and opens those of other nodes. Datagrams that cannot be
/// sent are lost. Each kind of error is logged once.
///
/// Threads: one. It may be moved to another thread before start().
class UdpTransport : public QObject
{
    Q_OBJECT

public:
    explicit UdpTransport(PeerSecurity &security, QObject *parent = nullptr);

    /// Returns false if the port is taken or the address does not exist. Then errorString() explains it.
    [[nodiscard]] bool bind(const QHostAddress &address, quint16 port);
    [[nodiscard]] QString errorString() const { return m_socket.errorString(); }

    void start();
    void send(const OutgoingDatagram &datagram);
    /// Calls `done` when no datagram waits in the socket any more.
    void afterReading(std::function<void()> done);
    void close();

Q_SIGNALS:
    void received(const nesoi::NetworkAddress &from, const QByteArray &datagram);
    /// Compat(preview): A datagram of wire format 1 has arrived.
    void format1Received(const nesoi::NetworkAddress &from);
    /// Emitted after some datagrams, even if more are waiting, so that other work can be done.
    void paused();

private:
    void read();
    void readSome();
    void open(const NetworkAddress &from, QByteArrayView envelope);
    void write(const OutgoingDatagram &envelope);
    void complain(const OutgoingDatagram &datagram);

    PeerSecurity &m_security;
    QUdpSocket m_socket;
    std::array<char, 65'536> m_buffer{}; ///< No datagram is larger.
    bool m_isReading = false;
    std::vector<std::function<void()>> m_readingWaits;
    std::set<QAbstractSocket::SocketError> m_complaints;
};

} // namespace nesoi
