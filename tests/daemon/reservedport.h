// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QtGlobal>

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

namespace nesoi
{

/// A TCP port of 127.0.0.1 that the system gives to no other test. It refuses connections until a server with
/// SO_REUSEADDR listens on it.
class ReservedPort
{
public:
    /// Takes any free port, or that of a node that has ended.
    explicit ReservedPort(quint16 port = 0)
    {
        const int on = 1;
        setsockopt(m_socket, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
        m_address.sin_family = AF_INET;
        m_address.sin_port = htons(port);
        m_address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        auto *address = reinterpret_cast<sockaddr *>(&m_address);
        socklen_t size = sizeof m_address;
        if (bind(m_socket, address, size) != 0 || getsockname(m_socket, address, &size) != 0)
            qFatal("Cannot reserve port %d of 127.0.0.1.", port);
    }
    ~ReservedPort() { close(m_socket); }
    Q_DISABLE_COPY_MOVE(ReservedPort)

    [[nodiscard]] quint16 number() const { return ntohs(m_address.sin_port); }

private:
    int m_socket = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    sockaddr_in m_address{};
};

} // namespace nesoi
