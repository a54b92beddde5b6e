// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/catalog/collectionreader.h"

#include <algorithm>
#include <utility>

using namespace std::chrono_literals;

namespace nesoi
{

namespace
{

constexpr auto retryDelay = 1s;

} // namespace

CollectionReader::CollectionReader(ClusterClient &client, QByteArray path, qsizetype maxMembers, QObject *parent)
    : QObject(parent)
    , m_client(client)
    , m_path(std::move(path))
    , m_maxMembers(maxMembers)
{
    m_retryTimer.setSingleShot(true);
    connect(&m_retryTimer, &QTimer::timeout, this, &CollectionReader::requestPage);
}

void CollectionReader::start()
{
    m_after.clear();
    m_limit = std::min(m_limit, firstLimit); // A small first page arrives soon.
    m_isActive = true;
    requestPage();
}

void CollectionReader::stop()
{
    m_isActive = false;
    m_retryTimer.stop();
    m_request.cancel();
}

void CollectionReader::requestPage()
{
    m_retryTimer.stop();
    ApiRequest request;
    request.path = m_path;
    request.query = {{"limit", QByteArray::number(m_limit)}};
    if (!m_after.isEmpty())
        request.query.append({"after", m_after});
    m_request = m_client.send(request, this, [this](const ApiResponse &response) { processResponse(response); });
}

void CollectionReader::processResponse(const ApiResponse &response)
{
    CollectionPage page{.body = response.body, .after = m_after, .isLast = !response.hasNext};
    auto members = response.ok() ? parseCollection(page.body) : std::nullopt;
    if (response.status == 403)
        members.emplace(); // The user's token may not read anything here.
    if (!members || (members->isEmpty() && !page.isLast)) {
        handleError(response);
        return;
    }
    page.members = *std::move(members);
    if (page.isLast) {
        m_isActive = false;
    } else {
        m_after = page.members.last().name.toByteArray();
        m_limit = std::clamp<qsizetype>(pageBytes * page.members.size() / page.body.size(), 1, m_maxMembers);
        requestPage();
    }
    Q_EMIT pageRead(page);
    if (page.isLast && !m_isActive) // A receiver of pageRead() may have called start().
        Q_EMIT finished();
}

void CollectionReader::handleError(const ApiResponse &response)
{
    if (response.error && response.error->kind == NetworkError::Kind::TooLarge && m_limit > 1) {
        m_limit = std::max<qsizetype>(1, m_limit / 8);
        requestPage();
    } else if (response.status == 404) {
        stop();
        Q_EMIT notFound();
    } else if (m_client.isOnline()) {
        m_retryTimer.start(retryDelay);
    } else {
        stop();
    }
}

} // namespace nesoi
