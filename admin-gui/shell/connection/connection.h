// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "result.h"

#include <QDateTime>
#include <QList>
#include <QString>
#include <QStringList>

namespace nesoi
{

/// Describes how to connect to a cluster: by the addresses of one or more of its nodes.
struct Connection {
    /// Marks the cluster in the window and in its dialogs, so that users do not confuse it with another one.
    enum class Colour : quint8 { None, Red, Orange, Green, Blue };

    QString name{}; ///< Chosen by the user; may be empty.
    QStringList addresses; ///< In the format of parseAddresses().
    QDateTime lastUsed{}; ///< UTC; invalid: never.
    Colour colour = Colour::None;
    bool isReadOnly = false; ///< The console sends nothing that changes the cluster.
    QStringList members{}; ///< Addresses of the members that the cluster had when it last responded
    QStringList memberIds{}; ///< Their ids, by which the cluster is recognised at another address
    QByteArray ca{}; ///< Certificates in PEM format that are trusted instead of those of the system

    bool operator==(const Connection &) const = default;
    /// Returns whether it is more than addresses.
    [[nodiscard]] bool isMarked() const { return !name.isEmpty() || colour != Colour::None || isReadOnly; }
    [[nodiscard]] QString title() const { return name.isEmpty() ? addresses.join(QStringLiteral(", ")) : name; }
};

constexpr quint16 defaultPort = 6553;

/// Describes an invalid address in the user's language.
struct AddressError {
    QString text;
};

/// Parses addresses such as "10.0.0.1, node2:6554 [::1]:6553". They are separated by commas, semicolons or white space.
/// Each consists of an IP address or a host name, and an optional port. Returns them as HOST:PORT without duplicates,
/// or an error that names the first invalid address.
[[nodiscard]] Result<QStringList, AddressError> parseAddresses(const QString &text);

/// The state of the current connection, as the window shows it.
struct ShownConnection {
    enum class Phase : quint8 {
        None, ///< The user has not connected to a cluster.
        Connecting,
        Connected,
        /// The connection was lost or could not be established. The client tries again. Meanwhile, the window shows the
        /// last known state, if there is one.
        Offline
    };

    Phase phase = Phase::None;
    QString title{}; ///< Name of the connection or of the cluster.
    QString node{}; ///< HOST:PORT of the current node, or of the last one.
    QString reason{}; ///< Why there is no connection.
    /// The time of the last known state, if the phase is Offline, or Connecting to another node. Invalid: no state is
    /// known.
    QDateTime knownAt{};
    Connection::Colour colour = Connection::Colour::None;
    bool isReadOnly = false;
    QString token{}; ///< Name of the token in use, which may be "anonymous". Empty: none, or not known yet.
    QString otherTokens{}; ///< Names of those that the user can choose instead, with commas.
    bool isSignedIn = false; ///< The console sends a token.
    bool isOpen = false; ///< The cluster needs no tokens.
    bool needsToken = false; ///< Offline: signing in may help.
    bool needsHttps = false; ///< Offline: the node refuses plain HTTP.

    bool operator==(const ShownConnection &) const = default;
};

} // namespace nesoi
