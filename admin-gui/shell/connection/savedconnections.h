// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/connection/connection.h"

#include <optional>

class QSettings;

namespace nesoi
{

// Functions for the connections that are saved in the settings.

/// Returns the connections, the last used one first.
[[nodiscard]] QList<Connection> savedConnections(QSettings &settings);
void saveConnections(QSettings &settings, const QList<Connection> &connections);

/// Returns the saved connection that is meant, with its colour and all its addresses. If the user has only typed an
/// address, this is the one that contains it. Returns the argument itself if none is meant.
[[nodiscard]] Connection findSaved(const QList<Connection> &saved, const Connection &connection);

/// Returns the saved connection whose name, colour and read-only mode belong to a cluster with these members. Returns
/// nothing if that is the chosen one, or none. Of several, it prefers a read-only one.
[[nodiscard]] std::optional<Connection> recognise(const QList<Connection> &saved, const Connection &chosen,
                                                  const QStringList &members, const QStringList &memberIds);

/// Replaces the saved connection with this name and these addresses, if there is one. No replacement: removes it.
void replaceConnection(QSettings &settings, const Connection &connection, const std::optional<Connection> &replacement);

/// Sets the time at which a connection was last used, and returns it as it is saved. Adds the connection if it is not
/// saved yet.
Connection recordUse(QSettings &settings, const Connection &connection, const QDateTime &now);

} // namespace nesoi
