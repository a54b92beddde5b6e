// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/catalog/attentionreport.h"

#include "client/transport/timeparser.h"
#include "resource/resourcepath.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

AttentionEntry parseAttentionEntry(const QJsonObject &object)
{
    AttentionEntry entry{.type = parseStatusType(object["type"_L1].toString().toStdString()),
                         .path = object["path"_L1].toString().toLatin1(),
                         .since = parseTime(object["since"_L1].toString().toLatin1()).value_or(0),
                         .summary = object["summary"_L1].toString(),
                         .nextStep = object["next_step"_L1].toString(),
                         .details = object["details"_L1].toObject()};
    if (const QString severity = object["severity"_L1].toString(); severity == "critical"_L1)
        entry.severity = AttentionEntry::Severity::Critical;
    else if (severity == "info"_L1)
        entry.severity = AttentionEntry::Severity::Info;
    return entry;
}

} // namespace

QByteArray AttentionEntry::blamedPath() const
{
    return details[u"application"].toString(QString::fromLatin1(path)).toLatin1();
}

qint64 AttentionEntry::timeIn(QStringView detail) const
{
    return parseTime(details[detail].toString().toLatin1()).value_or(0);
}

QByteArray AttentionEntry::service() const
{
    const auto parsed = ResourcePath::parse(path);
    return parsed && parsed->kind() == ResourceKind::Service ? parsed->name().toByteArray() : QByteArray();
}

QByteArray AttentionEntry::member() const
{
    constexpr QByteArrayView prefix("/cluster/members/");
    return path.startsWith(prefix) ? path.sliced(prefix.size()) : QByteArray();
}

const AttentionEntry *AttentionReport::worstOf(const QByteArray &path) const
{
    const qsizetype index = worstByPath.value(path, -1);
    return index < 0 ? nullptr : &entries.at(index);
}

QSet<QByteArray> AttentionReport::pathsOf(const QList<StatusType> &types) const
{
    QSet<QByteArray> paths;
    for (const AttentionEntry &entry : entries) {
        if (entry.isOneOf(types))
            paths.insert(entry.path);
    }
    return paths;
}

QList<AttentionEntry> AttentionReport::distinctEntries() const
{
    QList<AttentionEntry> distinct = entries;
    const QSet<QByteArray> explained = pathsOf({StatusType::ServiceUnhealthy, StatusType::FloorHolding});
    distinct.removeIf([&explained](const AttentionEntry &entry) {
        return entry.isOneOf({StatusType::ServiceGone, StatusType::ServiceDown}) && explained.contains(entry.path);
    });
    return distinct;
}

bool AttentionReport::coversResources() const
{
    const auto isAboutOthers = [](const Gap &gap) { return gap.reason == "no-leader" || gap.reason == "node-silent"; };
    return phase == Phase::Read && std::ranges::all_of(gaps, isAboutOthers);
}

std::optional<AttentionReport> parseAttentionReport(const QByteArray &json)
{
    constexpr qsizetype maxGaps = 100;
    const QJsonObject object = QJsonDocument::fromJson(json).object();
    const QJsonArray entries = object["entries"_L1].toArray();
    const QJsonArray gaps = object["incomplete"_L1].toArray();
    if (!object["entries"_L1].isArray() || entries.size() > AttentionReport::maxEntries
        || (gaps.isEmpty() && !object["complete"_L1].toBool()))
        return std::nullopt;
    AttentionReport report{.phase = AttentionReport::Phase::Read};
    for (const auto &value : entries)
        report.entries << parseAttentionEntry(value.toObject());
    for (qsizetype i = report.entries.size() - 1; i >= 0; --i) {
        const AttentionEntry &entry = report.entries.at(i);
        report.worstByPath.insert(entry.path, i);
        if (const QJsonValue suspect = entry.details[u"application"]; suspect.isString())
            report.worstByPath.insert(suspect.toString().toLatin1(), i);
    }
    for (qsizetype i = 0; i < std::min(gaps.size(), maxGaps); ++i)
        report.gaps.append({gaps[i]["reason"_L1].toString().toLatin1(), gaps[i]["summary"_L1].toString()});
    if (const QJsonValue instances = object["instances"_L1]; instances.isObject()) {
        report.instances = {.version = parseTime(instances["version"_L1].toString().toLatin1()).value_or(0),
                            .total = instances["total"_L1].toInt(),
                            .current = instances["current"_L1].toInt(),
                            .candidate = instances["candidate"_L1].toInt(),
                            .refused = instances["refused"_L1].toInt()};
    }
    const QJsonArray unhealthy = object["unhealthy"_L1].toArray();
    for (const auto &value : unhealthy) {
        const QJsonObject one = value.toObject();
        report.unhealthy.append({one["host"_L1].toString().toLatin1(), one["detail"_L1].toString(),
                                 parseTime(one["since"_L1].toString().toLatin1()).value_or(0),
                                 parseTime(one["version"_L1].toString().toLatin1()).value_or(0)});
    }
    return report;
}

} // namespace nesoi
