// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/dnsserver.h"

#include "network.h"

#include <QNetworkProxy>
#include <QTcpSocket>
#include <QTimer>
#include <QtEndian>

#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstring>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr std::chrono::seconds maxIdle(60); ///< Time after which a connection without responses is closed.
constexpr qsizetype maxUnsent = 4 * dns::maxTcp; ///< A client that does not read gets no more responses.
constexpr qsizetype maxDatagram = 4096; ///< Of a query.
constexpr int datagramsAtOnce = 256; ///< Before connections get their turn.
constexpr size_t maxUnfinished = 4096; ///< Further datagrams that would have to wait are dropped.

bool isPublic(const QHostAddress &client)
{
    static const std::array privateNetworks{*parseNetwork(u"127.0.0.0/8"_s),
                                            *parseNetwork(u"10.0.0.0/8"_s),
                                            *parseNetwork(u"172.16.0.0/12"_s),
                                            *parseNetwork(u"192.168.0.0/16"_s),
                                            *parseNetwork(u"169.254.0.0/16"_s),
                                            *parseNetwork(u"100.64.0.0/10"_s),
                                            *parseNetwork(u"::1"_s),
                                            *parseNetwork(u"fc00::/7"_s),
                                            *parseNetwork(u"fe80::/10"_s)};
    return std::ranges::none_of(privateNetworks, [&](const Network &network) { return network.contains(client); });
}

/// Clients discard a response from another address (RFC 2181, 4.1). This matters if the socket listens on all
/// addresses.
void replyFromAskedAddress(QUdpSocket &socket, const QNetworkDatagram &query, QByteArray response)
{
    if (query.senderAddress().protocol() != QAbstractSocket::IPv4Protocol) {
        QNetworkDatagram reply = query.makeReply(response);
        if (!query.senderAddress().isLinkLocal() && !query.destinationAddress().isLinkLocal())
            reply.setInterfaceIndex(0); // The route back may use another interface.
        socket.writeDatagram(reply);
        return;
    }
    // With IPv4, the source address of a QNetworkDatagram has no effect on Linux.
    sockaddr_in client{};
    client.sin_family = AF_INET;
    client.sin_port = qToBigEndian(quint16(query.senderPort()));
    client.sin_addr.s_addr = qToBigEndian(query.senderAddress().toIPv4Address());
    in_pktinfo source{};
    source.ipi_spec_dst.s_addr = qToBigEndian(query.destinationAddress().toIPv4Address());
    iovec data{response.data(), size_t(response.size())};
    alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof source)> control{};
    msghdr message{};
    message.msg_name = &client;
    message.msg_namelen = sizeof client;
    message.msg_iov = &data;
    message.msg_iovlen = 1;
    message.msg_control = control.data();
    message.msg_controllen = control.size();
    cmsghdr *option = CMSG_FIRSTHDR(&message);
    option->cmsg_level = IPPROTO_IP;
    option->cmsg_type = IP_PKTINFO;
    option->cmsg_len = CMSG_LEN(sizeof source);
    std::memcpy(CMSG_DATA(option), &source, sizeof source);
    sendmsg(int(socket.socketDescriptor()), &message, 0); // If it fails, the client asks again.
}

} // namespace

DnsServer::DnsServer(int maxClients, std::unique_ptr<DnsZone> zone)
    : m_maxClients(maxClients)
    , m_zone(std::move(zone))
    , m_udp(new QUdpSocket(this))
    , m_tcp(new QTcpServer(this))
    , m_continue(new QTimer(this))
{
    m_udp->setProxy(QNetworkProxy::NoProxy);
    m_tcp->setProxy(QNetworkProxy::NoProxy);
    connect(m_udp, &QUdpSocket::readyRead, this, &DnsServer::readDatagrams);
    connect(m_tcp, &QTcpServer::newConnection, this, &DnsServer::accept);
    connect(m_continue, &QTimer::timeout, this, &DnsServer::continueUnfinished);
    auto *unused = new QTimer(this);
    unused->setInterval(unusedViewInterval);
    connect(unused, &QTimer::timeout, this, [this] { m_zone->dropUnused(); });
    connect(&m_thread, &QThread::started, unused, qOverload<>(&QTimer::start));
}

DnsServer::~DnsServer()
{
    m_thread.quit();
    m_thread.wait();
}

std::optional<QString> DnsServer::listen(const QHostAddress &address, quint16 port)
{
    if (!m_tcp->listen(address, port))
        return m_tcp->errorString();
    if (!m_udp->bind(address, port, QUdpSocket::DontShareAddress))
        return m_udp->errorString();
    return std::nullopt;
}

