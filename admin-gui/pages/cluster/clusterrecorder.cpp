// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/cluster/clusterrecorder.h"

#include <QDateTime>

#include <algorithm>

namespace nesoi
{

using namespace std::chrono_literals;

ClusterRecorder::ClusterRecorder(ClusterClient &client, QObject *parent)
    : QObject(parent)
    , m_client(client)
    , m_metrics(client)
{
    connect(&client, &ClusterClient::statusRead, this, &ClusterRecorder::record);
    connect(&client, &ClusterClient::stateChanged, this, &ClusterRecorder::stateChanged);
    connect(&m_metrics, &MetricsReader::measured, this, &ClusterRecorder::recordLoads);
    m_ageTimer.setInterval(1s);
    connect(&m_ageTimer, &QTimer::timeout, this, &ClusterRecorder::updated);
}

void ClusterRecorder::record()
{
    m_history.addWrites(m_metrics.writesPerSecond(), QDateTime::currentMSecsSinceEpoch());
    Q_EMIT updated();
}

void ClusterRecorder::recordLoads()
{
    for (const MemberStatus &member : m_client.status().members)
        m_history.addLoad(member.id, m_metrics.loadOf(member.id), QDateTime::currentMSecsSinceEpoch());
    Q_EMIT updated();
}

std::optional<std::chrono::seconds> ClusterRecorder::age() const
{
    const QDateTime contact = m_client.lastContact();
    if (!m_ageTimer.isActive() || !contact.isValid())
        return std::nullopt;
    return std::chrono::seconds(std::max<qint64>(0, contact.secsTo(QDateTime::currentDateTimeUtc())));
}

void ClusterRecorder::stateChanged()
{
    if (m_client.state().phase != ConnectionState::Phase::Offline)
        m_ageTimer.stop();
    else if (!m_ageTimer.isActive())
        m_ageTimer.start();
    if (m_client.isOnline())
        return;
    if (m_client.status().members.isEmpty()) // The client has left the cluster.
        m_history.clear();
    else
        m_history.addWrites(std::nullopt, QDateTime::currentMSecsSinceEpoch());
    Q_EMIT updated();
}

} // namespace nesoi
