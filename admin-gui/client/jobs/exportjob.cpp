// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/jobs/exportjob.h"

#include "client/jobs/resourcetexts.h"
#include "client/transport/clusterclient.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace nesoi
{

ExportJob::ExportJob(ClusterClient &client, const QList<ResourcePath> &selection, QObject *parent)
    : QObject(parent)
    , m_queue(client)
    , m_document{client.status().cluster.toUtf8(),
                 QDateTime::currentDateTimeUtc().toString(u"yyyy-MM-dd HH:mm:ss.zzz'000'"_s).toLatin1()}
{
    connect(&m_queue, &RequestQueue::finished, this, &ExportJob::finished);
    connect(&client, &ClusterClient::clusterLeft, this, [this] { // The rest would come from another cluster.
        m_failure = tr("The connection has changed.");
        m_queue.dropPending();
    });
    for (const ResourcePath &path : selection) {
        read(path);
        if (path.kind() == ResourceKind::Application)
            read(path.part(ResourceKind::Schema));
    }
}

void ExportJob::read(const ResourcePath &path)
{
    m_queue.add(ApiRequest::get(path), [this, path](const ApiResponse &response) {
        const bool isSelected = path.kind() != ResourceKind::Schema;
        if (auto text = response.ok() ? storedText(path.kind(), response.body) : std::nullopt) {
            m_document.resources.insert_or_assign(path.text(), *std::move(text));
        } else if (response.status == 403 || (response.status == 404 && isSelected)) {
            m_leftOut.append(path.text());
        } else if (response.status != 404) {
            m_failure = response.reason();
            m_queue.dropPending();
        }
        if (isSelected)
            Q_EMIT progressed(++m_done);
    });
}

} // namespace nesoi
