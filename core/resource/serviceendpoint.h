// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <functional>
#include <optional>

namespace nesoi
{

/// An endpoint of a host: a URI such as "http://10.0.0.7:8080/" or "jdbc:postgresql://db:5432/shop", or "HOST:PORT".
/// Path and query are as they were registered, but characters that a URI must not contain are percent-encoded.
struct ServiceEndpoint {
    QByteArray name; ///< Its key in `endpoints`.
    QByteArray scheme{}; ///< Lower case, such as "http" or "jdbc:postgresql"; empty without one.
    QByteArray host{}; ///< A name in lower case, or an address without brackets.
    QString address{}; ///< Empty if `host` is a name.
    quint16 port = 0; ///< 0: unknown. Without a port, it is 80 for http and 443 for https.
    QByteArray path{}; ///< With the slash at its beginning; may be empty.
    QByteArray query{}; ///< With the question mark at its beginning; may be empty.

    /// Returns "HOST:PORT", with brackets around an IPv6 address.
    [[nodiscard]] QByteArray hostAndPort() const;
};

/// Returns the part of a host's canonical text that visitEndpoints() needs; empty if there are no endpoints.
[[nodiscard]] QByteArrayView endpointsTextOf(QByteArrayView hostText);
/// Visits the endpoints in a host's canonical text. Leaves out those that name no machine. This needs the memory for
/// only one of them.
void visitEndpoints(QByteArrayView hostText, const std::function<void(const ServiceEndpoint &)> &visit);
/// Returns the one with this name, and parses no other.
[[nodiscard]] std::optional<ServiceEndpoint> findEndpoint(QByteArrayView hostText, QByteArrayView name);

} // namespace nesoi
