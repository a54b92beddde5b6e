// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/member.h"
#include "gossip/networkaddress.h"

#include <QByteArrayView>
#include <QNetworkAccessManager>
#include <QObject>

#include <map>
#include <vector>

namespace nesoi
{

/// Compat(preview): Finds nodes that speak wire format 1, which this version does not, and logs each of them once a
/// minute.
///
/// Such a node is recognised by its datagrams. But it sends none unless it knows this node, and it ignores those of
/// this node. So seeds that stay silent get a request for a path that only such a node has.
///
/// Threads: one, with Qt's event loop.
class Format1Detector : public QObject
{
    Q_OBJECT

public:
    static constexpr char probe[] = "?"; ///< The body of the request to a silent seed.

    explicit Format1Detector(QObject *parent);

    [[nodiscard]] static bool isFormat1(QByteArrayView datagram);
    /// Logs that the node at this address speaks format 1.
    void report(const NetworkAddress &node);
    /// Sends the request to some seeds if it is due. Call it about once a second.
    void checkSeeds(const std::vector<NetworkAddress> &silentSeeds);

private:
    void sendRequest(const NetworkAddress &seed);

    QNetworkAccessManager m_network;
    std::map<NetworkAddress, MonotonicMs> m_nextRequests; ///< For the silent seeds.
    std::map<NetworkAddress, MonotonicMs> m_loggedAt; ///< The nodes that were logged within the last minute.
};

} // namespace nesoi
