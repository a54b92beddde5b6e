// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QList>
#include <QtNetwork/QSslCertificate>
#include <QtNetwork/QSslError>

#include <openssl/x509.h>

// Qt accepts only a chain that ends at a trusted root. With these functions it may end at any trusted certificate, as
// for libcurl. They are inline, because core itself links neither Qt Network nor OpenSSL.

namespace nesoi
{

/// Returns the certificates of a PEM text, each with OpenSSL's mark for the end of a server's chain.
[[nodiscard]] inline QList<QSslCertificate> parseTrustAnchors(const QByteArray &pem)
{
    QList<QSslCertificate> anchors = QSslCertificate::fromData(pem);
    for (const QSslCertificate &anchor : anchors) {
        if (anchor.handle() != nullptr && !anchor.isSelfSigned())
            X509_add1_trust_object(static_cast<X509 *>(anchor.handle()), OBJ_nid2obj(NID_server_auth));
    }
    return anchors;
}

/// Returns the errors to ignore: those about an unknown CA, if the server's own certificate is an anchor.
///
/// Precondition: the connection serves only one request, because Qt keeps the list for later handshakes.
[[nodiscard]] inline QList<QSslError> excusedSslErrors(QList<QSslError> errors, const QSslCertificate &server,
                                                       const QList<QSslCertificate> &anchors)
{
    const QList unknownCa{QSslError::UnableToGetLocalIssuerCertificate, QSslError::UnableToVerifyFirstCertificate,
                          QSslError::SelfSignedCertificateInChain};
    errors.removeIf(
        [&](const QSslError &one) { return !anchors.contains(server) || !unknownCa.contains(one.error()); });
    errors.append(QSslError()); // An empty list would not replace that of an earlier handshake.
    return errors;
}

} // namespace nesoi
