// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/search/searchjob.h"

#include "client/jobs/resourcetexts.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr int partSize = 250; ///< Maximum number of resources per response.

} // namespace

SearchJob::SearchJob(ClusterClient &client, QObject *parent)
    : QObject(parent)
    , m_client(client)
{
}

void SearchJob::start(const TextQuery &query)
{
    m_query = query;
    m_position.clear();
    resume();
}

void SearchJob::resume()
{
    m_hits = 0;
    m_isActive = true;
    m_isComplete = false;
    m_failure.clear();
    m_requests = std::make_unique<RequestQueue>(m_client);
    connect(m_requests.get(), &RequestQueue::finished, this, &SearchJob::finishPart);
    requestPart();
}

void SearchJob::cancel()
{
    m_isActive = false;
    m_requests.reset();
}

void SearchJob::requestPart()
{
    ApiRequest request{.path = "/search",
                       .query = {{"q", m_query.text.toUtf8()}, {"limit", QByteArray::number(partSize)}}};
    if (m_query.matchCase)
        request.query.append({"case", QByteArray("true")});
    if (!m_query.path.isEmpty())
        request.query.append({"path", m_query.path});
    if (!m_position.isEmpty())
        request.query.append({"after", m_position});
    m_part.clear();
    m_requests->add(request, [this](const ApiResponse &response) { readResources(response); });
}

void SearchJob::readResources(const ApiResponse &response)
{
    if (!response.ok()) {
        m_failure = response.reason();
        return;
    }
    const QJsonObject body = QJsonDocument::fromJson(response.body).object();
    m_next = body["next"_L1].toString().toLatin1();
    const QJsonArray resources = body["resources"_L1].toArray();
    for (const auto &resource : resources) {
        const auto path = ResourcePath::fromKnownRecordText(resource.toObject().value("path"_L1).toString().toLatin1());
        if (!path)
            continue;
        m_part.append({*path, {}});
        read(*path, &TextMatch::document);
        if (path->kind() == ResourceKind::Application)
            read(path->part(ResourceKind::Schema), &TextMatch::schema);
    }
}

/// Reads a text of the last resource in m_part. It stays empty if it does not exist, or if the token may not read it.
void SearchJob::read(const ResourcePath &path, QByteArray TextMatch::*text)
{
    m_requests->add(ApiRequest::get(path), [this, text, index = m_part.size() - 1](const ApiResponse &response) {
        if (response.ok()) {
            m_part[index].*text = response.body;
        } else if (response.status != 404 && response.status != 403) {
            m_failure = response.reason();
            m_requests->dropPending();
        }
    });
}

void SearchJob::finishPart()
{
    QList<TextMatch> matches;
    if (m_failure.isEmpty()) { // Otherwise a schema may be missing, and secrets would be shown.
        for (const TextMatch &read : std::as_const(m_part)) {
            TextMatch match = findHits(read.path, storedText(read.path.kind(), read.document).value_or(""), m_query);
            match.schema = read.schema;
            m_hits += match.hits.size();
            if (!match.hits.isEmpty())
                matches << match;
        }
        m_position = m_next;
        m_isComplete = m_next.isEmpty();
    }
    m_isActive = m_failure.isEmpty() && !m_isComplete && m_hits < maxHits;
    if (m_isActive)
        requestPart();
    Q_EMIT progressed(matches);
}

} // namespace nesoi
