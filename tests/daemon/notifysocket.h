// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QFile>
#include <QTemporaryDir>

#include <chrono>
#include <cstring>

#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

namespace nesoi
{

/// The socket on which systemd receives messages from a service (sd_notify(3)). Nodes that are started while this
/// exists send theirs here, and expect a unit with WatchdogSec=0.3.
class NotifySocket
{
public:
    NotifySocket()
        : m_socket(::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0))
    {
        const QByteArray path = QFile::encodeName(m_folder.filePath(QStringLiteral("notify")));
        sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
        std::strncpy(address.sun_path, path.constData(), sizeof address.sun_path - 1);
        ::bind(m_socket, reinterpret_cast<const sockaddr *>(&address), sizeof address);
        const timeval timeout{.tv_sec = testPatienceMs / 1000, .tv_usec = 0};
        ::setsockopt(m_socket, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
        qputenv("NOTIFY_SOCKET", path);
        qputenv("WATCHDOG_USEC", "300000");
    }
    ~NotifySocket()
    {
        qunsetenv("NOTIFY_SOCKET");
        qunsetenv("WATCHDOG_USEC");
        ::close(m_socket);
    }
    Q_DISABLE_COPY_MOVE(NotifySocket)

    /// Waits for the next message that is not a status; returns an empty one if none comes.
    [[nodiscard]] QByteArray receive() const
    {
        QByteArray message = receive(0);
        while (message.startsWith("STATUS="))
            message = receive(0);
        return message;
    }

    /// Returns all messages that have arrived, each with a line feed.
    [[nodiscard]] QByteArray takeAll() const
    {
        QByteArray all;
        for (QByteArray message = receive(MSG_DONTWAIT); !message.isEmpty(); message = receive(MSG_DONTWAIT))
            all += message + '\n';
        return all;
    }

    /// Returns how many messages have arrived, and drops them.
    [[nodiscard]] int dropAll() const { return static_cast<int>(takeAll().count('\n')); }

private:
    [[nodiscard]] QByteArray receive(int flags) const
    {
        QByteArray message(256, Qt::Uninitialized);
        const ssize_t size = ::recv(m_socket, message.data(), static_cast<size_t>(message.size()), flags);
        return size < 0 ? QByteArray() : message.first(size);
    }

    QTemporaryDir m_folder;
    int m_socket;
};

} // namespace nesoi
