// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"

#include <QHash>
#include <QObject>

namespace nesoi
{

/// Deletes resources one after the other, even if they have changed. Only expired hosts are kept if they have come back
/// meanwhile. A resource that no longer exists counts as deleted. The job stops when the client leaves the cluster.
///
/// Threads: one, with Qt's event loop.
class DeletionJob : public QObject
{
    Q_OBJECT

public:
    struct Failure {
        ResourcePath path;
        QString reason; ///< A sentence for the user.
    };

    /// Expired hosts: their paths, and when they were last updated.
    using ExpiredHosts = QHash<QByteArray, qint64>;

    DeletionJob(ClusterClient &client, QList<ResourcePath> paths, ExpiredHosts expired = {}, QObject *parent = nullptr);

    void start();
    void cancel(); ///< Stops and emits finished(). The resource of the request in flight may or may not be deleted.

    [[nodiscard]] qsizetype total() const { return m_paths.size(); }
    [[nodiscard]] qsizetype done() const { return m_next; } ///< Number of resources that were deleted or have failed.
    [[nodiscard]] const QList<ResourcePath> &deleted() const { return m_deleted; }
    [[nodiscard]] const QList<Failure> &failures() const { return m_failures; }
    [[nodiscard]] qsizetype revived() const { return m_revived; } ///< Number of hosts that have come back.
    [[nodiscard]] bool isCancelled() const { return m_isCancelled; }

Q_SIGNALS:
    void progressed(qsizetype done, qsizetype total);
    void finished();

private:
    void next();
    void removeIfExpired(const ResourcePath &path);
    void remove(const ResourcePath &path, const QByteArray &etag);
    void processResponse(const ResourcePath &path, const ApiResponse &response);
    void finishOne();

    ClusterClient &m_client;
    const QList<ResourcePath> m_paths;
    const ExpiredHosts m_expired;
    qsizetype m_next = 0;
    QList<ResourcePath> m_deleted;
    QList<Failure> m_failures;
    qsizetype m_revived = 0;
    RequestHandle m_request;
    bool m_isCancelled = false;
};

} // namespace nesoi
