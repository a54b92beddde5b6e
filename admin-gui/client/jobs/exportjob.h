// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/jobs/requestqueue.h"
#include "store/exportdocument.h"

#include <QObject>

namespace nesoi
{

/// Reads selected resources into an ExportDocument, and the schemas of the applications among them.
///
/// Threads: one, with Qt's event loop.
class ExportJob : public QObject
{
    Q_OBJECT

public:
    /// Starts at once. selection: applications, hosts and web-hooks; at least one, and without duplicates.
    ExportJob(ClusterClient &client, const QList<ResourcePath> &selection, QObject *parent = nullptr);

    [[nodiscard]] const ExportDocument &document() const { return m_document; }
    /// Returns the paths of the resources that no longer exist, or that the token may not read.
    [[nodiscard]] const QByteArrayList &leftOut() const { return m_leftOut; }
    /// Returns why there is no document, as a sentence for the user. Empty: there is one.
    [[nodiscard]] const QString &failure() const { return m_failure; }

Q_SIGNALS:
    void progressed(qsizetype done); ///< Counts only the selected resources.
    void finished();

private:
    void read(const ResourcePath &path);

    RequestQueue m_queue;
    ExportDocument m_document;
    QByteArrayList m_leftOut;
    QString m_failure;
    qsizetype m_done = 0;
};

} // namespace nesoi