void DnsServer::start()
{
    m_thread.setObjectName(u"dns"_s); // Becomes the thread's name.
    moveToThread(&m_thread);
    // Sockets and timers must be deleted by the thread that uses them.
    connect(
        &m_thread, &QThread::finished, this,
        [this] {
            const QObjectList sockets = children();
            qDeleteAll(sockets);
        },
        Qt::DirectConnection);
    m_thread.start();
}

void DnsServer::readDatagrams()
{
    for (int i = 0; i < datagramsAtOnce && m_udp->hasPendingDatagrams(); ++i) {
        const QNetworkDatagram query = m_udp->receiveDatagram(maxDatagram);
        if (!query.isValid())
            return;
        m_queries.fetch_add(1, std::memory_order_relaxed);
        answer(query);
    }
    if (m_udp->hasPendingDatagrams())
        QMetaObject::invokeMethod(this, &DnsServer::readDatagrams, Qt::QueuedConnection);
}

void DnsServer::answer(const QNetworkDatagram &query)
{
    const auto transport = isPublic(query.senderAddress()) ? DnsZone::Transport::PublicUdp : DnsZone::Transport::Udp;
    std::optional<QByteArray> response = m_zone->respond(query.data(), transport, query.destinationAddress());
    if (response && !response->isEmpty()) {
        replyFromAskedAddress(*m_udp, query, *std::move(response));
    } else if (!response && m_unfinished.size() < maxUnfinished) {
        m_unfinished.push_back(query);
        m_continue->start();
    }
}

/// Tries one query again. New ones come before the next.
void DnsServer::continueUnfinished()
{
    const QNetworkDatagram query = std::move(m_unfinished.front());
    m_unfinished.pop_front();
    answer(query);
    if (m_unfinished.empty())
        m_continue->stop();
}

void DnsServer::accept()
{
    while (QTcpSocket *client = m_tcp->nextPendingConnection()) {
        if (m_clients >= m_maxClients) {
            client->abort();
            client->deleteLater();
            continue;
        }
        ++m_clients;
        auto *idle = new QTimer(client);
        idle->setSingleShot(true);
        idle->start(maxIdle);
        connect(idle, &QTimer::timeout, client, &QTcpSocket::abort);
        // Parts of a question do not keep the connection open (RFC 7766, 6.2.3).
        connect(client, &QTcpSocket::bytesWritten, idle, qOverload<>(&QTimer::start));
        auto *again = new QTimer(client);
        again->setSingleShot(true);
        const auto read = [this, client, again] {
            const bool isFinished = readStream(*client);
            // While a question waits, Qt must not read on: at the end of the input, it would close the connection.
            client->setReadBufferSize(isFinished ? 2 + dns::maxTcp : 1);
            if (!isFinished)
                again->start();
        };
        connect(again, &QTimer::timeout, this, read);
        connect(client, &QTcpSocket::readyRead, this, read);
        connect(client, &QTcpSocket::bytesWritten, this, read);
        connect(client, &QTcpSocket::disconnected, this, [this, client] {
            --m_clients;
            client->deleteLater();
        });
        client->setSocketOption(QAbstractSocket::LowDelayOption, 1); // A client may send several questions at once.
        client->setReadBufferSize(2 + dns::maxTcp);
    }
}

/// Answers the questions that have arrived completely. Each message begins with its length. Returns false if one
/// needs another call.
bool DnsServer::readStream(QTcpSocket &client)
{
    std::array<char, 2> length{};
    bool isFinished = true;
    while (client.bytesToWrite() < maxUnsent && client.peek(length.data(), 2) == 2) {
        const qint64 size = qFromBigEndian<quint16>(length.data());
        if (client.bytesAvailable() < 2 + size)
            break;
        const std::optional<QByteArray> response
            = m_zone->respond(client.peek(2 + size).sliced(2), DnsZone::Transport::Tcp, client.localAddress());
        isFinished = response.has_value();
        if (!isFinished)
            break;
        client.skip(2 + size);
        m_queries.fetch_add(1, std::memory_order_relaxed);
        if (response->isEmpty()) {
            client.abort();
            return true;
        }
        qToBigEndian(quint16(response->size()), length.data());
        client.write(length.data(), 2);
        client.write(*response);
    }
    client.flush(); // If the client has closed its half of the connection, Qt discards what is unsent.
    return isFinished;
}

} // namespace nesoi
