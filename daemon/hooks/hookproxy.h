// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QAbstractSocket>
#include <QNetworkProxy>
#include <QStringList>
#include <QUrl>

namespace nesoi
{

/// The HTTP proxy for some https receivers. It looks up their names itself, so the EndpointPolicy cannot judge their
/// addresses. That is why the operator must list each name.
struct HookProxy {
    QUrl url{}; ///< It may have a user and a password.
    QStringList names{}; ///< Results of normalizeName().

    /// Returns a host name in lower-case ASCII without a dot at its end, or an empty text if it is not a name.
    [[nodiscard]] static QString normalizeName(const QString &host);

    [[nodiscard]] bool isFor(const QString &host) const { return names.contains(normalizeName(host)); }
    [[nodiscard]] QNetworkProxy toNetworkProxy() const;
    [[nodiscard]] QString describe() const; ///< "The proxy HOST:PORT", without the credentials.
    /// Returns why the proxy has not connected to a receiver, such as "chat.example, port 443".
    [[nodiscard]] QString describeFailure(QAbstractSocket::SocketError error, const QString &receiver) const;
};

} // namespace nesoi
