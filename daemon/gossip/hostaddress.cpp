// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/hostaddress.h"

#include "endpoint.h"

#include <QNetworkInterface>
#include <QNetworkProxy>
#include <QUdpSocket>

#include <algorithm>

namespace nesoi
{

namespace
{

bool isUsable(const QHostAddress &address, const QHostAddress &wildcard)
{
    const bool sameFamily = address.protocol() == wildcard.protocol();
    return sameFamily && !address.isLoopback() && !address.isLinkLocal() && !isWildcard(address);
}

/// Returns the address that the kernel sends from to this destination, or null if there is no route. Nothing is sent:
/// connecting a UDP socket only looks up the route.
QHostAddress sourceToward(const Endpoint &destination)
{
    QUdpSocket socket;
    socket.setProxy(QNetworkProxy::NoProxy);
    socket.connectToHost(destination.address, destination.port);
    return socket.state() == QAbstractSocket::ConnectedState ? socket.localAddress() : QHostAddress();
}

/// Returns the same for the first other member that has a route. Dead ones come last, so that the result does not
/// change when the node is cut off.
QHostAddress sourceTowardMembers(const QHostAddress &wildcard, const ClusterView &view)
{
    for (const bool isLive : {true, false}) {
        for (const Member &member : view.members) {
            const Endpoint endpoint{toHostAddress(member.address), member.address.port};
            if (member.id == view.self || member.isLive() != isLive || !isUsable(endpoint.address, wildcard))
                continue;
            if (const QHostAddress source = sourceToward(endpoint); !source.isNull())
                return source;
        }
    }
    return {};
}

} // namespace

NetworkAddress toNetworkAddress(const QHostAddress &address, quint16 port)
{
    const Q_IPV6ADDR ip = address.toIPv6Address(); // IPv4-mapped for an IPv4 address.
    NetworkAddress result;
    std::copy_n(ip.c, result.ip.size(), result.ip.begin());
    result.port = port;
    return result;
}

QHostAddress toHostAddress(const NetworkAddress &address)
{
    const QHostAddress ip(address.ip.data());
    return address.isIPv4() ? QHostAddress(ip.toIPv4Address()) : ip;
}

bool isWildcard(const QHostAddress &address)
{
    return address == QHostAddress::Any || address == QHostAddress::AnyIPv4 || address == QHostAddress::AnyIPv6;
}

QHostAddress reachableAddress(const QHostAddress &wildcard, const QStringList &seeds, const ClusterView *view)
{
    for (const QString &seed : seeds) {
        const auto endpoint = parseEndpoint(seed);
        if (!endpoint || endpoint->address.protocol() != wildcard.protocol())
            continue;
        if (const QHostAddress source = sourceToward(*endpoint); !source.isNull())
            return source;
    }
    if (const QHostAddress source = view ? sourceTowardMembers(wildcard, *view) : QHostAddress(); !source.isNull())
        return source;
    const QList<QHostAddress> all = QNetworkInterface::allAddresses();
    const auto usable = std::ranges::find_if(all, [&](const auto &address) { return isUsable(address, wildcard); });
    return usable != all.end() ? *usable : QHostAddress();
}

NetworkAddress ownAddressIn(const ClusterView &view)
{
    const auto self = std::ranges::find(view.members, view.self, &Member::id);
    return self != view.members.end() ? self->address : NetworkAddress();
}

} // namespace nesoi
