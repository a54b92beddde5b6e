// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/rolloutwatch.h"

#include "client/jobs/resourcetexts.h"
#include "store/entitytag.h"

namespace nesoi
{

RolloutWatch::RolloutWatch(ClusterClient &client, QObject *parent)
    : QObject(parent)
    , m_client(client)
{
    connect(&client, &ClusterClient::clusterLeft, this, [this] { follow(m_path); });
    connect(&client, &ClusterClient::reloadNeeded, this, [this] {
        if (!m_reading.rollout) // Another node may know rollouts, and the token may have got the right.
            follow(m_path);
    });
}

void RolloutWatch::follow(const std::optional<ResourcePath> &application)
{
    m_path = application ? std::optional(application->part(ResourceKind::Rollout)) : std::nullopt;
    m_reading = {};
    m_request.cancel();
    m_baseRequest.cancel();
    poll();
    Q_EMIT changed();
}

void RolloutWatch::poll()
{
    // Compat(0.1.0): a node without rollouts is not asked again.
    const bool isUseless = m_reading.status == Status::Unsupported || m_reading.status == Status::Forbidden;
    if (!m_path || isUseless || m_request.isActive() || !m_client.isOnline())
        return;
    ApiRequest request = ApiRequest::get(*m_path);
    request.ifNoneMatch = m_reading.etag;
    m_request = m_client.send(request, this, [this](const ApiResponse &response) { processResponse(response); });
}

void RolloutWatch::processResponse(const ApiResponse &response)
{
    if (response.status == 304)
        return;
    std::optional<Rollout> rollout;
    if (response.ok()) {
        const RecordPointer record(Record::create(*m_path, {}, {}, Record::Kind::Value, response.body));
        rollout = Rollout::parse(*record);
    }
    if (rollout)
        setRollout(*std::move(rollout), response.etag);
    else if (response.problem && response.problem->subtype == "no-rollout")
        m_reading = {Status::Read};
    else if (response.status == 404) // Compat(0.1.0): such nodes do not know the path.
        m_reading = {Status::Unsupported};
    else if (response.status == 401 || response.status == 403)
        m_reading = {Status::Forbidden};
    else
        m_reading
            = {Status::Failed,
               response.ok() ? tr("Showing this rollout requires a newer release of the console.") : response.reason()};
    Q_EMIT changed();
}

void RolloutWatch::setRollout(Rollout rollout, const QByteArray &etag)
{
    if (!m_reading.rollout || m_reading.rollout->startedAt != rollout.startedAt) {
        m_reading = {.status = Status::Read,
                     .candidate = storedText(ResourceKind::Application, rollout.candidate.text).value_or(QByteArray())};
        const auto setBase = [this](const ApiResponse &response) {
            if (response.ok())
                m_reading.base = storedText(ResourceKind::Application, response.body).value_or(QByteArray());
            Q_EMIT changed();
        };
        m_baseRequest = m_client.send(ApiRequest::earlier(m_path->subject(), entityTag(rollout.base)), this, setBase);
    }
    m_reading.etag = etag;
    m_reading.rollout = std::move(rollout);
}

} // namespace nesoi
