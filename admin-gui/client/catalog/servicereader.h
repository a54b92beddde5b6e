// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/catalogrows.h"
#include "client/catalog/collectionreader.h"

#include <QList>
#include <QObject>
#include <QSet>

#include <deque>

namespace nesoi
{

/// Reads the hosts of a service page by page. For hosts with a `ttl`, it also requests whether they are alive.
///
/// Threads: one, with Qt's event loop.
class ServiceReader : public QObject
{
    Q_OBJECT

public:
    ServiceReader(ClusterClient &client, QByteArray service, QObject *parent = nullptr);

    /// names: of all hosts, if they are known. If all of them are alive, one request is then enough.
    void start(const QByteArrayList &names);
    [[nodiscard]] const QByteArray &service() const { return m_service; }
    QSet<QByteArray> changedMeanwhile; ///< Hosts with events since the reading began.

Q_SIGNALS:
    /// after, last: names of hosts, as in CollectionPage.
    void hostsRead(const QByteArray &after, const QByteArray &last, const QList<nesoi::HostRow> &hosts);
    void finished(); ///< Also emitted if the service could not be read because the client is offline.

private:
    struct HostPage {
        QByteArray after;
        QByteArray last;
        QList<HostRow> hosts;
    };
    [[nodiscard]] ApiRequest liveHostsRequest(const QByteArray &after, qsizetype limit) const;
    [[nodiscard]] QList<HostRow> parseHosts(const QList<CollectionMember> &members) const;
    void processPage(const CollectionPage &page);
    void requestLiveHosts();
    void emitPages();

    ClusterClient &m_client;
    const QByteArray m_service;
    CollectionReader m_reader;
    std::deque<HostPage> m_pages; ///< Not emitted yet. The first one may wait for the list of live hosts.
    RequestHandle m_liveRequest;
    bool m_isAllRead = false;
};

} // namespace nesoi
