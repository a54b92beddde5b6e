// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/channel.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <utility>

namespace nesoi
{

QByteArray clientAddress(int connection)
{
    sockaddr_in6 address{}; // Also large enough for IPv4.
    socklen_t size = sizeof address;
    auto *const generic = reinterpret_cast<sockaddr *>(&address);
    if (getpeername(connection, generic, &size) != 0)
        return {};
    const in6_addr &ipv6 = address.sin6_addr;
    const void *ipv4 = generic->sa_family == AF_INET ? &reinterpret_cast<const sockaddr_in *>(&address)->sin_addr
        : IN6_IS_ADDR_V4MAPPED(&ipv6)                ? static_cast<const void *>(&ipv6.s6_addr[12])
                                                     : nullptr;
    std::array<char, INET6_ADDRSTRLEN> text{};
    return inet_ntop(ipv4 ? AF_INET : AF_INET6, ipv4 ? ipv4 : &ipv6, text.data(), text.size());
}

Channel::Channel(int descriptor, TlsSession tls)
    : m_descriptor(descriptor)
    , m_tls(std::move(tls))
{
}

Channel::~Channel()
{
    close();
}

/// Returns nothing if the first byte of the connection has not arrived yet, or if the handshake has read it.
std::optional<char> Channel::peekFirstByte() const
{
    char first = 0;
    if (SSL_in_before(m_tls.get()) == 0 || recv(m_descriptor, &first, 1, MSG_PEEK) != 1)
        return std::nullopt;
    return first;
}

bool Channel::hasUnreadHello() const
{
    return peekFirstByte() == tlsHandshakeRecord;
}

Channel::Handshake Channel::continueHandshake()
{
    if (const auto first = peekFirstByte(); first && *first != tlsHandshakeRecord) {
        m_tls.reset();
        return Handshake::Refused;
    }
    ERR_clear_error();
    const int result = SSL_do_handshake(m_tls.get());
    if (result == 1)
        return Handshake::Done;
    switch (SSL_get_error(m_tls.get(), result)) {
    case SSL_ERROR_WANT_READ:
        return Handshake::NeedsInput;
    case SSL_ERROR_WANT_WRITE:
        return Handshake::NeedsOutput;
    default:
        m_isBroken = true;
        return Handshake::Failed;
    }
}

ssize_t Channel::receive(std::span<char> buffer)
{
    if (!m_tls)
        return recv(m_descriptor, buffer.data(), buffer.size(), 0);
    ERR_clear_error();
    size_t received = 0;
    const int result = SSL_read_ex(m_tls.get(), buffer.data(), buffer.size(), &received);
    if (result != 1 && SSL_get_error(m_tls.get(), result) == SSL_ERROR_ZERO_RETURN)
        return 0;
    return result == 1 ? static_cast<ssize_t>(received) : failed(result);
}

ssize_t Channel::send(std::span<const iovec> parts)
{
    if (!m_tls) {
        msghdr message{};
        message.msg_iov = const_cast<iovec *>(parts.data()); // sendmsg only reads.
        message.msg_iovlen = parts.size();
        return sendmsg(m_descriptor, &message, MSG_NOSIGNAL);
    }
    // One record at a time. If the kernel's buffer is full, OpenSSL must be called again with the same bytes, which
    // Outgoing does. More may follow them.
    std::array<char, SSL3_RT_MAX_PLAIN_LENGTH> record; // NOLINT(*-member-init): filled below.
    size_t size = 0;
    for (const iovec &part : parts) {
        const size_t taken = std::min(part.iov_len, record.size() - size);
        std::memcpy(record.data() + size, part.iov_base, taken);
        size += taken;
    }
    ERR_clear_error();
    size_t sent = 0;
    const int result = SSL_write_ex(m_tls.get(), record.data(), size, &sent);
    return result == 1 ? static_cast<ssize_t>(sent) : failed(result);
}

/// Sets errno after a call of OpenSSL that has not succeeded. Returns what the system call would return.
ssize_t Channel::failed(int result)
{
    switch (SSL_get_error(m_tls.get(), result)) {
    case SSL_ERROR_WANT_READ:
    case SSL_ERROR_WANT_WRITE:
        errno = EAGAIN;
        return -1;
    default: // Includes SSL_ERROR_ZERO_RETURN after sending to a client that has said goodbye and left.
        m_isBroken = true;
        errno = ECONNRESET;
        return -1;
    }
}

bool Channel::isHalfClosed() const
{
    char byte = 0;
    if (!m_tls)
        return recv(m_descriptor, &byte, 1, MSG_PEEK) == 0;
    ERR_clear_error();
    size_t size = 0;
    const int result = SSL_peek_ex(m_tls.get(), &byte, 1, &size);
    return result != 1 && SSL_get_error(m_tls.get(), result) == SSL_ERROR_ZERO_RETURN;
}

bool Channel::hasHungUp() const
{
    pollfd watched{.fd = m_descriptor, .events = POLLRDHUP, .revents = 0};
    return poll(&watched, 1, 0) > 0;
}

bool Channel::hasBuffered() const
{
    return m_tls && SSL_pending(m_tls.get()) > 0;
}

/// Sends the closing message of TLS, which tells the client that nothing was cut off. Does not wait for its response.
void Channel::sendCloseNotify()
{
    if (!m_tls || m_isBroken || SSL_is_init_finished(m_tls.get()) == 0)
        return;
    ERR_clear_error();
    SSL_shutdown(m_tls.get());
}

void Channel::finishSending()
{
    sendCloseNotify();
    shutdown(m_descriptor, SHUT_WR);
}

void Channel::close()
{
    if (m_descriptor < 0)
        return;
    sendCloseNotify();
    m_tls.reset();
    ::close(std::exchange(m_descriptor, -1));
}

} // namespace nesoi
