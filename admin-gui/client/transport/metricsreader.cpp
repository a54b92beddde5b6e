// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/transport/metricsreader.h"

#include <algorithm>
#include <utility>

using namespace std::chrono_literals;

namespace nesoi
{

namespace
{

/// Minimum time between two samples of a rate. If a slow response is followed by a fast one, the rate would be too
/// high.
constexpr auto minInterval = MetricsReader::interval / 2;
constexpr auto requestTimeout = 1'500ms;
constexpr qsizetype maxBytes = 4 << 20;

/// Returns the growth per second, or nothing if the node was restarted in between.
std::optional<NodeCounters> ratesOf(const NodeCounters &before, const NodeCounters &now, qint64 elapsedMs)
{
    if (elapsedMs <= 0 || now.writes < before.writes || now.requests < before.requests)
        return std::nullopt;
    const auto rate = [&](double NodeCounters::*counter) {
        return std::max(0.0, now.*counter - before.*counter) * 1'000 / static_cast<double>(elapsedMs);
    };
    return NodeCounters{rate(&NodeCounters::writes), rate(&NodeCounters::requests), rate(&NodeCounters::errors),
                        rate(&NodeCounters::replicated)};
}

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

std::optional<double> MetricsReader::writesPerSecond() const
{
    std::optional<double> sum;
    for (const auto &[id, member] : m_members) {
        if (member.load.perSecond)
            sum = sum.value_or(0) + member.load.perSecond->writes;
    }
    return sum;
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
        if (member.state != MemberStatus::State::Alive || !node || !isMeasured) {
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
    MeasuredMember &member = m_members[memberId];
    const auto metrics = response.ok() ? parseNodeMetrics(response.body) : std::nullopt;
    const qint64 elapsedMs = member.since.isValid() ? member.since.elapsed() : 0;
    if (!metrics) {
        member.load = {.failure = response.reason()};
        member.since.invalidate();
    } else if (!member.since.isValid() || elapsedMs >= minInterval.count()) {
        const bool isFirst = !member.load.metrics;
        member.load
            = {.metrics = metrics,
               .perSecond = isFirst ? std::nullopt : ratesOf(member.load.metrics->total, metrics->total, elapsedMs)};
        member.since.start();
    }
    if (--m_inFlight == 0)
        Q_EMIT measured();
}

} // namespace nesoi
