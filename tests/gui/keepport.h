// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QCoreApplication>
#include <QTcpSocket>

namespace nesoi
{

/// Keeps the port of a node that has ended, so that the system does not choose it for another test. Connections are
/// refused until a node starts on this port again. The port is released when this program ends.
[[nodiscard]] inline bool keepPort(quint16 port)
{
    auto *socket = new QTcpSocket(QCoreApplication::instance());
    return socket->bind(QHostAddress::LocalHost, port, QAbstractSocket::ShareAddress);
}

} // namespace nesoi
