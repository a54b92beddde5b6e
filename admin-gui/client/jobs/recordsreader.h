// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/collectionreader.h"

#include <QHash>
#include <QObject>
#include <QSet>

#include <deque>
#include <memory>
#include <optional>
#include <unordered_map>

namespace nesoi
{

/// Reads many resources. It reads a few of a collection one by one, and more of them page by page.
///
/// Threads: one, with Qt's event loop.
class RecordsReader : public QObject
{
    Q_OBJECT

public:
    static constexpr qsizetype maxSingleReads = 50; ///< Upper limit per collection for reading one by one.
    static constexpr size_t maxRequests = 4; ///< Maximum number of requests in flight.

    explicit RecordsReader(ClusterClient &client, QObject *parent = nullptr);

    void start(const QList<ResourcePath> &paths); ///< paths: of records, without duplicates.
    void cancel(); ///< Stops. No signal follows.
    [[nodiscard]] qsizetype total() const { return m_total; }
    [[nodiscard]] qsizetype done() const { return m_done; }

Q_SIGNALS:
    /// text: as GET returns it. Null: the resource does not exist.
    void recordRead(const nesoi::ResourcePath &path, const QByteArray &text);
    void finished();
    /// Emitted if a resource could not be read. The reader has stopped. reason: a sentence for the user.
    void failed(const QString &reason);

private:
    void readNext();
    void readRecord(const ResourcePath &path);
    void readCollection();
    void processPage(const CollectionPage &page);
    void collectionRead();
    void reportRecord(const ResourcePath &path, const QByteArray &text);

    ClusterClient &m_client;
    std::deque<ResourcePath> m_singlePaths;
    std::unordered_map<QByteArray, RequestHandle> m_requests; ///< Keys are paths.
    /// Collections that are still to be read, with the names of the wanted members.
    QList<QPair<ResourcePath, QSet<QByteArray>>> m_collections;
    std::unique_ptr<CollectionReader> m_reader;
    qsizetype m_total = 0;
    qsizetype m_done = 0;
};

} // namespace nesoi
