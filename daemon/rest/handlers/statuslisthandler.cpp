// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/statuslisthandler.h"

#include "http/workingmemory.h"
#include "resource/statusrecords.h"
#include "rest/handlers/instanceshandler.h"
#include "rest/handlers/statustext.h"
#include "rest/jsontext.h"
#include "rest/streams/longpolls.h"
#include "rest/writes/httpwrite.h"
#include "rest/writes/parsebody.h"
#include "rollout/records/recordmembers.h"
#include "status/statusservice.h"
#include "store/recovery.h"

#include <QJsonArray>

#include <algorithm>
#include <memory>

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
    {"memory",
     "This node has too little memory to keep track of all instances and entries. Delete hosts that name many "
     "applications, or give all nodes more memory."},
});

/// What a client has selected. It points into the StatusBoard::State, so it is valid only under its lock.
struct StatusSelection {
    std::vector<const StatusRow *> entries{};
    /// For an application, the problems of the services of its instances. For a service, the refusals of its
    /// applications.
    std::vector<const StatusRow *> related{};
    std::vector<const UnhealthyInstance *> unhealthy{};
    std::vector<QByteArrayView> failing{}; ///< For `used_in`: the services whose problems are listed, in order.
    std::array<qint64, statusSeverityNames.size()> counts{};
    std::set<StatusGap> gaps{};
};

struct StatusPage {
    StatusText::Lists lists;
    QJsonObject members; ///< All others.
};

bool isInStatusScope(QByteArrayView path, QByteArrayView scope)
{
    return scope.size() == 1 || (path.startsWith(scope) && (path.size() == scope.size() || path[scope.size()] == '/'));
}

bool isOfService(const QByteArray &path)
{
    return path.startsWith("/srv/") && path.count('/') == 2;
}

