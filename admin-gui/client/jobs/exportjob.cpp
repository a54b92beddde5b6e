// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/jobs/exportjob.h"

#include "client/jobs/resourcetexts.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace nesoi
{

ExportJob::ExportJob(ClusterClient &client, QObject *parent)
    : QObject(parent)
    , m_client(client)
    , m_reader(client)
{
    connect(&m_reader, &RecordsReader::recordRead, this, &ExportJob::addRecord);
    connect(&m_reader, &RecordsReader::finished, this, &ExportJob::complete);
    connect(&m_reader, &RecordsReader::failed, this, &ExportJob::failed);
}

void ExportJob::start(const QList<ResourcePath> &selection)
{
    m_document = {};
    m_reader.start(selection);
}

void ExportJob::cancel()
{
    m_reader.cancel();
}

void ExportJob::addRecord(const ResourcePath &path, const QByteArray &text)
{
    if (auto stored = text.isNull() ? std::nullopt : storedText(path.kind(), text))
        m_document.resources.insert_or_assign(path.text(), *std::move(stored));
    Q_EMIT progressed(m_reader.done(), m_reader.total());
}

void ExportJob::complete()
{
    m_document.cluster = m_client.status().cluster.toUtf8();
    m_document.exportedAt = QDateTime::currentDateTimeUtc().toString(u"yyyy-MM-dd HH:mm:ss.zzz'000'"_s).toLatin1();
    Q_EMIT finished();
}

} // namespace nesoi
