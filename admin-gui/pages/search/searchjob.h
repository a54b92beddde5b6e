// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/jobs/requestqueue.h"
#include "pages/search/texthits.h"

#include <QObject>

#include <memory>

namespace nesoi
{

/// Finds a text in the contents of all resources. The node names the resources, but shows only a few lines of their
/// JSON. So the job reads each of them, and the schema that says what is secret in it.
///
/// Threads: one, with Qt's event loop.
class SearchJob : public QObject
{
    Q_OBJECT

public:
    static constexpr qsizetype maxHits = 10'000; ///< The search pauses after about this number.

    explicit SearchJob(ClusterClient &client, QObject *parent = nullptr);

    void start(const TextQuery &query); ///< Ends the previous search.
    void resume(); ///< Continues a search that is not complete.
    void cancel(); ///< Stops. No signal follows.
    [[nodiscard]] bool isActive() const { return m_isActive; }
    [[nodiscard]] bool isComplete() const { return m_isComplete; }
    /// Returns the last resource that was searched. Empty: the search has just begun, or is complete.
    [[nodiscard]] const QByteArray &position() const { return m_position; }
    [[nodiscard]] const QString &failure() const
    {
        return m_failure;
    } ///< Returns why the search has stopped, if it failed.

Q_SIGNALS:
    /// Emitted for each part of the search, even if it is empty, and after a failure.
    void progressed(const QList<nesoi::TextMatch> &matches);

private:
    void requestPart();
    void readResources(const ApiResponse &response);
    void read(const ResourcePath &path, QByteArray TextMatch::*text);
    void finishPart();

    ClusterClient &m_client;
    TextQuery m_query;
    QByteArray m_position;
    QByteArray m_next; ///< The position after the part that is being read.
    QList<TextMatch> m_part; ///< Still without hits.
    qsizetype m_hits = 0; ///< Since resume().
    bool m_isActive = false;
    bool m_isComplete = true;
    QString m_failure;
    std::unique_ptr<RequestQueue> m_requests;
};

} // namespace nesoi
