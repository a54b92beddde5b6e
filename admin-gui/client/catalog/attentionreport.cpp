// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/catalog/attentionreport.h"

#include "client/transport/timeparser.h"
#include "resource/resourcepath.h"
#include "resource/statussituation.h"

#include <QHash>
#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Nodes also blame a change that is older than all instances, although no earlier version has served.
void dropBaselessBlame(AttentionEntry &entry)
{
    using enum StatusSituation;
    if (!entry.details.contains(u"changed_at") || entry.timeIn(u"unused_at") != entry.timeIn(u"changed_at"))
        return;
    for (const QStringView key : {u"changed_at", u"by", u"reason", u"working_version"})
        entry.details.remove(key);
    if (entry.situation == AfterChange || entry.situation == CrashedAfterChange)
        entry.situation = entry.situation == AfterChange ? Usual : Crashed;
}

AttentionEntry parseAttentionEntry(const QJsonObject &object, const OwnDetails &own)
{
    AttentionEntry entry{.type = parseStatusType(object["type"_L1].toString().toStdString()),
                         .situation = situationOfEntry(object),
                         .path = object["path"_L1].toString().toLatin1(),
                         .since = parseTime(object["since"_L1].toString().toLatin1()).value_or(0),
                         .summary = object["summary"_L1].toString(),
                         .nextStep = object["next_step"_L1].toString(),
                         .details = object["details"_L1].toObject()};
    if (const QString severity = object["severity"_L1].toString(); severity == "critical"_L1)
        entry.severity = AttentionEntry::Severity::Critical;
    else if (severity == "info"_L1 && entry.type != StatusType::ChangeOverwritten) // A user has lost an edit.
        entry.severity = AttentionEntry::Severity::Info;
    const QJsonObject further = own.value(entry.path);
    for (auto detail = further.begin(); detail != further.end(); ++detail)
        entry.details.insert(detail.key(), *detail);
    dropBaselessBlame(entry);
    return entry;
}

/// Reads what both routes have in common. list: the name of their main array.
std::optional<AttentionReport> beginReport(const QJsonObject &object, QStringView list)
{
    constexpr qsizetype maxGaps = 100;
    const QJsonArray gaps = object["incomplete"_L1].toArray();
    if (!object[list].isArray() || object[list].toArray().size() > AttentionReport::maxEntries
        || (gaps.isEmpty() && !object["complete"_L1].toBool()))
        return std::nullopt;
    AttentionReport report{.phase = AttentionReport::Phase::Read};
    for (qsizetype i = 0; i < std::min(gaps.size(), maxGaps); ++i)
        report.gaps.append({gaps[i]["reason"_L1].toString().toLatin1(), gaps[i]["summary"_L1].toString()});
    return report;
}

/// Compat(0.5.0): Such a node advises handing over votes even if it is the one that is cut off.
void markMinority(AttentionReport &report)
{
    using enum StatusType;
    if (std::ranges::count(report.gaps, "cut-off"_ba, &AttentionReport::Gap::reason) == 0)
        return;
    for (AttentionEntry &entry : report.entries) {
        if (entry.situation && entry.isOneOf({NodeDead, NodeLeft, VoterAbsent, VotersIncomplete}))
            entry.situation = StatusSituation::InMinority;
    }
}

/// usedIn: the member `used_in` of the status.
void indexEntries(AttentionReport &report, const QJsonObject &usedIn)
{
    QHash<QByteArray, QByteArrayList> applications; // By their services.
    for (auto application = usedIn.begin(); application != usedIn.end(); ++application) {
        report.used << application.key().toLatin1();
        const QJsonArray services = application->toArray();
        for (const auto &service : services)
            applications[service.toString().toLatin1()] << application.key().toLatin1();
    }
    for (qsizetype i = 0; i < report.entries.size(); ++i) {
        AttentionEntry &entry = report.entries[i];
        entry.subjects = {entry.path, entry.blamedPath()};
        for (const QByteArray &application : entry.isProblem() ? applications.value(entry.path) : QByteArrayList())
            entry.subjects << application;
        for (const QByteArray &path : std::as_const(entry.subjects))
            report.byPath[path] << i;
    }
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
    const qsizetype index = byPath.value(path).value(0, -1);
    return index < 0 ? nullptr : &entries.at(index);
}

QList<AttentionEntry> AttentionReport::entriesOf(const QByteArray &path) const
{
    QList<AttentionEntry> found;
    const QList<qsizetype> indexes = byPath.value(path);
    for (const qsizetype index : indexes)
        found << entries.at(index);
    return found;
}

qint64 AttentionReport::workingVersionOf(const QByteArray &application) const
{
    for (const AttentionEntry &entry : entriesOf(application)) {
        const qint64 working = entry.timeIn(u"working_version");
        const bool isKnown = !entry.guessesWorkingVersion() || hasServed.value({entry.path, working});
        if (working > 0 && isKnown && entry.blamedPath() == application)
            return working;
    }
    return 0;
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

bool AttentionReport::coversResources() const
{
    const auto isAboutOthers = [](const Gap &gap) { return gap.reason == "no-leader" || gap.reason == "node-silent"; };
    return phase == Phase::Read && std::ranges::all_of(gaps, isAboutOthers);
}

std::optional<AttentionReport> parseAttentionReport(const QByteArray &json, const OwnDetails &own)
{
    const QJsonObject object = QJsonDocument::fromJson(json).object();
    std::optional<AttentionReport> report = beginReport(object, u"entries");
    if (!report)
        return report;
    const QJsonArray entries = object["entries"_L1].toArray();
    for (const auto &value : entries)
        report->entries << parseAttentionEntry(value.toObject(), own);
    report->entries.removeIf([](const AttentionEntry &entry) {
        return entry.type == StatusType::VoterAbsent && entry.details.contains(u"cut_off");
    });
    std::ranges::stable_sort(report->entries, {}, &AttentionEntry::severity);
    markMinority(*report);
    indexEntries(*report, object["used_in"_L1].toObject());
    report->knowsUses = object.contains("used_in"_L1);
    const QJsonArray unhealthy = object["unhealthy"_L1].toArray();
    for (const auto &value : unhealthy) {
        const QJsonObject one = value.toObject();
        report->unhealthy.append({one["host"_L1].toString().toLatin1(), one["detail"_L1].toString(),
                                  parseTime(one["since"_L1].toString().toLatin1()).value_or(0)});
    }
    return report;
}

std::optional<AttentionReport> parseInstanceReport(const QByteArray &json, const QByteArray &application)
{
    const QJsonObject object = QJsonDocument::fromJson(json).object();
    std::optional<AttentionReport> report = beginReport(object, u"instances");
    if (!report)
        return report;
    const QJsonArray instances = object["instances"_L1].toArray();
    for (const auto &value : instances)
        report->instances << InstanceRow::parse(value.toObject(), application);
    report->isDown = !object["down"_L1].toArray().isEmpty();
    return report;
}

} // namespace nesoi
