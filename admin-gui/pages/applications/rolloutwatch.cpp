// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/rolloutwatch.h"

#include "client/jobs/resourcetexts.h"
#include "store/entitytag.h"

#include <utility>

namespace nesoi
{

namespace
{

template <typename Parsed>
std::optional<Parsed> parseRolloutRecord(const ResourcePath &path, const ApiResponse &response)
{
    if (!response.ok())
        return std::nullopt;
    return Parsed::parse(*RecordPointer(Record::create(path, {}, {}, Record::Kind::Value, response.body)));
}

} // namespace

RolloutWatch::RolloutWatch(ClusterClient &client, QObject *parent)
    : QObject(parent)
    , m_client(client)
{
    connect(&client, &ClusterClient::clusterLeft, this, [this] { follow(m_path); });
    connect(&client, &ClusterClient::reloadNeeded, this, [this] {
        if (m_reading.status != Status::Read) // Another node may know rollouts, and the token may have got the right.
            follow(m_path);
    });
}

void RolloutWatch::follow(const std::optional<ResourcePath> &application)
{
    m_path = application;
    m_reading = {};
    m_rollout.reset();
    m_proposal.reset();
    m_changeTime = 0;
    for (Poll *one : {&m_rolloutPoll, &m_proposalPoll, &m_readingsPoll, &m_policyPoll}) {
        one->request.cancel();
        one->etag.clear();
    }
    m_baseRequest.cancel();
    poll();
    Q_EMIT changed();
}

void RolloutWatch::poll()
{
    // Compat(0.1.0): a node without rollouts is not asked again.
    const bool isUseless = m_reading.status == Status::Unsupported || m_reading.status == Status::Forbidden;
    if (!m_path || isUseless || !m_client.isOnline())
        return;
    read(m_path->part(ResourceKind::Rollout).text(), m_rolloutPoll, &RolloutWatch::processRollout);
    read(m_path->part(ResourceKind::Proposal).text(), m_proposalPoll, &RolloutWatch::processProposal);
    readDetails();
}

void RolloutWatch::readDetails()
{
    if (m_reading.isRunning() || m_reading.isWaiting())
        read(m_path->text() + "/policy", m_policyPoll, &RolloutWatch::processPolicy);
    if (m_rollout && !m_rollout->metrics.empty())
        read(m_path->part(ResourceKind::Readings).text(), m_readingsPoll, &RolloutWatch::processReadings);
}

void RolloutWatch::read(const QByteArray &path, Poll &poll, void (RolloutWatch::*process)(const ApiResponse &))
{
    if (poll.request.isActive())
        return;
    const ApiRequest request{.path = path, .ifNoneMatch = poll.etag};
    poll.request = m_client.send(request, this, [this, &poll, process](const ApiResponse &response) {
        if (response.status == 304)
            return;
        poll.etag = response.etag;
        (this->*process)(response);
        Q_EMIT changed();
    });
}

void RolloutWatch::processRollout(const ApiResponse &response)
{
    m_rollout = parseRolloutRecord<Rollout>(m_path->part(ResourceKind::Rollout), response);
    m_reading.etag = response.etag;
    m_reading.failure
        = response.ok() ? tr("Showing this rollout requires a newer release of the console.") : response.reason();
    if (m_rollout || response.hasProblem("no-rollout"))
        m_reading.status = Status::Read;
    else if (response.status == 404) // Compat(0.1.0): such nodes do not know the path.
        m_reading.status = Status::Unsupported;
    else
        m_reading.status = response.status == 401 || response.status == 403 ? Status::Forbidden : Status::Failed;
    chooseLatest();
}

void RolloutWatch::processProposal(const ApiResponse &response)
{
    if (!response.ok() && (response.status != 404 || !m_proposal))
        return;
    m_proposal = parseRolloutRecord<RolloutProposal>(m_path->part(ResourceKind::Proposal), response);
    chooseLatest();
}

void RolloutWatch::processPolicy(const ApiResponse &response)
{
    if (!response.error && response.status < 500)
        m_reading.policy = response.ok() ? Policy::parse(response.body).value_or(Policy()) : Policy();
}

void RolloutWatch::chooseLatest()
{
    const bool isProposal = m_reading.status == Status::Read && m_proposal
        && (!m_rollout || (m_rollout->proposal != m_proposal->id && m_rollout->startedAt < m_proposal->createdAt));
    m_reading.rollout = isProposal ? std::nullopt : m_rollout;
    m_reading.proposal = isProposal ? m_proposal : std::nullopt;
    readDetails();
    if (!isProposal && !m_rollout)
        return;
    const qint64 time = isProposal ? m_proposal->createdAt : m_rollout->startedAt;
    if (std::exchange(m_changeTime, time) == time)
        return;
    const Document &candidate = isProposal ? m_proposal->candidate : m_rollout->candidate;
    m_reading.candidate = storedText(ResourceKind::Application, candidate.text).value_or(QByteArray());
    m_reading.base = {};
    const auto setBase = [this](const ApiResponse &response) {
        if (response.ok())
            m_reading.base = storedText(ResourceKind::Application, response.body).value_or(QByteArray());
        Q_EMIT changed();
    };
    const QByteArray base = entityTag(isProposal ? m_proposal->base : m_rollout->base);
    m_baseRequest = m_client.send(ApiRequest::earlier(*m_path, base), this, setBase);
}

QSet<QByteArray> hostsLeftOut(const Rollout &rollout)
{
    QSet<QByteArray> paths;
    for (const auto *list : {&rollout.skipped, &rollout.tolerated}) {
        for (const RolloutHost &host : *list)
            paths << toByteArray(host.path);
    }
    return paths;
}

} // namespace nesoi
