// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "setup/nodelist.h"

#include "endpoint.h"

#include <QHostInfo>
#include <QNetworkInterface>

#include <algorithm>

#include <netdb.h>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr qsizetype maxListedHosts = 100;

std::optional<ListedNode> parseListedNode(const QString &text)
{
    ListedNode node;
    if (const std::optional<Endpoint> endpoint = parseEndpointOrAddress(text))
        return ListedNode{endpoint->address.toString(), endpoint->port != 0 ? endpoint->port : node.port};
    const QString seed = text.contains(u':') ? text : text + u':' + QString::number(node.port);
    if (!isSeed(seed))
        return std::nullopt;
    node = {seed.section(u':', 0, 0).toLower(), seed.section(u':', 1).toUShort()};
    if (node.host.endsWith(u'.')) // Certificates have names without it.
        node.host.chop(1);
    return node;
}

/// Returns what `hostname --fqdn` prints, or an empty text.
QString canonicalHostName(const QString &name)
{
    addrinfo hints{};
    hints.ai_flags = AI_CANONNAME;
    addrinfo *found = nullptr;
    if (getaddrinfo(name.toUtf8().constData(), nullptr, &hints, &found) != 0)
        return {};
    QString canonical = QString::fromUtf8(found->ai_canonname);
    freeaddrinfo(found);
    return canonical;
}

} // namespace

QString ListedNode::toString() const
{
    return (isIpv6() ? u"[%1]:%2"_s : u"%1:%2"_s).arg(host).arg(port);
}

std::optional<NodeList> parseNodeList(const QString &text)
{
    NodeList nodes;
    const QStringList parts = text.split(u',');
    for (const QString &part : parts) {
        const std::optional<ListedNode> node = parseListedNode(part.trimmed());
        if (!node || nodes.contains(*node) || nodes.size() == maxListedHosts)
            return std::nullopt;
        nodes << *node;
    }
    const auto isIpv4 = [](const ListedNode &node) { return !node.isIpv6() && !parseAddress(node.host).isNull(); };
    if (std::ranges::any_of(nodes, isIpv4) && std::ranges::any_of(nodes, &ListedNode::isIpv6))
        return std::nullopt;
    return nodes;
}

QString printNodeList(const NodeList &nodes)
{
    QStringList texts;
    for (const ListedNode &node : nodes)
        texts << node.toString();
    return texts.join(", "_L1);
}

QStringList hostsOfThisMachine()
{
    const QString name = QHostInfo::localHostName();
    QStringList candidates{name, canonicalHostName(name), u"localhost"_s};
    const QList<QHostAddress> addresses = QNetworkInterface::allAddresses();
    for (QHostAddress address : addresses) {
        address.setScopeId({});
        if (!address.isLinkLocal())
            candidates << address.toString();
    }
    QStringList hosts;
    for (const QString &candidate : std::as_const(candidates)) {
        if (const std::optional<ListedNode> node = parseListedNode(candidate))
            hosts << node->host;
    }
    return hosts.mid(0, maxListedHosts); // A node of Kubernetes can have the address of each Service.
}

} // namespace nesoi
