// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "result.h"

#include <QByteArray>
#include <QDateTime>
#include <QString>
#include <QStringList>

#include <optional>

namespace nesoi
{

/// The certificate authority of a cluster. All certificates and keys are in PEM format.
struct Authority {
    QByteArray certificate;
    QByteArray key;
    QDateTime expires;

    /// Creates one that is valid for ten years. The error is a phrase.
    [[nodiscard]] static Result<Authority, QString> create();
    /// Takes a text with a certificate and its key. The error is a phrase.
    [[nodiscard]] static Result<Authority, QString> parse(const QByteArray &text);

    struct Issued {
        QByteArray certificate;
        QDateTime expires;
    };
    /// Returns a certificate that is valid as long as the authority, or nothing if nodeKey is no private key. hosts: IP
    /// addresses and valid host names. isShort: limits it to TlsServer::shortLifetimeDays.
    [[nodiscard]] std::optional<Issued> issue(const QByteArray &nodeKey, const QStringList &hosts, bool isShort) const;
};

[[nodiscard]] QByteArray newPrivateKey();
/// Returns whether any Authority has issued it.
[[nodiscard]] bool isCertificateFromSetup(const QByteArray &certificate);
[[nodiscard]] bool isShortCertificate(const QByteArray &certificate);
/// Returns the names and addresses for which a certificate is valid. The names are not checked.
[[nodiscard]] QStringList hostsOfCertificate(const QByteArray &certificate);

} // namespace nesoi
