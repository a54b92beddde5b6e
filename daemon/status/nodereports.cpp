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
constexpr qsizetype maxFilledReportBytes = NodeReports::maxRequestBytes - 1024; ///< This leaves room for the envelope.
constexpr qsizetype maxUnreachedPerNode = 20;
constexpr size_t maxBrokenLinks = 200;
constexpr qsizetype maxSilentNodes = 10;

/// Keeps the leader of a large cluster at about 100 reports a second.
MonotonicMs pauseBetweenReports(const ClusterView &view)
{
    return 10 * std::ssize(view.members);
}

bool isRecentReport(MonotonicMs time, const ClusterView &view)
{
    return monotonicMilliseconds() - time < 5 * std::max(NodeReports::minInterval, pauseBetweenReports(view));
}

/// Compat(0.2.0): Such a node sends no reports. As a leader, it would log each as a refused request.
bool exchangesReports(const Member &member)
{
    return member.level >= traitsOf(ResourceKind::Policy).level;
}

QJsonValue printReportedId(NodeId id)
{
    return QString::fromLatin1(id.toHex());
}

NodeId parseReportedId(const QJsonValue &value)
{
    return {value.toString().toULongLong(nullptr, 16)};
}

QJsonArray printReportedEntries(const std::vector<StatusEntry> &entries)
{
    QJsonArray array;
    for (const StatusEntry &entry : entries)
        array.append(entry.toJson());
    return array;
}

void addReportedEntries(const QJsonValue &array, std::vector<StatusEntry> &entries)
{
    for (const auto &value : array.toArray()) {
        if (auto entry = StatusEntry::parse(value.toObject()))
            entries.push_back(*std::move(entry));
    }
}

QByteArray printReportText(const QJsonObject &object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

} // namespace

void NodeReports::exchange(const ClusterView &view, const Own &own, PeerClient &client)
{
    if (view.leader == view.self)
        return combine(view, own);

    if (!isRecentReport(m_combinedAt, view))
        setCombined("{}");
    const Member *leader = findMemberIn(view, view.leader);
    if (leader == nullptr || !exchangesReports(*leader))
        return;
    if (m_isInFlight || monotonicMilliseconds() < m_sentAt + pauseBetweenReports(view))
        return;
    m_isInFlight = true;
    m_sentAt = monotonicMilliseconds();
    client.send(
        {leader->address, "/cluster/status", printReport(view, own), reportTimeoutMs, 0, maxCombinedReportBytes},
        [this](Result<QByteArray, QString> &&response) {
            m_isInFlight = false;
            if (!response)
                return;
            m_combinedAt = monotonicMilliseconds();
            if (QByteArrayView(*response) != unchangedReports)
                setCombined(*response);
        });
}

QByteArray NodeReports::printReport(const ClusterView &view, const Own &own) const
{
    QJsonObject report{{u"id"_s, printReportedId(view.self)},
                       {u"entries"_s, printReportedEntries(own.entries)},
                       {u"known"_s, m_combinedHash}};
    QJsonArray unreached;
    for (auto id = own.unreached.begin(); id != own.unreached.end() && unreached.size() < maxUnreachedPerNode; ++id)
        unreached.append(printReportedId(*id));
    if (!unreached.isEmpty())
        report[u"unreached"] = unreached;
    if (!m_takesLostChanges)
        return printReportText(report);

    std::set<QByteArray> shared;
    for (const StatusEntry &entry : m_lostChanges)
        shared.insert(entry.path);
    QJsonArray offered;
    qsizetype bytes = printReportText(report).size();
    for (const StatusEntry &entry : own.lostChanges) {
        if (shared.contains(entry.path))
            continue;
        const QJsonObject object = entry.toJson();
        bytes += printReportText(object).size() + 1;
        if (bytes > maxFilledReportBytes)
            break;
        offered.append(object);
    }
    if (!offered.isEmpty())
        report[u"overwritten"] = offered;
    return printReportText(report);
}

std::optional<QByteArray> NodeReports::respond(const ClusterView &view, const QByteArray &request)
{
    if (request.size() > maxRequestBytes)
        return std::nullopt;
    const QJsonObject report = QJsonDocument::fromJson(request).object();
    const NodeId id = parseReportedId(report[u"id"]);
    if (view.leader != view.self || std::ranges::count(view.members, id, &Member::id) == 0)
        return std::nullopt;
    const std::lock_guard lock(m_mutex);
    m_reports[id] = {report, monotonicMilliseconds()};
    return report[u"known"].toString() == m_combinedHash ? unchangedReports.toByteArray() : m_combined;
}

