// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/udptransport.h"

#include "access/peersecurity.h"
#include "clocks.h"
#include "gossip/format1detector.h"
#include "gossip/hostaddress.h"
#include "logging.h"

#include <QNetworkProxy>
#include <QVariant>

#include <chrono>
#include <utility>

namespace nesoi
{

namespace
{

using namespace std::chrono_literals;

constexpr int socketBufferBytes = 4 * 1024 * 1024; ///< For bursts. The kernel may grant less.
// Number of datagrams to read before other events are handled.
constexpr int maxBurst = 256;
constexpr auto maxBurstTime = 5ms;

} // namespace

UdpTransport::UdpTransport(PeerSecurity &security, QObject *parent)
    : QObject(parent)
    , m_security(security)
    , m_socket(this)
{
    m_socket.setProxy(QNetworkProxy::NoProxy);
}

bool UdpTransport::bind(const QHostAddress &address, quint16 port)
{
    m_socket.close();
    if (!m_socket.bind(address, port, QAbstractSocket::DontShareAddress))
        return false;
    m_socket.setSocketOption(QAbstractSocket::ReceiveBufferSizeSocketOption, socketBufferBytes);
    m_socket.setSocketOption(QAbstractSocket::SendBufferSizeSocketOption, socketBufferBytes);
    return true;
}

void UdpTransport::start()
{
    connect(&m_socket, &QUdpSocket::readyRead, this, &UdpTransport::read);
    read(); // Earlier datagrams did not cause a signal.
}

void UdpTransport::send(const OutgoingDatagram &datagram)
{
    write(m_security.seal(datagram, monotonicMilliseconds()));
}

void UdpTransport::write(const OutgoingDatagram &envelope)
{
    if (m_socket.writeDatagram(envelope.bytes, toHostAddress(envelope.to), envelope.to.port) < 0)
        complain(envelope);
}

void UdpTransport::afterReading(std::function<void()> done)
{
    if (m_socket.state() != QAbstractSocket::BoundState)
        return done();
    m_readingWaits.push_back(std::move(done));
    read();
}

void UdpTransport::close()
{
    m_socket.close();
}

void UdpTransport::read()
{
    if (!std::exchange(m_isReading, true))
        readSome();
}

void UdpTransport::readSome()
{
    const auto until = std::chrono::steady_clock::now() + maxBurstTime;
    for (int i = 0; i < maxBurst && m_socket.hasPendingDatagrams(); ++i) {
        QHostAddress from;
        quint16 port = 0;
        const qint64 size = m_socket.readDatagram(m_buffer.data(), qint64(m_buffer.size()), &from, &port);
        if (size >= 0)
            open(toNetworkAddress(from, port), QByteArrayView(m_buffer.data(), size));
        if (std::chrono::steady_clock::now() >= until)
            break;
    }
    Q_EMIT paused();
    m_isReading = m_socket.hasPendingDatagrams();
    if (m_isReading) {
        QMetaObject::invokeMethod(this, &UdpTransport::readSome, Qt::QueuedConnection);
        return;
    }
    for (const auto &done : std::exchange(m_readingWaits, {}))
        done();
}

void UdpTransport::open(const NetworkAddress &from, QByteArrayView envelope)
{
    if (Format1Detector::isFormat1(envelope)) { // Compat(preview): Wire format 1 has no envelope.
        Q_EMIT format1Received(from);
        return;
    }
    const auto opened = m_security.open(from, envelope, monotonicMilliseconds());
    if (opened.toSend)
        write(*opened.toSend);
    if (!opened.content.isEmpty())
        Q_EMIT received(from, opened.content);
}

void UdpTransport::complain(const OutgoingDatagram &datagram)
{
    const QAbstractSocket::SocketError error = m_socket.error();
    if (error == QAbstractSocket::TemporaryError) // The kernel's buffer is full.
        return;
    if (m_complaints.insert(error).second)
        qCWarning(lcGossip, "Cannot send to %s: %ls. Further errors of this kind are not logged.",
                  datagram.to.toText().constData(), qUtf16Printable(m_socket.errorString()));
}

} // namespace nesoi
