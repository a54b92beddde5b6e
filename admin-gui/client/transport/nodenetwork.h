// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QNetworkAccessManager>
#include <QNetworkRequest>
#include <QSet>
#include <QSslCertificate>

#include <memory>

namespace nesoi
{

class OpenIdLogin;

/// How the console identifies itself to a cluster, and which of its certificates it accepts.
struct Credentials {
    QByteArray token{}; ///< Empty: none.
    /// SHA-256 fingerprints of certificates that the user accepts although they are not valid for this system.
    QSet<QByteArray> certificates{};
    std::shared_ptr<OpenIdLogin> login{}; ///< If there is one, ClusterClient takes the token from it.
    QByteArray ca{}; ///< Certificates in PEM format that are trusted instead of those of the system

    bool operator==(const Credentials &) const = default;
};

[[nodiscard]] QByteArray fingerprintOf(const QSslCertificate &certificate);

/// Qt's HTTP client with the console's settings and a cluster's credentials: HTTP/1.1, no proxy, no redirects, no
/// cookies, no cache.
class NodeNetwork : public QNetworkAccessManager
{
    Q_OBJECT

public:
    /// credentials: must outlive this object; may change.
    explicit NodeNetwork(const Credentials &credentials);

Q_SIGNALS:
    /// A node has sent a certificate that is neither valid nor accepted. Its request fails.
    void certificateRefused(const QSslCertificate &certificate, const QString &reason);

protected:
    QNetworkReply *createRequest(Operation operation, const QNetworkRequest &request, QIODevice *body) override;

private:
    void applyCa(QNetworkRequest &request);
    void checkCertificate(QNetworkReply *reply, const QList<QSslError> &errors);

    const Credentials &m_credentials;
    QByteArray m_ca; ///< The CA of the open connections
    QList<QSslCertificate> m_anchors; ///< Parsed from m_ca
};

} // namespace nesoi
