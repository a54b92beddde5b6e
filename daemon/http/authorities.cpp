// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/authorities.h"

#include "http/textfile.h"
#include "logging.h"

#include <QDir>
#include <QSet>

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

} // namespace

void addAuthoritiesOfEnvironment(QSslConfiguration &configuration)
{
    static const QList<QSslCertificate> authorities = authoritiesOfEnvironment();
    if (!authorities.isEmpty())
        configuration.addCaCertificates(authorities);
}

} // namespace nesoi