void NodeReports::combine(const ClusterView &view, const Own &own)
{
    std::unique_lock lock(m_mutex);
    std::erase_if(m_reports, [&](const auto &report) { return !isRecentReport(report.second.receivedAt, view); });
    const std::map<NodeId, Report> reports = m_reports;
    lock.unlock();

    qint64 nodes = 1;
    QJsonArray entries = printReportedEntries(own.entries);
    QJsonArray silent;
    NodePairs broken;
    const auto addLink = [&broken](NodeId one, NodeId other) {
        if (one != other && broken.size() < maxBrokenLinks)
            broken.emplace(std::minmax(one, other));
    };
    for (const NodeId peer : own.unreached)
        addLink(view.self, peer);
    m_offeredLostChanges.clear();
    for (const Member &member : view.members) {
        if (member.id == view.self || !member.isLive())
            continue;
        const auto report = reports.find(member.id);
        if (report == reports.end()) {
            if (silent.size() < maxSilentNodes)
                silent.append(printReportedId(member.id));
            continue;
        }
        ++nodes;
        const QJsonObject &content = report->second.content;
        for (const auto &entry : content[u"entries"].toArray())
            entries.append(entry);
        for (const auto &peer : content[u"unreached"].toArray())
            addLink(member.id, parseReportedId(peer));
        addReportedEntries(content[u"overwritten"], m_offeredLostChanges);
    }
    QJsonArray links;
    for (const auto &[one, other] : broken)
        links.append(QJsonArray{printReportedId(one), printReportedId(other)});
    m_combinedAt = monotonicMilliseconds();
    QJsonObject combined{{u"entries"_s, entries},
                         {u"nodes"_s, nodes},
                         {u"silent"_s, silent},
                         {u"links"_s, links},
                         {u"overwritten"_s, printReportedEntries(own.lostChanges)}};
    if (own.isCutShort)
        combined[u"cut_short"] = true;
    setCombined(printReportText(combined));
}

void NodeReports::setCombined(const QByteArray &text)
{
    if (text == m_combined)
        return;
    const QJsonObject combined = QJsonDocument::fromJson(text).object();
    m_reportingNodes = combined[u"nodes"].toInteger();
    m_isCutShort = combined[u"cut_short"].toBool();
    addReportedEntries(combined[u"entries"], m_changed.emplace());
    m_lostChanges.clear();
    addReportedEntries(combined[u"overwritten"], m_lostChanges);
    m_takesLostChanges = combined.contains(u"overwritten") && m_lostChanges.size() < maxLostChanges;
    m_silent.clear();
    for (const auto &id : combined[u"silent"].toArray())
        m_silent.push_back(parseReportedId(id));
    m_brokenLinks.clear();
    for (const auto &link : combined[u"links"].toArray())
        m_brokenLinks.emplace(parseReportedId(link.toArray().at(0)), parseReportedId(link.toArray().at(1)));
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

QStringList NodeReports::silentAddresses(const ClusterView &view) const
{
    QStringList addresses;
    for (const NodeId id : m_reportingNodes == 0 ? std::vector{view.leader} : m_silent) {
        const Member *member = findMemberIn(view, id);
        if (member != nullptr && member->isLive() && id != view.self && addresses.size() < maxSilentNodes)
            addresses << QString::fromLatin1(member->address.toText());
    }
    return addresses;
}

std::set<NodeId> NodeReports::failingPeers(const ClusterView &view) const
{
    std::set<NodeId> peers;
    const std::lock_guard lock(m_mutex);
    for (const Member &member : view.members) {
        const bool isFailing = view.leader == view.self
            ? member.vote == view.self && !m_reports.contains(member.id)
            : member.id == view.leader && !isRecentReport(m_combinedAt, view);
        if (isFailing && exchangesReports(member))
            peers.insert(member.id);
    }
    return peers;
}

std::optional<std::vector<StatusEntry>> NodeReports::takeChanged()
{
    return std::exchange(m_changed, std::nullopt);
}

} // namespace nesoi
