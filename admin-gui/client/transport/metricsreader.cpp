// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/transport/metricsreader.h"

using namespace std::chrono_literals;

namespace nesoi
{

namespace
{

constexpr auto requestTimeout = 1'500ms;
constexpr qsizetype maxBytes = 4 << 20;

} // namespace

MetricsReader::MetricsReader(ClusterClient &client, QObject *parent)
    : QObject(parent)
    , m_client(client)
{
    connect(&m_timer, &QTimer::timeout, this, &MetricsReader::requestMetrics);
    connect(&client, &ClusterClient::stateChanged, this, [this](const ConnectionState &state) {
        if (state.phase == ConnectionState::Phase::Online) {
            m_timer.start(interval);
            QTimer::singleShot(0, this, &MetricsReader::requestMetrics); // Queued: the members are not known yet.
            return;
        }
        m_timer.stop();
        m_members.clear();
        m_inFlight = 0;
    });
}

NodeLoad MetricsReader::loadOf(const QByteArray &memberId) const
{
    const auto member = m_members.find(memberId);
    return member == m_members.end() ? NodeLoad() : member->second.load;
}

void MetricsReader::requestMetrics()
{
    if (!m_client.isOnline() || m_inFlight > 0)
        return;
    ApiRequest request;
    request.path = "/metrics";
    for (const MemberStatus &member : m_client.status().members) {
        const auto node = m_client.addressOf(member);
        const bool isMeasured = m_inFlight < maxMembers || member.id == m_preferred;
        if (!member.isAlive() || !node || !isMeasured) {
            m_members.erase(member.id);
            continue;
        }
        ++m_inFlight;
        m_members[member.id].request
            = m_client.sendTo(*node, request, this,
                              [this, id = member.id](const ApiResponse &response) { processResponse(id, response); },
                              {.timeout = requestTimeout, .maxResponseBytes = maxBytes});
    }
}

void MetricsReader::processResponse(const QByteArray &memberId, const ApiResponse &response)
{
    const auto metrics = response.ok() ? parseNodeMetrics(response.body) : std::nullopt;
    m_members[memberId].load = {metrics, metrics ? QString() : response.reason()};
    if (--m_inFlight == 0)
        Q_EMIT measured();
}

} // namespace nesoi
