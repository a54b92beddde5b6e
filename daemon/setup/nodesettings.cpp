// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "setup/nodesettings.h"

#include "gossip/hostaddress.h"

#include <QHostInfo>
#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

bool isListedByName(const ListedNode &node)
{
    return parseAddress(node.host).isNull();
}

bool needIpv6(const NodeList &nodes)
{
    if (!std::ranges::all_of(nodes, isListedByName))
        return std::ranges::any_of(nodes, &ListedNode::isIpv6);
    // One name is not enough, because Debian gives a machine's own name the address 127.0.1.1.
    return std::ranges::any_of(nodes.mid(0, 2), [](const ListedNode &node) {
        const QList<QHostAddress> found = QHostInfo::fromName(node.host).addresses();
        return !found.isEmpty()
            && std::ranges::count(found, QAbstractSocket::IPv4Protocol, &QHostAddress::protocol) == 0;
    });
}

/// Returns where the node listens.
Result<Endpoint, QString> chooseListener(const SetupRequest &request, const NodeList &nodes,
                                         const QStringList &ownHosts, const Installation &place)
{
    const bool hasOneAddress = !request.address.isNull() && !isWildcard(request.address);
    NodeList own = nodes;
    own.removeIf([&](const ListedNode &node) {
        return hasOneAddress ? parseAddress(node.host) != request.address : !ownHosts.contains(node.host);
    });
    if (request.isInit() && place.isPackage && own.isEmpty() && !request.advertise
        && std::ranges::none_of(nodes, isListedByName))
        return u"This machine has none of these addresses. List all nodes, including this one. Behind NAT, also give "
               "its address with --advertise."_s;

    const NodeList &candidates = own.isEmpty() ? nodes : own;
    const ListedNode &first = candidates.constFirst();
    const bool isPortClear = std::ranges::count(candidates, first.port, &ListedNode::port) == candidates.size();
    if (request.port == 0 && !isPortClear && !request.isInit())
        return u"The nodes have different ports (%1). Give that of this one with --port."_s.arg(
            printNodeList(candidates));

    Endpoint listener{request.address, request.port != 0 ? request.port : first.port};
    if (listener.address.isNull() && parseAddress(first.host).isLoopback())
        listener.address = parseAddress(first.host);
    else if (listener.address.isNull())
        listener.address = needIpv6(nodes) ? QHostAddress::AnyIPv6 : QHostAddress::AnyIPv4;
    if (place.hasService && listener.port < 1024)
        return u"The node of the package may not use a port below 1024. Choose another one, such as 6553."_s;
    return listener;
}

QString pathAsSetting(QString path)
{
    if (!path.contains(QRegularExpression(u"[^\\w/.-]"_s)))
        return path;
    return u'"' + path.replace(u'\\', "\\\\"_L1).replace(u'"', "\\\""_L1).replace(u'\n', "\\n"_L1) + u'"';
}

} // namespace

Result<QByteArray, QString> printNodeSettings(const SetupRequest &request, const NodeList &nodes,
                                              const QStringList &ownHosts, const Installation &place)
{
    const auto listener = chooseListener(request, nodes, ownHosts, place);
    if (!listener)
        return listener.error();
    QString text = u"; Settings of nesoid. You can change them, and add others that nesoid --help lists.\n\n"
                   "address = %1\nport = %2\n"_s.arg(listener->address.toString(), QString::number(listener->port));
    if (const std::optional<Endpoint> &outside = request.advertise)
        text += u"advertise = %1\n"_s.arg(outside->port != 0 ? outside->toString() : outside->address.toString());
    if (nodes.size() > 1 || !request.isInit())
        text += u"seed = %1\n"_s.arg(printNodeList(nodes));
    text += "begin-alone = never\n"_L1;
    for (const auto &[key, path] : {std::pair("data-file"_L1, place.dataFile),
                                    {"cluster-key-file"_L1, place.file(u"cluster.key")},
                                    {"secrets-key-file"_L1, place.file(u"secrets.key")},
                                    {"tls-cert"_L1, place.file(u"cert.pem")},
                                    {"tls-key"_L1, place.file(u"key.pem")},
                                    {"backup-dir"_L1, place.backupFolder},
                                    {"audit-log"_L1, place.auditLog}})
        text += u"%1 = %2\n"_s.arg(key, pathAsSetting(path));
    return text.toUtf8();
}

} // namespace nesoi
