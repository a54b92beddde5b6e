// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/statuslisthandler.h"

#include "resource/statusrecords.h"
#include "rest/handlers/instanceshandler.h"
#include "rest/jsontext.h"
#include "rest/streams/longpolls.h"
#include "rest/writes/httpwrite.h"
#include "rest/writes/parsebody.h"
#include "rollout/records/recordmembers.h"
#include "status/statusservice.h"
#include "store/recovery.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>
#include <functional>
#include <iterator>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

/// The `reason` and the `summary` of each StatusGap.
constexpr auto statusGapTexts = std::to_array<std::pair<const char *, const char *>>({
    {"not-ready", "This node may lack changes of other nodes: ask another one."},
    {"cut-off", "This node sees no majority: ask another one."},
    {"no-leader", "Without a leader, the state of web-hooks and of other nodes is unknown."},
    {"node-silent",
     "A node has not reported its state. It has just started, runs an older release, or lacks a TCP "
     "connection to the leader."},
    {"permissions", "Your token may not read all resources."},
    {"limit", "There are more entries: raise the limit, or choose a path."},
    {"limit", "Of each service, the nodes keep only the last 100 crashed and the last 100 stopped instances."},
});

struct StatusPage {
    QByteArrayList entries;
    std::array<qint64, statusSeverityNames.size()> counts{};
    std::set<StatusGap> gaps;
    InstanceCounts instances;
    UnhealthyInstances unhealthy;
    QJsonArray related{}; ///< For an application, the problems of the services of its instances.
    std::optional<QJsonObject> uses{}; ///< The member `used_in`.
    QStringList silentNodes{};
};

bool isInStatusScope(QByteArrayView path, QByteArrayView scope)
{
    return scope.size() == 1 || (path.startsWith(scope) && (path.size() == scope.size() || path[scope.size()] == '/'));
}

bool isOfService(const StatusEntry &entry)
{
    return entry.path.startsWith("/srv/") && entry.path.count('/') == 2;
}

/// A client sees an entry if it may read the records from which that follows.
bool maySeeEntry(const Token &token, const StatusEntry &entry)
{
    const auto allows
        = [&](const char *part) { return token.rules.allows(Right::Read, QByteArray(entry.path + part)); };
    if (isOfService(entry))
        return token.rules.allowsReadingHosts(entry.path);
    switch (entry.type) {
    case StatusType::RolloutRunning:
    case StatusType::RolloutRolledBack:
        return allows("/rollout");
    case StatusType::RolloutWaiting:
    case StatusType::ProposalFailed:
        return allows("/rollout/proposal");
    case StatusType::EmergencyWrite:
        return allows(entry.details.contains(u"rollout_state") ? "/rollout" : "");
    case StatusType::TokenExpiring:
        return allows("") || entry.path == "/tokens/" + token.name;
    default:
        return isInStatusScope(entry.path, "/cluster") || allows("");
    }
}

/// Judges by the rules alone, so that the response does not give away whether hidden entries exist.
bool maySeeAllEntries(const AccessRules &rules, const QByteArray &scope)
{
    if (scope == "/")
        return std::ranges::all_of(std::array{"/app", "/srv", "/tokens"},
                                   [&](const char *root) { return rules.allowsAllBelow(root, Right::Read); });
    return isInStatusScope(scope, "/cluster")
        || (rules.allows(Right::Read, scope) && rules.allowsAllBelow(scope, Right::Read));
}

/// Returns those of a service or an application that the client may read.
UnhealthyInstances selectUnhealthy(const StatusBoard::State &state, const Read &read)
{
    UnhealthyInstances found = state.unhealthy.value(read.statusOf);
    if (read.statusOf.startsWith("/app/") && mayRead(read.access, read.statusOf)) {
        const auto runsIt = [&read](const UnhealthyInstance &one) { return one.versions.contains(read.statusOf); };
        for (const UnhealthyInstances &ofService : state.unhealthy)
            std::ranges::copy_if(ofService, std::back_inserter(found), runsIt);
        std::ranges::sort(found, std::less(), &UnhealthyInstance::host);
    }
    found.removeIf([&read](const UnhealthyInstance &one) { return !mayRead(read.access, one.host); });
    return found;
}

const QByteArray &textForReader(const StatusBoard::Row &row, const Read &read)
{
    return row.related.isEmpty() || mayRead(read.access, row.related) ? row.text : row.textWithoutRelated;
}

