// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/catalog/rejectionwatch.h"

#include "client/catalog/catalog.h"
#include "client/catalog/statuswatch.h"
#include "client/transport/clusterclient.h"
#include "client/transport/timeparser.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr int maxRejectionPages = 10;

qint64 proposalTimeOf(const QJsonObject &row)
{
    return parseTime(row[u"updated_at"].toString().toLatin1()).value_or(0);
}

bool isOfLastWeek(const QJsonObject &row)
{
    return proposalTimeOf(row) / 1000 > QDateTime::currentDateTimeUtc().addDays(-7).toMSecsSinceEpoch();
}

} // namespace

RejectionWatch::RejectionWatch(ClusterClient &client, const Catalog &catalog)
    : m_client(client)
    , m_catalog(catalog)
{
    connect(&StatusWatch::of(client), &StatusWatch::changed, this, &RejectionWatch::readIfOutdated);
    connect(&client, &ClusterClient::statusRead, this, [this] {
        readIfOutdated();
        publish();
    });
    connect(&client, &ClusterClient::clusterLeft, this, [this] {
        m_request.cancel();
        m_rejections.clear();
        publish();
    });
}

/// Proposals have no events, but the status shows when one begins or ends.
void RejectionWatch::readIfOutdated()
{
    const AttentionReport &report = StatusWatch::of(m_client).report();
    if (report.phase != AttentionReport::Phase::Read || !m_client.ownToken())
        return m_pending.reset();
    QMap<QByteArray, qint64> pending;
    for (const AttentionEntry &entry : report.entries) {
        if (m_rejections.contains(entry.path)
                ? entry.isOneOf({StatusType::RolloutWaiting, StatusType::RolloutRunning, StatusType::RolloutRolledBack})
                : entry.type == StatusType::RolloutWaiting && m_client.isUser(entry.details[u"by"].toString()))
            pending.insert(entry.path, entry.since);
    }
    if (std::exchange(m_pending, pending) != pending) {
        m_latest.clear();
        readPage({}, maxRejectionPages);
    }
}

void RejectionWatch::readPage(const QByteArray &before, int pagesLeft)
{
    ApiRequest request{.path = "/history", .query = {{"rollouts"_ba, "only"_ba}, {"limit"_ba, "500"_ba}}};
    if (!before.isEmpty())
        request.query.append({"before", before});
    m_request = m_client.send(request, this, [this, pagesLeft](const ApiResponse &response) {
        if (response.error || response.status == 429 || response.status >= 500)
            return m_pending.reset(); // The search is repeated within a second.
        const QJsonArray rows = QJsonDocument::fromJson(response.body).array();
        QJsonObject row;
        for (const auto &value : rows) {
            row = value.toObject();
            const QByteArray application = row.value(u"path").toString().section(u'/', 0, 2).toLatin1();
            if (!m_latest.contains(application))
                m_latest.insert(application, row);
        }
        if (response.hasNext && pagesLeft > 1 && isOfLastWeek(row))
            readPage(row.value(u"etag").toString().remove(u'"').toLatin1(), pagesLeft - 1);
        else
            takeRejections();
    });
}

void RejectionWatch::takeRejections()
{
    m_rejections = std::exchange(m_latest, {});
    m_rejections.removeIf([this](const Rows::iterator &row) {
        const QString rejectedBy = row->value(u"rollout")[u"rejected_by"].toString();
        return rejectedBy.isEmpty() || m_client.isUser(rejectedBy) || !m_client.isUser(row->value(u"by").toString());
    });
    publish();
}

void RejectionWatch::publish()
{
    QList<AttentionEntry> entries;
    const SortedTable<ApplicationRow> &applications = m_catalog.applications();
    for (auto row = m_rejections.cbegin(); row != m_rejections.cend(); ++row) {
        const qsizetype index = applications.find(row.key().split('/').constLast());
        const QJsonValue proposal = row->value(u"rollout");
        if (index >= 0 && applications.at(index).updatedAt <= proposalTimeOf(*row) && isOfLastWeek(*row))
            entries.append({.severity = AttentionEntry::Severity::Info,
                            .path = row.key(),
                            .details = {{u"by"_s, proposal[u"rejected_by"]}, {u"reason"_s, proposal[u"detail"]}},
                            .isRejection = true});
    }
    StatusWatch::of(m_client).setOwnEntries(entries);
}

} // namespace nesoi
