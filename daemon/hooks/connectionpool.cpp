// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/connectionpool.h"

#include "http/textfile.h"
#include "logging.h"

#include <QDir>
#include <QHashFunctions>
#include <QNetworkProxy>
#include <QSet>
#include <QSslCertificate>
#include <QSslConfiguration>
#include <QSslSocket>

namespace nesoi
{

namespace
{

constexpr int sweepMs = 5000;
/// Limits the unread data in this process; the rest stays with the other side.
constexpr qint64 readBufferBytes = qint64(32) * 1024;

/// Returns the certificates in a PEM file, or in all files of a folder.
QList<QSslCertificate> readAuthorities(const QString &path)
{
    const QFileInfo named(path);
    const QFileInfoList files = named.isDir() ? QDir(path).entryInfoList(QDir::Files) : QFileInfoList{named};
    QList<QSslCertificate> found;
    for (const QFileInfo &file : files) {
        if (const auto text = readTextFile(file.filePath()))
            found += QSslCertificate::fromData(*text);
    }
    if (found.isEmpty())
        qCWarning(lcNode, "%ls has no PEM certificate that this user may read. Correct SSL_CERT_FILE or SSL_CERT_DIR.",
                  qUtf16Printable(path));
    return found;
}

/// Returns the authorities of the system and of OpenSSL's variables, which Qt ignores. Returns none if no variable is
/// set.
QList<QSslCertificate> authoritiesOfEnvironment()
{
    QStringList paths = qEnvironmentVariable("SSL_CERT_DIR").split(u':') << qEnvironmentVariable("SSL_CERT_FILE");
    paths.removeAll(QString());
    if (paths.isEmpty())
        return {};
    QList<QSslCertificate> all = QSslConfiguration::systemCaCertificates();
    for (const QString &path : paths)
        all += readAuthorities(path);
    return QSet<QSslCertificate>(all.cbegin(), all.cend()).values();
}

QSslSocket *makeTlsSocket(QObject *parent)
{
    static const QList<QSslCertificate> authorities = authoritiesOfEnvironment();
    auto *socket = new QSslSocket(parent);
    if (!authorities.isEmpty()) {
        QSslConfiguration configuration = socket->sslConfiguration();
        configuration.addCaCertificates(authorities);
        socket->setSslConfiguration(configuration);
    }
    return socket;
}

} // namespace

size_t qHash(const Destination &destination, size_t seed)
{
    return qHashMulti(seed, destination.address, destination.port, destination.verifiedName);
}

ConnectionPool::ConnectionPool(QObject *parent)
    : QObject(parent)
    , m_sweep(this)
{
    m_clock.start();
    m_sweep.setInterval(sweepMs);
    connect(&m_sweep, &QTimer::timeout, this, &ConnectionPool::dropOld);
}

ConnectionPool::~ConnectionPool()
{
    for (const Kept &kept : m_kept)
        kept.socket->disconnect(this); // It is closed when this pool no longer exists.
}

QTcpSocket *ConnectionPool::takeKept(const Destination &destination)
{
    const auto found = m_byDestination.constFind(destination);
    return found == m_byDestination.cend() ? nullptr : forget(found->back());
}

QTcpSocket *ConnectionPool::make(const Destination &destination)
{
    QTcpSocket *socket = destination.isTls() ? makeTlsSocket(this) : new QTcpSocket(this);
    socket->setProxy(QNetworkProxy::NoProxy);
    socket->setReadBufferSize(readBufferBytes);
    return socket;
}

void ConnectionPool::open(const Destination &destination, QTcpSocket *socket)
{
    const QString address = destination.address.toString();
    if (auto *tls = qobject_cast<QSslSocket *>(socket))
        tls->connectToHostEncrypted(address, destination.port, destination.verifiedName);
    else
        socket->connectToHost(address, destination.port);
}

void ConnectionPool::keep(const Destination &destination, QTcpSocket *socket)
{
    if (m_kept.size() >= maxKept)
        drop(forget(m_kept.begin()));
    const Position kept = m_kept.insert(m_kept.end(), {destination, socket, m_clock.elapsed()});
    m_byDestination[destination].push_back(kept);
    const auto end = [this, kept] { drop(forget(kept)); };
    connect(socket, &QTcpSocket::readyRead, this, end); // No request was sent, so this is unexpected data.
    connect(socket, &QTcpSocket::disconnected, this, end);
    if (!m_sweep.isActive())
        m_sweep.start();
}

void ConnectionPool::drop(QTcpSocket *socket)
{
    socket->disconnect(this);
    socket->abort();
    socket->deleteLater();
}

QTcpSocket *ConnectionPool::forget(Position kept)
{
    QTcpSocket *socket = kept->socket;
    socket->disconnect(this);
    const auto others = m_byDestination.find(kept->destination);
    std::erase(*others, kept);
    if (others->empty())
        m_byDestination.erase(others);
    m_kept.erase(kept);
    return socket;
}

void ConnectionPool::dropOld()
{
    while (!m_kept.empty() && m_clock.elapsed() - m_kept.front().sinceMs >= keepMs)
        drop(forget(m_kept.begin()));
    if (m_kept.empty())
        m_sweep.stop();
}

} // namespace nesoi