QJsonArray selectRelated(const StatusBoard::State &state, const Read &read)
{
    QJsonArray related;
    if (!read.statusOf.startsWith("/app/") || !mayRead(read.access, read.statusOf))
        return related;
    const auto used = state.services.find(read.statusOf);
    for (const auto &[key, row] : state.rows) {
        const StatusEntry &entry = row.entry;
        const bool isRelated
            = row.related == read.statusOf || (used != state.services.end() && used->second.contains(entry.path));
        if (isRelated && traitsOf(entry.type).severity != StatusSeverity::Info && related.size() < read.selection.limit
            && (!read.access || maySeeEntry(*read.access, entry)))
            related.append(QJsonDocument::fromJson(textForReader(row, read)).object());
    }
    return related;
}

/// Returns each application that has instances and that the client may read, with those of its services that fail.
QJsonObject selectUses(const StatusBoard::State &state, const Read &read, const QSet<QByteArray> &failing)
{
    QJsonObject uses; // It takes keys quickly only in their order.
    for (const auto &[application, services] : state.services) {
        QJsonArray paths;
        for (const QByteArray &service : services) {
            if (failing.contains(service))
                paths.append(QString::fromLatin1(service));
        }
        if (mayRead(read.access, application))
            uses[QLatin1StringView(application)] = paths;
    }
    return uses;
}

StatusPage selectEntries(const StatusBoard::State &state, const Read &read)
{
    StatusPage page{{}, {}, state.gaps, state.instances.value(read.statusOf), selectUnhealthy(state, read)};
    page.related = selectRelated(state, read);
    page.silentNodes = state.silentNodes;
    const bool seesAll = !read.access
        || (maySeeAllEntries(read.access->rules, "/") && maySeeAllEntries(read.access->rules, "/policies"));
    if (!seesAll && !maySeeAllEntries(read.access->rules, read.statusOf))
        page.gaps.insert(StatusGap::Permissions);
    if (page.unhealthy.size() > read.selection.limit) {
        page.gaps.insert(StatusGap::Limit);
        page.unhealthy = page.unhealthy.first(read.selection.limit);
    }
    QSet<QByteArray> failing; // The services whose problems are listed.
    for (const auto &[key, row] : state.rows) {
        if (!isInStatusScope(row.entry.path, read.statusOf) || (!seesAll && !maySeeEntry(*read.access, row.entry)))
            continue;
        const StatusSeverity severity = traitsOf(row.entry.type).severity;
        ++page.counts.at(size_t(severity));
        if (page.entries.size() >= read.selection.limit) {
            page.gaps.insert(StatusGap::Limit);
            continue;
        }
        page.entries.append(textForReader(row, read));
        if (read.listsUses && severity != StatusSeverity::Info && isOfService(row.entry))
            failing.insert(row.entry.path);
    }
    if (read.listsUses)
        page.uses = selectUses(state, read, failing);
    return page;
}

/// application: null unless the client has asked for one, and may read it.
QByteArray printStatusPage(const StatusPage &page, const RecordPointer &application)
{
    QJsonObject counts;
    for (size_t severity = 0; severity < page.counts.size(); ++severity)
        counts[QLatin1StringView(statusSeverityNames.at(severity))] = page.counts.at(severity);
    const QJsonArray gaps = describeGaps(page.gaps, page.silentNodes);
    QJsonObject object{
        {u"complete"_s, gaps.isEmpty()}, {u"counts"_s, counts}, {u"entries"_s, QJsonArray()}, {u"incomplete"_s, gaps}};
    if (application) {
        const InstanceCounts &instances = page.instances;
        const qint64 version = instances.total() > 0 ? instances.version : application->updatedAt().toMicroseconds();
        QJsonObject numbers{{u"version"_s, QString::fromLatin1(momentText(version))},
                            {u"total"_s, instances.total()},
                            {u"current"_s, instances.current},
                            {u"candidate"_s, instances.candidate},
                            {u"refused"_s, instances.refused},
                            {u"outdated"_s, instances.outdated}};
        if (instances.unconfirmed > 0)
            numbers[u"unconfirmed"] = instances.unconfirmed;
        object[u"instances"] = numbers;
    }
    QJsonArray unhealthy;
    for (const auto &[host, detail, since, versions] : page.unhealthy) {
        QJsonObject instance{{u"host"_s, QString::fromLatin1(host)},
                             {u"detail"_s, detail},
                             {u"since"_s, QString::fromLatin1(momentText(since))}};
        if (application)
            instance[u"version"] = versions.value(application->path().text());
        unhealthy.append(instance);
    }
    if (!unhealthy.isEmpty())
        object[u"unhealthy"] = unhealthy;
    if (!page.related.isEmpty())
        object[u"related"] = page.related;
    if (page.uses)
        object[u"used_in"] = *page.uses;
    QByteArray text = toText(object);
    if (!page.entries.isEmpty()) // They are the first array.
        text.insert(text.indexOf(']'), QByteArray('\n' + page.entries.join(",\n") + "\n  "));
    return text;
}

