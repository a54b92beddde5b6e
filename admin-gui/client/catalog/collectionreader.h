// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/collectionparser.h"
#include "client/transport/clusterclient.h"

#include <QList>
#include <QObject>
#include <QTimer>

namespace nesoi
{

/// A page of a collection: the members with names in (after, last], or to the end. members has views into body.
struct CollectionPage {
    QByteArray body;
    QByteArray after; ///< Last name of the previous page. Empty: this is the first page.
    bool isLast = false;
    QList<CollectionMember> members{};

    /// Returns the last name on this page. Empty for the last page, which covers all names greater than after.
    [[nodiscard]] QByteArray last() const { return isLast ? QByteArray() : members.last().name.toByteArray(); }
};

/// Reads a collection page by page. A page has as many members as fit into about 500 kB. So processing one does not
/// block the event loop, and only one or two need memory. It requests the next page before it emits the current one, so
/// the node works in the meantime.
///
/// If a request fails while the client is online, the reader repeats it. If the client is offline, the reader stops.
/// Its owner must call start() again after ClusterClient::reloadNeeded().
///
/// Threads: one, with Qt's event loop.
class CollectionReader : public QObject
{
    Q_OBJECT

public:
    static constexpr qsizetype firstLimit = 200;
    static constexpr qsizetype pageBytes = 512 << 10; ///< Intended size of a page.

    /// client: must outlive the reader. path: of the collection, such as "/app". maxMembers: upper limit per page; use
    /// a smaller one if members take long to process.
    CollectionReader(ClusterClient &client, QByteArray path, qsizetype maxMembers, QObject *parent = nullptr);

    void start(); ///< Reads from the beginning. May be called while the reader is active.
    void stop();
    [[nodiscard]] bool isActive() const { return m_isActive; }

Q_SIGNALS:
    void pageRead(const nesoi::CollectionPage &page);
    void finished();
    void notFound(); ///< Emitted if the collection does not exist (404).

private:
    void requestPage();
    void processResponse(const ApiResponse &response);
    void handleError(const ApiResponse &response);

    ClusterClient &m_client;
    const QByteArray m_path;
    const qsizetype m_maxMembers;
    QByteArray m_after;
    qsizetype m_limit = firstLimit;
    RequestHandle m_request;
    QTimer m_retryTimer;
    bool m_isActive = false;
};

} // namespace nesoi
