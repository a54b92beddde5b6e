// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/attentionreport.h"
#include "client/transport/httpclient.h"

#include <QObject>

#include <optional>

namespace nesoi
{

class Catalog;
class ClusterClient;

/// Finds the user's rejected proposals of the last week in the history, and adds them to the shared status as entries
/// with `isRejection`. An entry ends with the next change, proposal or rollout of its application.
class RejectionWatch : public QObject
{
    Q_OBJECT

public:
    RejectionWatch(ClusterClient &client, const Catalog &catalog); ///< Both must outlive this object.

private:
    using Rows = QMap<QByteArray, QJsonObject>; ///< The latest rollout or proposal, by the path of its application.

    void readIfOutdated();
    void readPage(const QByteArray &before, int pagesLeft);
    void takeRejections();
    void publish();

    ClusterClient &m_client;
    const Catalog &m_catalog;
    std::optional<QMap<QByteArray, qint64>> m_pending; ///< The changes in progress that mattered at the last search.
    Rows m_latest; ///< What the search in flight has found.
    Rows m_rejections;
    RequestHandle m_request;
};

} // namespace nesoi
