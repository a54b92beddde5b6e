// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QList>
#include <QString>
#include <QStringList>

#include <optional>

namespace nesoi
{

/// A node that --init names.
struct ListedNode {
    QString host; ///< A name, or an IP address without brackets
    quint16 port = 6553;

    bool operator==(const ListedNode &) const = default;

    [[nodiscard]] bool isIpv6() const { return host.contains(u':'); }
    [[nodiscard]] QString toString() const;
};
using NodeList = QList<ListedNode>;

/// Ends the sentence "--init must be …".
inline constexpr QStringView allowedNodeLists = u"up to 100 different addresses or names of nodes with commas between "
                                                "them, such as 10.0.0.1,10.0.0.2:6553, either for IPv4 or for IPv6";

[[nodiscard]] std::optional<NodeList> parseNodeList(const QString &text);
[[nodiscard]] QString printNodeList(const NodeList &nodes);

/// Returns the names and the addresses of this machine, in the form of ListedNode::host.
[[nodiscard]] QStringList hostsOfThisMachine();

} // namespace nesoi
