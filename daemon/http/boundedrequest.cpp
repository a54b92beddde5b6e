// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/boundedrequest.h"

#include "access/trustanchors.h"
#include "http/textfile.h"
#include "logging.h"

#include <QDir>
#include <QFile>
#include <QNetworkReply>
#include <QSet>
#include <QSslConfiguration>
#include <QTimer>

#include <cerrno>

namespace nesoi
{

namespace
{

/// Returns the certificates in a PEM file, or in all files of a folder.
QList<QSslCertificate> readAuthorities(const QString &path)
{
    const QFileInfo named(path);
    const QFileInfoList files = named.isDir() ? QDir(path).entryInfoList(QDir::Files) : QFileInfoList{named};
    QList<QSslCertificate> found;
    for (const QFileInfo &file : files) {
        if (const auto text = readTextFile(file.filePath()))
            found += parseTrustAnchors(*text);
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

void addAuthoritiesOfEnvironment(QSslConfiguration &configuration)
{
    // Without a free descriptor, this request fails anyway. The list must not stay empty for the later ones.
    if (QFile probe(QStringLiteral("/dev/null")); !probe.open(QFile::ReadOnly) && (errno == EMFILE || errno == ENFILE))
        return;
    static const QList<QSslCertificate> authorities = authoritiesOfEnvironment();
    if (!authorities.isEmpty())
        configuration.addCaCertificates(authorities);
}

} // namespace

QNetworkRequest plainRequest(const QUrl &url, const QByteArray &ca)
{
    QNetworkRequest request(url);
    request.setRawHeader("User-Agent", "nesoi/" NESOI_VERSION);
    request.setRawHeader("Accept-Encoding", "identity"); // With this field, Qt decompresses nothing.
    request.setAttribute(QNetworkRequest::Http2AllowedAttribute, false); // Its compressed fields evade byte limits.
    request.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    if (url.scheme() != u"https")
        return request;
    QSslConfiguration configuration = request.sslConfiguration();
    if (ca.isEmpty())
        addAuthoritiesOfEnvironment(configuration);
    else
        configuration.setCaCertificates(parseTrustAnchors(ca));
    request.setSslConfiguration(configuration);
    return request;
}

void boundReply(QNetworkReply *reply, std::chrono::milliseconds timeout, qint64 maxBytes)
{
    // Qt may stop filling the buffer once half of it is used. That half must show that the body is too large.
    const auto limit = [reply, maxBytes] { reply->setReadBufferSize(2 * (maxBytes + 1)); };
    limit();
    // A request with a body starts later, and Qt's thread gets the limit only after that.
    QMetaObject::invokeMethod(reply, limit, Qt::QueuedConnection);
    QTimer::singleShot(timeout, reply, &QNetworkReply::abort);
    QObject::connect(reply, &QNetworkReply::readyRead, reply, [reply] {
        if (isOutOfBounds(*reply))
            QTimer::singleShot(0, reply, &QNetworkReply::abort);
    });
}

bool isOutOfBounds(const QNetworkReply &reply)
{
    return reply.error() == QNetworkReply::OperationCanceledError
        || reply.bytesAvailable() >= reply.readBufferSize() / 2;
}

} // namespace nesoi
