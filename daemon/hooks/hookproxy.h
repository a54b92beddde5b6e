// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QStringList>
#include <QUrl>

#include <optional>

namespace nesoi
{

/// The HTTP proxy for some https receivers. It looks up their names itself, so the EndpointPolicy cannot judge their
/// addresses. That is why the operator must list each name.
///
/// QNetworkProxy is not used, because it does not tell the status with which a proxy has refused a tunnel.
struct HookProxy {
    QUrl url{}; ///< It may have a user and a password.
    QStringList names{}; ///< Results of normalizeName().

    /// Returns a host name in lower-case ASCII without a dot at its end, or an empty text if it is not a name.
    [[nodiscard]] static QString normalizeName(const QString &host);

    [[nodiscard]] bool isFor(const QString &host) const { return names.contains(normalizeName(host)); }
    /// Returns the CONNECT request for a tunnel (RFC 9110, 9.3.6).
    [[nodiscard]] QByteArray requestFor(const QString &host, quint16 port) const;
    /// Returns the end of a sentence about the proxy that says why it has refused, or nothing if the tunnel is open.
    /// head: of its response. receiver: such as "chat.example, port 443".
    [[nodiscard]] static std::optional<QString> findRefusal(const QByteArray &head, const QString &receiver);
};

} // namespace nesoi
