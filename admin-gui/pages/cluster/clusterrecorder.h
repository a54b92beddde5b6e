// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "charts/plots/clusterhistory.h"
#include "client/transport/metricsreader.h"

#include <QObject>
#include <QTimer>

#include <chrono>
#include <optional>

namespace nesoi
{

/// Records the state of the cluster over time, for the charts. It records from the start of the console, no matter
/// which page is shown.
class ClusterRecorder : public QObject
{
    Q_OBJECT

public:
    explicit ClusterRecorder(ClusterClient &client, QObject *parent = nullptr); ///< client: must outlive this object.

    [[nodiscard]] const ClusterHistory &history() const { return m_history; }
    /// Returns the present load of a member (MetricsReader::loadOf()).
    [[nodiscard]] NodeLoad loadOf(const QByteArray &member) const { return m_metrics.loadOf(member); }
    /// Records the load of this member even in a very large cluster.
    void prefer(const QByteArray &member) { m_metrics.prefer(member); }
    /// Returns how long ago a node answered last, if no node answers now. Returns nothing if the status is up to date
    /// or unknown.
    [[nodiscard]] std::optional<std::chrono::seconds> age() const;

Q_SIGNALS:
    /// Emitted when the history has changed, and every second while no node answers, because age() has changed.
    void updated();

private:
    void record();
    void recordLoads();
    void stateChanged();

    ClusterClient &m_client;
    ClusterHistory m_history;
    MetricsReader m_metrics;
    QTimer m_ageTimer;
};

} // namespace nesoi
