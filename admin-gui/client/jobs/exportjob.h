// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/jobs/recordsreader.h"
#include "store/exportdocument.h"

#include <QObject>

namespace nesoi
{

/// Reads selected resources into an ExportDocument.
///
/// Threads: one, with Qt's event loop.
class ExportJob : public QObject
{
    Q_OBJECT

public:
    explicit ExportJob(ClusterClient &client, QObject *parent = nullptr);

    /// selection: applications, hosts and web-hooks, without duplicates.
    void start(const QList<ResourcePath> &selection);
    void cancel(); ///< Stops. No signal follows.

    /// Returns the result after finished(). Resources that no longer existed are left out.
    [[nodiscard]] const ExportDocument &document() const { return m_document; }

Q_SIGNALS:
    void progressed(qsizetype done, qsizetype total);
    void finished();
    void failed(const QString &reason); ///< Emitted if there is no document. reason: a sentence for the user.

private:
    void addRecord(const ResourcePath &path, const QByteArray &text);
    void complete();

    ClusterClient &m_client;
    RecordsReader m_reader;
    ExportDocument m_document;
};

} // namespace nesoi
