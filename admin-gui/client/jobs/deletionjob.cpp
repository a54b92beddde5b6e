// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/jobs/deletionjob.h"

#include "client/catalog/rowparser.h"

namespace nesoi
{

DeletionJob::DeletionJob(ClusterClient &client, QList<ResourcePath> paths, ExpiredHosts expired, QObject *parent)
    : QObject(parent)
    , m_client(client)
    , m_paths(std::move(paths))
    , m_expired(std::move(expired))
{
    connect(&client, &ClusterClient::clusterLeft, this, &DeletionJob::cancel);
}

void DeletionJob::start()
{
    QMetaObject::invokeMethod(this, &DeletionJob::next, Qt::QueuedConnection);
}

void DeletionJob::cancel()
{
    m_request.cancel();
    m_isCancelled = true;
    QMetaObject::invokeMethod(this, &DeletionJob::finished, Qt::QueuedConnection);
}

void DeletionJob::next()
{
    if (m_isCancelled)
        return;
    if (m_next == m_paths.size()) {
        Q_EMIT finished();
        return;
    }
    const ResourcePath &path = m_paths.at(m_next);
    if (m_expired.contains(path.text()))
        removeIfExpired(path);
    else
        remove(path, {});
}

/// Reads the host first. Without a heartbeat, it has the same time as before and is still expired. The ETag in the next
/// request makes sure that no heartbeat arrives in between.
void DeletionJob::removeIfExpired(const ResourcePath &path)
{
    m_request = m_client.send(ApiRequest::get(path), this, [this, path](const ApiResponse &response) {
        const QByteArray service = path.collection().name().toByteArray();
        const auto host = response.ok() ? parseHostRow(service, response.body) : std::nullopt;
        if (!response.ok()) {
            processResponse(path, response);
        } else if (host && host->updatedAt == m_expired.value(path.text())) {
            remove(path, response.etag);
        } else {
            ++m_revived;
            finishOne();
        }
    });
}

void DeletionJob::remove(const ResourcePath &path, const QByteArray &etag)
{
    m_request = m_client.send(ApiRequest::remove(path, etag), this,
                              [this, path](const ApiResponse &response) { processResponse(path, response); });
}

void DeletionJob::processResponse(const ResourcePath &path, const ApiResponse &response)
{
    if (response.ok() || response.status == 404)
        m_deleted.append(path);
    else if (response.status == 412)
        ++m_revived;
    else
        m_failures.append({path, response.reason()});
    finishOne();
}

void DeletionJob::finishOne()
{
    ++m_next;
    Q_EMIT progressed(m_next, total());
    next();
}

} // namespace nesoi
