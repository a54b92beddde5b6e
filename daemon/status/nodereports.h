// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/clusterview.h"
#include "gossip/peerclient.h"
#include "status/brokenlinks.h"
#include "status/statusentry.h"

#include <QJsonArray>
#include <QStringList>

#include <map>
#include <mutex>
#include <set>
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
    static constexpr size_t maxLostChanges = 1000; ///< That the leader passes on

    /// What this node contributes.
    struct Own {
        std::vector<StatusEntry> entries;
        /// They may not fit into one report. So a node sends only some of those that the leader still lacks.
        std::vector<StatusEntry> lostChanges;
        std::vector<NodeId> unreached; ///< LinkWatch::unreached()
        bool isCutShort = false; ///< There are too many entries. Only the leader has any that could be left out.
    };

    /// Reports to the leader if that is due. On the leader, it combines the reports.
    void exchange(const ClusterView &view, const Own &own, PeerClient &client);

    /// Takes the report of another node. Returns nothing if it is not valid.
    [[nodiscard]] std::optional<QByteArray> respond(const ClusterView &view, const QByteArray &request);

    /// Returns whether there is a recent report of each live node.
    [[nodiscard]] bool isComplete(const ClusterView &view) const;

    [[nodiscard]] bool isCutShort() const { return m_isCutShort; } ///< Own::isCutShort of the leader

    /// Returns the addresses of some live nodes whose reports are missing.
    [[nodiscard]] QStringList silentAddresses(const ClusterView &view) const;
    /// Returns the members with which this node should exchange reports, but has not done so recently.
    [[nodiscard]] std::set<NodeId> failingPeers(const ClusterView &view) const;

    [[nodiscard]] const NodePairs &brokenLinks() const { return m_brokenLinks; } ///< Of all nodes
    [[nodiscard]] const std::vector<StatusEntry> &lostChanges() const { return m_lostChanges; } ///< The leader's
    /// On the leader, returns those in the latest reports.
    [[nodiscard]] const std::vector<StatusEntry> &offeredLostChanges() const { return m_offeredLostChanges; }

    /// Returns the entries of all nodes if they have changed since the last call.
    [[nodiscard]] std::optional<std::vector<StatusEntry>> takeChanged();

private:
    struct Report {
        QJsonObject content;
        MonotonicMs receivedAt = 0;
    };

    [[nodiscard]] QByteArray printReport(const ClusterView &view, const Own &own) const;
    void combine(const ClusterView &view, const Own &own);
    void setCombined(const QByteArray &text);

    MonotonicMs m_sentAt = 0;
    MonotonicMs m_combinedAt = 0;
    bool m_isInFlight = false;
    qint64 m_reportingNodes = 0;
    bool m_isCutShort = false;
    std::optional<std::vector<StatusEntry>> m_changed;
    std::vector<NodeId> m_silent;
    NodePairs m_brokenLinks;
    std::vector<StatusEntry> m_lostChanges;
    std::vector<StatusEntry> m_offeredLostChanges;
    bool m_takesLostChanges = false; ///< The leader has room for more. Compat(0.5.0): Such a leader takes none.

    mutable std::mutex
        m_mutex; ///< Guards what follows. The thread that changes the last two reads them without the lock.
    std::map<NodeId, Report> m_reports;
    QByteArray m_combined = "{}"; ///< The leader's response.
    QString m_combinedHash;
};

} // namespace nesoi
