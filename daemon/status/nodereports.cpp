// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/nodereports.h"

#include "clocks.h"

#include <QCryptographicHash>
#include <QJsonDocument>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr int reportTimeoutMs = 3000;
constexpr qint64 maxCombinedReportBytes = qint64(16) * 1024 * 1024;
constexpr QByteArrayView unchangedReports("null");

/// Keeps the leader of a large cluster at about 100 reports a second.
MonotonicMs pauseBetweenReports(const ClusterView &view)
{
    return 10 * std::ssize(view.members);
}

bool isRecentReport(MonotonicMs time, const ClusterView &view)
{
    return monotonicMilliseconds() - time < 5 * std::max(NodeReports::minInterval, pauseBetweenReports(view));
}

} // namespace

void NodeReports::exchange(const ClusterView &view, const std::vector<StatusEntry> &own, PeerClient &client)
{
    QJsonArray entries;
    for (const StatusEntry &entry : own)
        entries.append(entry.toJson());
    if (view.leader == view.self)
        return combine(view, entries);

    if (!isRecentReport(m_combinedAt, view))
        setCombined("{}");
    const auto leader = std::ranges::find(view.members, view.leader, &Member::id);
    // Compat(0.2.0): Such a leader takes no reports, and would log each as a refused request.
    if (leader == view.members.end() || leader->level < traitsOf(ResourceKind::Policy).level)
        return;
    if (m_isInFlight || monotonicMilliseconds() < m_sentAt + pauseBetweenReports(view))
        return;
    m_isInFlight = true;
    m_sentAt = monotonicMilliseconds();
    const QJsonObject report{
        {u"id"_s, QString::fromLatin1(view.self.toHex())}, {u"entries"_s, entries}, {u"known"_s, m_combinedHash}};
    client.send({leader->address, "/cluster/status", QJsonDocument(report).toJson(QJsonDocument::Compact),
                 reportTimeoutMs, 0, maxCombinedReportBytes},
                [this](Result<QByteArray, QString> &&response) {
                    m_isInFlight = false;
                    if (!response)
                        return;
                    m_combinedAt = monotonicMilliseconds();
                    if (QByteArrayView(*response) != unchangedReports)
                        setCombined(*response);
                });
}

std::optional<QByteArray> NodeReports::respond(const ClusterView &view, const QByteArray &request)
{
    if (request.size() > maxRequestBytes)
        return std::nullopt;
    const QJsonObject report = QJsonDocument::fromJson(request).object();
    const NodeId id{report[u"id"].toString().toULongLong(nullptr, 16)};
    if (view.leader != view.self || std::ranges::count(view.members, id, &Member::id) == 0)
        return std::nullopt;
    const std::lock_guard lock(m_mutex);
    m_reports[id] = {report[u"entries"].toArray(), monotonicMilliseconds()};
    return report[u"known"].toString() == m_combinedHash ? unchangedReports.toByteArray() : m_combined;
}

/// entries: the leader's own ones.
void NodeReports::combine(const ClusterView &view, QJsonArray entries)
{
    qint64 nodes = 1;
    std::unique_lock lock(m_mutex);
    std::erase_if(m_reports, [&](const auto &report) { return !isRecentReport(report.second.receivedAt, view); });
    for (const Member &member : view.members) {
        const auto report = m_reports.find(member.id);
        if (report == m_reports.end() || !member.isLive())
            continue;
        ++nodes;
        for (const auto &entry : std::as_const(report->second.entries))
            entries.append(entry);
    }
    lock.unlock();
    m_combinedAt = monotonicMilliseconds();
    setCombined(
        QJsonDocument(QJsonObject{{u"entries"_s, entries}, {u"nodes"_s, nodes}}).toJson(QJsonDocument::Compact));
}

void NodeReports::setCombined(const QByteArray &text)
{
    if (text == m_combined)
        return;
    const QJsonObject combined = QJsonDocument::fromJson(text).object();
    m_reportingNodes = combined[u"nodes"].toInteger();
    std::vector<StatusEntry> &entries = m_changed.emplace();
    for (const auto &value : combined[u"entries"].toArray()) {
        if (auto entry = StatusEntry::parse(value.toObject()))
            entries.push_back(*std::move(entry));
    }
    const QByteArray hash = QCryptographicHash::hash(text, QCryptographicHash::Sha256).first(8).toHex();
    const std::lock_guard lock(m_mutex);
    m_combined = text;
    m_combinedHash = QString::fromLatin1(hash);
}

bool NodeReports::isComplete(const ClusterView &view) const
{
    const auto live = std::ranges::count_if(view.members, &Member::isLive);
    return live == 1 || m_reportingNodes >= live;
}

std::optional<std::vector<StatusEntry>> NodeReports::takeChanged()
{
    return std::exchange(m_changed, std::nullopt);
}

} // namespace nesoi
