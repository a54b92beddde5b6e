// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QHostAddress>
#include <QString>

#include <optional>

namespace nesoi
{

/// A range of addresses, such as 10.0.0.0/8.
struct Network {
    QHostAddress address;
    int prefixLength = 0;

    bool operator==(const Network &) const = default;

    /// Returns whether the network contains this address. IPv4-mapped addresses (RFC 4291, 2.5.5.2), which a socket on
    /// "::" reports, count as IPv4.
    [[nodiscard]] bool contains(const QHostAddress &client) const;
};

/// Parses "10.0.0.0/8", "fd00::/8" or a single address, which is a network of one. Returns nothing for anything else,
/// including a host inside a network ("10.0.0.1/8").
[[nodiscard]] std::optional<Network> parseNetwork(const QString &text);

} // namespace nesoi
