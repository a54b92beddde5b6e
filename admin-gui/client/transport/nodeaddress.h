// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QHashFunctions>
#include <QList>
#include <QString>
#include <QStringView>
#include <QUrl>

#include <optional>

namespace nesoi
{

/// The address of a node's REST API, as the user or another node writes it.
struct NodeAddress {
    static constexpr quint16 defaultPort = 6553;

    QString host; ///< A host name, or an IP address without brackets.
    quint16 port = defaultPort;
    bool isSecure = false; ///< It uses HTTPS.
    QString ip{}; ///< One of several addresses of the name, to which the console connects. Empty: Qt chooses.

    /// Parses "10.2.2.2:6553", "node1", "[::1]:6553", "::1", "http://node1:6553/" and "https://node1". Returns nothing
    /// if the text is none of these.
    [[nodiscard]] static std::optional<NodeAddress> fromText(QStringView text);
    [[nodiscard]] QString toText() const; ///< "10.2.2.2:6553", "[::1]:6553" or "https://node1:6553"
    [[nodiscard]] QUrl baseUrl() const; ///< http://10.2.2.2:6553
    [[nodiscard]] NodeAddress withoutIp() const { return {host, port, isSecure}; }

    bool operator==(const NodeAddress &) const = default;
    friend size_t qHash(const NodeAddress &address, size_t seed = 0)
    {
        return qHashMulti(seed, address.host, address.port, address.isSecure, address.ip);
    }
};

} // namespace nesoi
