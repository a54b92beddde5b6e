// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"
#include "client/transport/nodemetrics.h"

#include <QObject>
#include <QTimer>

#include <chrono>
#include <unordered_map>

namespace nesoi
{

/// Measures the load of the nodes. While the client is online, it reads the metrics of all live members every two
/// seconds.
///
/// Threads: one, with Qt's event loop.
class MetricsReader : public QObject
{
    Q_OBJECT

public:
    static constexpr std::chrono::milliseconds interval{2'000};
    /// Maximum number of members that are measured, besides the preferred one. Others are ignored.
    static constexpr qsizetype maxMembers = 50;

    explicit MetricsReader(ClusterClient &client, QObject *parent = nullptr); ///< client: must outlive this object.

    /// Measures this member in any case.
    void prefer(const QByteArray &memberId) { m_preferred = memberId; }

    /// Returns the load of one member. It is empty if the member was not measured.
    [[nodiscard]] NodeLoad loadOf(const QByteArray &memberId) const;

Q_SIGNALS:
    void measured(); ///< Emitted about every two seconds, when all responses have arrived or timed out.

private:
    struct MeasuredMember {
        NodeLoad load{};
        RequestHandle request{};
    };
    void requestMetrics();
    void processResponse(const QByteArray &memberId, const ApiResponse &response);

    ClusterClient &m_client;
    QTimer m_timer;
    std::unordered_map<QByteArray, MeasuredMember> m_members; ///< Keys are the ids of the members.
    QByteArray m_preferred;
    qsizetype m_inFlight = 0;
};

} // namespace nesoi
