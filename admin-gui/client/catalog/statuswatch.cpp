// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/catalog/statuswatch.h"

#include "client/jobs/background.h"
#include "client/transport/clusterclient.h"

#include <chrono>
#include <utility>

namespace nesoi
{

StatusWatch::StatusWatch(const ClusterClient &client)
    : m_client(client)
    , m_http(client.credentials())
{
    m_nextRead.setSingleShot(true);
    connect(&m_nextRead, &QTimer::timeout, this, &StatusWatch::read);
    connect(&client, &ClusterClient::clusterLeft, this, [this] { follow(m_path); });
    connect(&client, &ClusterClient::rightsChanged, this, &StatusWatch::restart);
    connect(&client, &ClusterClient::stateChanged, this, [this] {
        restart();
        m_report.phase = AttentionReport::Phase::Unread;
        Q_EMIT changed();
    });
}

StatusWatch &StatusWatch::of(ClusterClient &client)
{
    auto *watch = client.findChild<StatusWatch *>(QString(), Qt::FindDirectChildrenOnly);
    if (!watch) {
        watch = new StatusWatch(client);
        watch->setParent(&client);
        watch->follow(QByteArray());
    }
    return *watch;
}

void StatusWatch::follow(const std::optional<QByteArray> &path)
{
    m_path = path;
    m_report = {};
    restart();
    Q_EMIT changed();
}

void StatusWatch::setOwnEntries(const QList<AttentionEntry> &entries)
{
    if (std::exchange(m_ownEntries, entries) != entries)
        restart();
}

void StatusWatch::restart()
{
    ++m_round;
    m_request.cancel();
    m_etag.clear();
    m_nextRead.start(CollectionWatch::pause);
}

void StatusWatch::read()
{
    if (!m_path || !m_client.isOnline())
        return;
    ApiRequest request{.path = "/status", .ifNoneMatch = m_etag};
    request.query.append({"limit", QByteArray::number(AttentionReport::maxEntries)});
    if (!m_path->isEmpty())
        request.query.append({"path", *m_path});
    m_request = m_http.send(m_client.state().node, request, this,
                            [this](const ApiResponse &response) { processResponse(response); },
                            {.wait = m_etag.isEmpty() ? std::chrono::seconds() : CollectionWatch::wait});
}

void StatusWatch::processResponse(const ApiResponse &response)
{
    using Phase = AttentionReport::Phase;
    const bool canWait = !response.etag.isEmpty() && (response.didWait || response.etag != m_etag);
    const std::chrono::milliseconds pause = canWait ? CollectionWatch::pause : CollectionWatch::pollInterval;
    if (response.status == 304) {
        m_nextRead.start(pause);
        return;
    }
    if (!response.ok()) {
        // Compat(0.2.0): such nodes do not have the route.
        fail(response.status == 404 ? Phase::Unsupported : Phase::Failed, response.reason());
        return;
    }
    m_etag = response.etag;
    const auto publish = [this, pause, round = m_round](std::optional<AttentionReport> report) {
        if (round != m_round)
            return;
        if (!report) {
            fail(Phase::Failed, tr("The response of the node is invalid."));
            return;
        }
        m_report = *std::move(report);
        for (const AttentionEntry &entry : std::as_const(m_ownEntries)) {
            if (!m_report.worstOf(entry.path))
                m_report.worstByPath.insert(entry.path, m_report.entries.size());
            m_report.entries << entry;
        }
        if (m_client.ownToken() && m_client.readable("/") == Readable::All)
            m_report.lacksTokens
                = m_report.gaps.removeIf([](const auto &gap) { return gap.reason == "permissions"; }) > 0;
        // A long list is read less often, because it has megabytes and changes all the time.
        m_nextRead.start(pause + std::chrono::milliseconds(m_report.entries.size() / 4));
        Q_EMIT changed();
    };
    runInBackground(
        *this, [body = response.body] { return parseAttentionReport(body); }, publish);
}

void StatusWatch::fail(AttentionReport::Phase phase, const QString &reason)
{
    const bool isUnsupported = phase == AttentionReport::Phase::Unsupported;
    if (isUnsupported)
        m_report = {};
    m_report.phase = phase;
    m_report.failure = reason;
    m_etag.clear();
    m_nextRead.start(isUnsupported ? CollectionWatch::wait : CollectionWatch::pollInterval);
    Q_EMIT changed();
}

} // namespace nesoi
