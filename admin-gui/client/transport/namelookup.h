// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/nodeaddress.h"

#include <QHash>
#include <QHostAddress>

#include <functional>

class QObject;

namespace nesoi
{

/// Finds the nodes behind a name that has several addresses. Qt would keep using the first address that accepts a
/// connection, and waits 30 seconds for one that does not respond.
struct NameLookup {
    static constexpr qsizetype maxAddresses = 32;
    static inline QHash<QString, QList<QHostAddress>> fixedNames; ///< Not looked up. Only tests add some.

    /// Calls back from the event loop with a copy of the node for each address, or with none if there is only one.
    /// Does not call back if the host is an IP address, or if the lookup fails.
    static void start(const NodeAddress &node, QObject &context,
                      const std::function<void(const QList<NodeAddress> &)> &found);
};

} // namespace nesoi
