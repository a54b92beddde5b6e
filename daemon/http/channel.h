// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/tlsserver.h"

#include <QByteArray>

#include <optional>
#include <span>

struct iovec;

namespace nesoi
{

inline constexpr char tlsHandshakeRecord = 0x16; ///< The first byte of every TLS connection.

/// Returns the IP address of the client of a connection, or an empty text if it has disconnected.
[[nodiscard]] QByteArray clientAddress(int connection);

/// The two byte streams of a connection, over TCP or over TLS. Owns the descriptor, which does not block.
///
/// Its functions work like the system calls on which they are based: they return -1 and set errno on an error, and
/// EAGAIN means that the other side is slow.
class Channel
{
public:
    /// tls: null for plain TCP.
    explicit Channel(int descriptor, TlsSession tls = {});
    ~Channel();
    Q_DISABLE_COPY_MOVE(Channel)

    enum class Handshake : quint8 {
        Done,
        /// The client has sent something else than TLS. The channel continues as plain TCP.
        Refused,
        NeedsInput,
        NeedsOutput, ///< The kernel's buffer is full.
        Failed,
    };
    /// Returns whether the client has begun a handshake of TLS, of which nothing has been read yet.
    [[nodiscard]] bool hasUnreadHello() const;
    /// Continues the handshake of TLS.
    [[nodiscard]] Handshake continueHandshake();

    [[nodiscard]] ssize_t receive(std::span<char> buffer); ///< recv(). 0: the client sends no more.
    [[nodiscard]] ssize_t send(std::span<const iovec> parts); ///< sendmsg()
    /// Returns whether receive() would return 0.
    [[nodiscard]] bool isHalfClosed() const;
    /// Returns whether the client has closed its side, even if some of its input has not been read yet.
    [[nodiscard]] bool hasHungUp() const;
    /// Returns whether there is received data that epoll does not report, because it was already read from the kernel.
    [[nodiscard]] bool hasBuffered() const;
    void finishSending(); ///< shutdown(SHUT_WR)
    void close();

    [[nodiscard]] int descriptor() const { return m_descriptor; } ///< -1 after close().
    [[nodiscard]] bool isEncrypted() const { return m_tls != nullptr; }

private:
    [[nodiscard]] std::optional<char> peekFirstByte() const;
    [[nodiscard]] ssize_t failed(int result);
    void sendCloseNotify();

    int m_descriptor;
    TlsSession m_tls;
    bool m_isBroken = false; ///< TLS has failed, so nothing more may be sent.
};

} // namespace nesoi
