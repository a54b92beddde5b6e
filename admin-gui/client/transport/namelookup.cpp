// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/transport/namelookup.h"

#include <QHostInfo>
#include <QTimer>

namespace nesoi
{

void NameLookup::start(const NodeAddress &node, QObject &context,
                       const std::function<void(const QList<NodeAddress> &)> &found)
{
    const auto report = [node, found](const QList<QHostAddress> &addresses) {
        QList<NodeAddress> nodes;
        for (const QHostAddress &address : addresses.mid(0, maxAddresses))
            nodes.append({node.host, node.port, node.isSecure, address.toString()});
        found(nodes.size() > 1 ? nodes : QList<NodeAddress>());
    };
    if (fixedNames.contains(node.host)) {
        QTimer::singleShot(0, &context, [report, node] { report(fixedNames.value(node.host)); });
    } else if (QHostAddress(node.host).isNull()) {
        QHostInfo::lookupHost(node.host, &context, [report](const QHostInfo &info) {
            if (info.error() == QHostInfo::NoError)
                report(info.addresses());
        });
    }
}

} // namespace nesoi