/// Refuses the paths that can have no entry, because their empty list would look like good news.
Result<QByteArray, Problem> parseStatusScope(const Target &target)
{
    QByteArray scope = target.value("path").value_or("/");
    if (scope.size() > 1 && scope.endsWith('/'))
        scope.chop(1);
    using Kind = ResourceKind;
    constexpr std::array kinds{Kind::Applications, Kind::Application, Kind::Services, Kind::Service,  Kind::Hooks,
                               Kind::Hook,         Kind::Tokens,      Kind::Token,    Kind::Policies, Kind::Policy};
    const auto path = ResourcePath::parse(scope);
    const bool isKnown = path ? std::ranges::count(kinds, path->kind()) > 0 : scope == "/" || scope == "/cluster";
    if (!isKnown || std::ranges::count_if(target.query, [](const auto &pair) { return pair.first == "path"; }) > 1)
        return badParameter(
            "path",
            "one application, service, web-hook, policy or token, or /app, /srv, /policies, /tokens or /cluster");
    return path ? path->text() : scope;
}

} // namespace

QJsonArray describeGaps(const std::set<StatusGap> &reasons, const QStringList &silentNodes)
{
    QJsonArray gaps;
    for (const StatusGap gap : reasons) {
        const auto &[reason, summary] = statusGapTexts.at(size_t(gap));
        QJsonObject object{{u"reason"_s, QLatin1StringView(reason)}, {u"summary"_s, QLatin1StringView(summary)}};
        if (gap == StatusGap::NodeSilent && !silentNodes.isEmpty()) {
            object[u"nodes"] = QJsonArray::fromStringList(silentNodes);
            object[u"summary"] = u"No report has arrived from %1. A node may have just started, run an older release, "
                                 "or lack a TCP connection to the leader."_s.arg(silentNodes.join(u", "));
        }
        gaps.append(object);
    }
    return gaps;
}

qsizetype statusLimitOf(const Selection &selection)
{
    constexpr qsizetype defaultLimit = 1000;
    constexpr qsizetype maxLimit = 100'000;
    return selection.limit < 0 ? defaultLimit : std::min(selection.limit, maxLimit);
}

Response evaluateStatus(const NodeContext &node, const Read &read)
{
    if (read.instances)
        return evaluateInstances(node, read);
    const StatusPage page = node.status->board().read([&](const auto &state) { return selectEntries(state, read); });
    const auto path = ResourcePath::fromKnownRecordText(read.statusOf);
    const bool hasInstances = path && path->kind() == ResourceKind::Application && mayRead(read.access, path->text());
    Response response{.body = printStatusPage(page, hasInstances ? node.store.find(*path) : RecordPointer())};
    response.entityTag = '"' + QByteArray::number(quint64(::qHash(response.body)), 16) + '"';
    return answerConditions(read.conditions, response.entityTag).value_or(response);
}

std::optional<Response> getStatus(const ApiCall &call)
{
    auto read = Read::of(ResourcePath::applications(), call.request);
    const auto scope = parseStatusScope(call.target);
    if (!read || !scope)
        return Response::of(read ? scope.error() : read.error());
    const auto listsUses = call.target.flag("used_in");
    if (!listsUses)
        return Response::of(listsUses.error());
    read->listsUses = *listsUses;
    read->statusOf = *scope;
    read->access = call.access;
    read->selection.limit = statusLimitOf(read->selection);

    if (read->wait) {
        auto response = call.worker.longPolls.begin(call.request.token, *std::move(read), LongPolls::Clock::now());
        call.handling.isLongPoll = !response;
        return response;
    }
    call.node.status->afterUpdate([&node = call.node, reply = call.request.reply(), asked = *read] {
        reply.post([&node, asked] { return evaluateStatus(node, asked); });
    });
    return std::nullopt;
}

std::optional<Response> putClusterAcknowledgement(const ApiCall &call)
{
    const ResourcePath &path = RestoreWarning::path();
    if (const auto sent = parseAcknowledgementDocument(path, call.request.body, documentLimits(call.node), {}); !sent)
        return Response::of(sent.error());
    PendingWrite write = beginWrite(call, PendingWrite::Way::Request, path);
    if (const auto problem = completeWrite(call, write, printDocument(path, {})))
        return Response::refusal(*problem);
    return submitWrite(std::move(write), call.request.isAlone);
}

} // namespace nesoi
