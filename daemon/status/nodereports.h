// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/clusterview.h"
#include "gossip/peerclient.h"
#include "status/statusentry.h"

#include <QJsonArray>

#include <map>
#include <mutex>
#include <vector>

namespace nesoi
{

/// Spreads the entries that only one node knows. Each node sends its own to the leader, and gets those of all nodes in
/// the response. So the number of requests grows only with the number of nodes.
///
/// Threads: respond() can be called from any thread, the rest from the one of the PeerClient.
class NodeReports
{
public:
    static constexpr MonotonicMs minInterval = 1000;
    static constexpr qint64 maxRequestBytes = 16 * 1024;

    /// Reports to the leader if that is due. On the leader, it combines the reports.
    void exchange(const ClusterView &view, const std::vector<StatusEntry> &own, PeerClient &client);

    /// Takes the report of another node. Returns nothing if it is not valid.
    [[nodiscard]] std::optional<QByteArray> respond(const ClusterView &view, const QByteArray &request);

    /// Returns whether there is a recent report of each live node.
    [[nodiscard]] bool isComplete(const ClusterView &view) const;

    /// Returns the entries of all nodes if they have changed since the last call.
    [[nodiscard]] std::optional<std::vector<StatusEntry>> takeChanged();

private:
    struct Report {
        QJsonArray entries;
        MonotonicMs receivedAt = 0;
    };

    void combine(const ClusterView &view, QJsonArray entries);
    void setCombined(const QByteArray &text);

    MonotonicMs m_sentAt = 0;
    MonotonicMs m_combinedAt = 0;
    bool m_isInFlight = false;
    qint64 m_reportingNodes = 0;
    std::optional<std::vector<StatusEntry>> m_changed;

    std::mutex m_mutex; ///< Guards what follows. The thread that changes the last two reads them without the lock.
    std::map<NodeId, Report> m_reports;
    QByteArray m_combined = "{}"; ///< The leader's response.
    QString m_combinedHash;
};

} // namespace nesoi