/// A client sees an entry if it may read the records from which that follows.
bool maySeeEntry(const Token &token, const QByteArray &path, const PackedEntry &entry)
{
    const auto allows = [&](const char *part) { return token.rules.allows(Right::Read, QByteArray(path + part)); };
    if (isOfService(path))
        return token.rules.allowsReadingHosts(path);
    switch (entry.type) {
    case StatusType::RolloutRunning:
    case StatusType::RolloutRolledBack:
        return allows("/rollout");
    case StatusType::RolloutWaiting:
    case StatusType::ProposalFailed:
        return allows("/rollout/proposal");
    case StatusType::EmergencyWrite:
        return allows(entry.situation == StatusSituation::Urgent ? "/rollout" : "");
    case StatusType::TokenExpiring:
        return allows("") || path == "/tokens/" + token.name;
    default:
        return isInStatusScope(path, "/cluster") || allows("");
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

/// Returns 0 unless the instance runs the application.
qint64 versionOn(const UnhealthyInstance &instance, const QByteArray &application)
{
    const auto found = std::ranges::find(instance.versions, application, &VersionsOfInstance::value_type::first);
    return found == instance.versions.end() ? 0 : found->second;
}

/// Returns those of a service or an application that the client may read.
std::vector<const UnhealthyInstance *> selectUnhealthy(const StatusBoard::State &state, const Read &read)
{
    std::vector<const UnhealthyInstance *> found;
    const bool isOfApplication = read.statusOf.startsWith("/app/") && mayRead(read.access, read.statusOf);
    const auto addFrom = [&](const UnhealthyInstances &ofService) {
        for (const UnhealthyInstance &one : ofService) {
            if ((!isOfApplication || versionOn(one, read.statusOf) != 0) && mayRead(read.access, one.host))
                found.push_back(&one);
        }
    };
    if (isOfApplication) {
        for (const UnhealthyInstances &ofService : state.unhealthy)
            addFrom(ofService);
        std::ranges::sort(found, std::less(), &UnhealthyInstance::host);
    } else if (const auto service = state.unhealthy.find(read.statusOf); service != state.unhealthy.end()) {
        addFrom(*service);
    }
    return found;
}

std::vector<const StatusRow *> selectRelated(const StatusBoard::State &state, const Read &read)
{
    std::vector<const StatusRow *> related;
    const bool isService = isOfService(read.statusOf);
    if (isService ? read.access && !read.access->rules.allowsReadingHosts(read.statusOf)
                  : !read.statusOf.startsWith("/app/") || !mayRead(read.access, read.statusOf))
        return related;
    for (const auto &[key, row] : state.rows) {
        const auto &[type, path] = key;
        if (traitsOf(type).severity == StatusSeverity::Info || std::ssize(related) >= read.selection.limit)
            continue;
        const bool isRelated = isService
            ? type == StatusType::VersionRefused && state.uses.contains({path, read.statusOf})
            : row.related == read.statusOf || (isOfService(path) && state.uses.contains({read.statusOf, path}));
        if (isRelated && (!read.access || maySeeEntry(*read.access, path, row.entry)))
            related.push_back(&row);
    }
    return related;
}

StatusSelection selectEntries(const StatusBoard::State &state, const Read &read)
{
    StatusSelection selected{
        .related = selectRelated(state, read), .unhealthy = selectUnhealthy(state, read), .gaps = state.gaps};
    const bool seesAll = !read.access
        || (maySeeAllEntries(read.access->rules, "/") && maySeeAllEntries(read.access->rules, "/policies"));
    if (!seesAll && !maySeeAllEntries(read.access->rules, read.statusOf))
        selected.gaps.insert(StatusGap::Permissions);
    if (std::ssize(selected.unhealthy) > read.selection.limit) {
        selected.gaps.insert(StatusGap::Limit);
        selected.unhealthy.resize(size_t(read.selection.limit));
    }
    for (const auto &[key, row] : state.rows) {
        const auto &[type, path] = key;
        if (!isInStatusScope(path, read.statusOf) || (!seesAll && !maySeeEntry(*read.access, path, row.entry)))
            continue;
        const StatusSeverity severity = traitsOf(type).severity;
        ++selected.counts.at(size_t(severity));
        if (std::ssize(selected.entries) >= read.selection.limit) {
            selected.gaps.insert(StatusGap::Limit);
            continue;
        }
        selected.entries.push_back(&row);
        if (read.listsUses && severity != StatusSeverity::Info && isOfService(path))
            selected.failing.emplace_back(path);
    }
    std::sort(selected.failing.begin(), selected.failing.end());
    return selected;
}

bool isFailingService(const StatusSelection &selected, QByteArrayView service)
{
    return std::binary_search(selected.failing.begin(), selected.failing.end(), service);
}

/// Returns how much memory a selection and its StatusPage need.
qint64 sizeOfStatusPage(const StatusBoard::State &state, const Read &read, const StatusSelection &selected)
{
    qint64 bytes
        = 80 * (std::ssize(selected.entries) + std::ssize(selected.related)) + 96 * std::ssize(selected.unhealthy);
    if (!read.listsUses)
        return bytes;
    QByteArrayView last;
    for (const auto &[application, service] : state.uses) {
        if (std::exchange(last, application) != QByteArrayView(application))
            bytes += 300 + 6 * application.size();
        if (isFailingService(selected, service))
            bytes += 50 + 6 * service.size();
    }
    return bytes;
}

/// Returns each application that has instances and that the client may read, with those of its services that fail.
QJsonObject describeUsedIn(const StatusBoard::State &state, const Read &read, const StatusSelection &selected)
{
    QJsonObject uses; // It takes keys quickly only in their order.
    for (auto use = state.uses.begin(); use != state.uses.end();) {
        const QByteArray &application = use->first;
        QJsonArray paths;
        for (; use != state.uses.end() && use->first == application; ++use) {
            if (isFailingService(selected, use->second))
                paths.append(QString::fromLatin1(use->second));
        }
        if (mayRead(read.access, application))
            uses[QLatin1StringView(application)] = paths;
    }
    return uses;
}

QJsonObject describeInstanceCounts(const InstanceCounts &instances, const Record &application)
{
    const qint64 version = instances.total() > 0 ? instances.version : application.updatedAt().toMicroseconds();
    QJsonObject numbers{{u"version"_s, QString::fromLatin1(momentText(version))},
                        {u"total"_s, instances.total()},
                        {u"current"_s, instances.current},
                        {u"candidate"_s, instances.candidate},
                        {u"refused"_s, instances.refused},
                        {u"outdated"_s, instances.outdated}};
    if (instances.unconfirmed > 0)
        numbers[u"unconfirmed"] = instances.unconfirmed;
    return numbers;
}

/// application: null unless the client has asked for one, and may read it.
StatusPage copyStatusPage(const StatusBoard::State &state, const Read &read, const StatusSelection &selected,
                          const RecordPointer &application)
{
    StatusPage page;
    const auto hidesRelated
        = [&read](const StatusRow &row) { return !row.related.isEmpty() && !mayRead(read.access, row.related); };
    page.lists.entries.reserve(selected.entries.size());
    for (const StatusRow *row : selected.entries)
        page.lists.addEntry(*row, hidesRelated(*row));
    page.lists.related.reserve(selected.related.size());
    for (const StatusRow *row : selected.related)
        page.lists.addRelated(*row, hidesRelated(*row));
    page.lists.unhealthy.reserve(selected.unhealthy.size());
    for (const UnhealthyInstance *one : selected.unhealthy)
        page.lists.addUnhealthy({one->host, one->detail, one->since, application ? versionOn(*one, read.statusOf) : 0});

    QJsonObject counts;
    for (size_t severity = 0; severity < selected.counts.size(); ++severity)
        counts[QLatin1StringView(statusSeverityNames.at(severity))] = selected.counts.at(severity);
    const QJsonArray gaps = describeGaps(selected.gaps, state.silentNodes);
    page.members = {{u"complete"_s, gaps.isEmpty()}, {u"counts"_s, counts}, {u"incomplete"_s, gaps}};
    if (application)
        page.members[u"instances"] = describeInstanceCounts(state.instances.value(read.statusOf), *application);
    if (read.listsUses)
        page.members[u"used_in"] = describeUsedIn(state, read, selected);
    return page;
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
    const auto path = ResourcePath::fromKnownRecordText(read.statusOf);
    const bool hasInstances = path && path->kind() == ResourceKind::Application && mayRead(read.access, path->text());
    const RecordPointer application = hasInstances ? node.store.find(*path) : RecordPointer();
    MemoryReservation reservation(node.memory);
    auto page = node.status->board().read([&](const StatusBoard::State &state) -> Result<StatusPage, Problem> {
        const StatusSelection selected = selectEntries(state, read);
        if (auto problem = reservation.growTo(sizeOfStatusPage(state, read, selected)))
            return *std::move(problem);
        return copyStatusPage(state, read, selected, application);
    });
    if (!page)
        return Response::refusal(page.error());
    const auto text = std::make_shared<const StatusText>(std::move(page->lists), std::move(page->members));
    if (auto unchanged = answerConditions(read.conditions, text->entityTag()))
        return *std::move(unchanged);
    return StatusText::respond(text);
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
