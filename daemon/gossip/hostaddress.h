// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/clusterview.h"
#include "gossip/networkaddress.h"

#include <QHostAddress>
#include <QStringList>

#include <optional>

namespace nesoi
{

[[nodiscard]] NetworkAddress toNetworkAddress(const QHostAddress &address, quint16 port);
[[nodiscard]] QHostAddress toHostAddress(const NetworkAddress &address); ///< Converts IPv4-mapped addresses to IPv4.

[[nodiscard]] bool isWildcard(const QHostAddress &address); ///< "0.0.0.0", "::".

/// Returns the address at which other nodes reach a node that listens on a wildcard. This is the kernel's source
/// address for the first seed with a numeric address, or else for a member. Without a route to any of them, it is
/// the address of the first interface that is up and no loopback. It is of the same family as the wildcard. Returns
/// null if there is none. view: null before the node has started.
[[nodiscard]] QHostAddress reachableAddress(const QHostAddress &wildcard, const QStringList &seeds,
                                            const ClusterView *view = nullptr);

/// Returns the address that a node has in its own list of members.
[[nodiscard]] NetworkAddress ownAddressIn(const ClusterView &view);

} // namespace nesoi
