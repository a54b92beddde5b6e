// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/routes.h"

#include "rest/consul/consulhandler.h"
#include "rest/dryrun.h"
#include "rest/handlers/batchhandler.h"
#include "rest/handlers/checkhandler.h"
#include "rest/handlers/clusterhandler.h"
#include "rest/handlers/differencehandler.h"
#include "rest/handlers/instanceshandler.h"
#include "rest/handlers/patchhandler.h"
#include "rest/handlers/rollouthandler.h"
#include "rest/handlers/statuslisthandler.h"
#include "rest/handlers/webpagehandler.h"
#include "secrets/secretversion.h"
#include "status/nodereports.h"
#include "writes/writecodec.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr auto routeTable = [] {
    using enum Route::Method;
    constexpr qint64 large = 16 * 1024 * 1024; // For a PUT, the handler applies --max-body to the compact JSON.
    // QHttpServer tries the rows of a method in this order, so the frequent ones come first.
    return std::to_array<Route>({
        {Post, "/srv/{name}/{host}/keep-alive", Access::Resource, postKeepAlive},
        {Get, "/app/{name}", Access::Resource, getResource},
        {Put, "/app/{name}", Access::Resource, putRecord, large},
        {Put, "/srv/{name}/{host}", Access::Resource, putRecord, large},
        {Get, "/srv/{name}", Access::Resource, getResource},
        {Get, "/app/{name}/config", Access::Resource, getResource},
        {Put, "/app/{name}/config", Access::Resource, putFile, large},
        {Get, "/srv/{name}/{host}", Access::Resource, getResource},
        {Patch, "/app/{name}", Access::Resource, patchRecord},
        {Patch, "/srv/{name}/{host}", Access::Resource, patchRecord},
        {Delete, "/srv/{name}/{host}", Access::Resource, deleteRecord},
        {Delete, "/app/{name}", Access::Resource, deleteRecord},
        {Get, "/app/{name}/files/{path}", Access::Resource, getResource},
        {Put, "/app/{name}/files/{path}", Access::Resource, putFolderFile, large},
        {Delete, "/app/{name}/files/{path}", Access::Resource, deleteFolderFile},
        {Get, "/app/{name}/rollout", Access::Resource, getResource},
        {Post, "/app/{name}/rollout", Access::Resource, postRollout, large},
        {Post, "/app/{name}/rollout/promote", Access::Resource, postPromotion},
        {Post, "/app/{name}/rollout/abort", Access::Resource, postAbort},
        {Get, "/app/{name}/rollout/turns", Access::Resource, getResource},
        {Get, "/app/{name}/rollout/readings", Access::Resource, getResource},
        {Get, "/app/{name}/rollout/proposal", Access::Resource, getResource},
        {Post, "/app/{name}/rollout/approve", Access::Reading, postApproval},
        {Post, "/app/{name}/rollout/reject", Access::Reading, postRejection},
        {Get, "/app/{name}/policy", Access::Resource, getPolicyOfApplication},
        {Get, "/secret-values", Access::EachSecret, getSecretValues},
        {Get, "/app/{name}/secrets", Access::Resource, getSecretsOfApplication},
        {Get, "/srv/{name}/{host}/report", Access::Resource, getResource},
        {Put, "/srv/{name}/{host}/report", Access::Resource, putRecord},
        {Put, "/srv/{name}/{host}/health", Access::Resource, putRecord},
        {Delete, "/srv/{name}/{host}/health", Access::Resource, deleteRecord},
        {Put, "/app/{name}/acknowledgement", Access::Resource, putRecord},
        {Get, "/app/{name}/schema", Access::Resource, getResource},
        {Put, "/app/{name}/schema", Access::Registration, putRecord, large},
        {Delete, "/app/{name}/schema", Access::Resource, deleteRecord},
        {Post, "/app/{name}/check", Access::Reading, postCheck, large},
        {Get, "/app/{name}/differences", Access::Reading, getDifferences},
        {Post, "/app/{name}/differences", Access::Reading, postDifferences, large},
        {Get, "/app/{name}/contents", Access::Reading, getContents},
        {Get, "/srv/{name}/{host}/maintenance", Access::Resource, getResource},
        {Put, "/srv/{name}/{host}/maintenance", Access::Resource, putRecord, large},
        {Delete, "/srv/{name}/{host}/maintenance", Access::Resource, deleteRecord},
        {Get, "/v1/{path}", Access::Consul, getConsul},
        {Put, "/v1/{path}", Access::AnyToken, refuseConsulWrite},
        {Post, "/v1/{path}", Access::AnyToken, refuseConsulWrite},
        {Delete, "/v1/{path}", Access::AnyToken, refuseConsulWrite},
        {Get, "/app", Access::Resource, getResource},
        {Get, "/srv", Access::Resource, getResource},
        {Get, "/maintenance", Access::Resource, getResource},
        {Get, "/web-hooks", Access::Resource, getResource},
        {Get, "/{subject}/web-hooks", Access::Registration, getResource},
        {Post, "/{subject}/web-hooks", Access::Registration, postHook},
        {Get, "/{subject}/web-hooks/{hook}", Access::Registration, getResource},
        {Put, "/{subject}/web-hooks/{hook}", Access::Registration, putRecord, large},
        {Delete, "/{subject}/web-hooks/{hook}", Access::Resource, deleteRecord},
        {Get, "/{subject}/web-hooks/{hook}/deliveries", Access::Resource, getDeliveries},
        {Post, "/{subject}/web-hooks/{hook}/test", Access::Resource, testHook},
        {Get, "/prefix-hooks", Access::Resource, getResource},
        {Get, "/prefix-hooks/{prefix}/{hook}", Access::Resource, getResource},
        {Put, "/prefix-hooks/{prefix}/{hook}", Access::ResourceOfAdministrator, putRecord, large},
        {Delete, "/prefix-hooks/{prefix}/{hook}", Access::ResourceOfAdministrator, deleteRecord},
        {Get, "/prefix-hooks/{prefix}/{hook}/deliveries", Access::ResourceOfAdministrator, getDeliveries},
        {Post, "/prefix-hooks/{prefix}/{hook}/test", Access::ResourceOfAdministrator, testHook},
        {Get, "/{resource}/history", Access::Resource, getVersions},
        {Get, "/{resource}/history/{version}", Access::Resource, getVersion, 0, "/{resource}/history"},
        {Get, "/history", Access::History, getHistory},
        {Get, "/export", Access::WholeSelection, getExport},
        {Post, "/import", Access::SomeWrite, postImport, Route::upload},
        {Post, "/restore", Access::Administrator, postRestore, Route::upload},
        {Post, "/batch", Access::Selection, postBatch, large},
        {Get, "/search", Access::Selection, getSearch},
        {Get, "/status", Access::AnyToken, getStatus},
        {Get, "/instances", Access::AnyToken, getInstances},
        {Get, "/overview", Access::AnyToken, getOverview},
        {Get, "/cluster", Access::AnyToken, getCluster},
        {Post, "/cluster/leave", Access::Administrator, postLeave},
        {Delete, "/cluster/members/{id}", Access::Administrator, deleteMember},
        {Put, "/cluster/acknowledgement", Access::Administrator, putClusterAcknowledgement},
        {Put, "/cluster/voters", Access::Administrator, putVoters},
        {Delete, "/cluster/voters", Access::Administrator, deleteVoters},
        {Post, "/cluster/catch-up", Access::Members, postCatchUp}, // Compat(preview): Wire format 1.
        {Post, "/cluster/compare", Access::Members, postComparison, 1024 * 1024},
        {Post, "/cluster/hooks", Access::Members, postHookRequest, large},
        {Post, "/cluster/history", Access::Members, postHistoryRequest, large},
        {Post, "/cluster/writes", Access::Members, postWriteRequest, maxWriteMessageBytes},
        {Post, "/cluster/secret-keys", Access::Members, postSecretKeysRequest},
        {Post, "/cluster/status", Access::Members, postStatusReport, NodeReports::maxRequestBytes},
        {Get, "/discovery/prometheus", Access::SomeHosts, getPrometheusTargets},
        {Get, "/events", Access::Selection, getEvents},
        {Get, "/livez", Access::EverybodyWithoutTls, getLiveness},
        {Get, "/readyz", Access::Everybody, getReadiness},
        {Get, "/metrics", Access::Metrics, getMetrics},
        {Get, "/openapi.json", Access::AnyToken, getOpenApi},
        {Get, "/tokens", Access::Resource, getResource},
        {Get, "/tokens/{name}", Access::Resource, getResource},
        {Put, "/tokens/{name}", Access::Resource, putToken, large},
        {Post, "/tokens/{name}/rotate", Access::Resource, postRotation},
        {Delete, "/tokens/{name}", Access::Resource, deleteRecord},
        {Get, "/policies", Access::Resource, getResource},
        {Get, "/policies/{name}", Access::Resource, getResource},
        {Put, "/policies/{name}", Access::ResourceOfAdministrator, putPolicy},
        {Delete, "/policies/{name}", Access::ResourceOfAdministrator, deleteRecord},
        {Get, "/secrets", Access::Resource, getSecrets},
        {Get, "/secrets/{name}", Access::Resource, getSecret},
        {Put, "/secrets/{name}", Access::Resource, putSecret, SecretVersion::maxValueBytes},
        {Get, "/secrets/{name}/{version}", Access::Resource, getSecretValue},
        {Delete, "/secrets/{name}/{version}", Access::Resource, deleteSecretVersion},
        {Get, "/secret-keys", Access::Administrator, getSecretKeys},
        {Post, "/secret-keys/reencrypt", Access::Administrator, postReencryption},
        {Get, "/leftovers", Access::Administrator, getLeftovers},
        {Get, "/ui", Access::WebPage, getWebPage},
        {Get, "/ui/{file}", Access::WebPage, getWebPageFile},
        {Get, "/", Access::AnyToken, getIndex},
    });
}();
static_assert(routeTable.size() + waitingLabel < HttpMetrics::routeCount);

QByteArrayList expandPattern(const QByteArray &pattern)
{
    const bool isOfResource = pattern.contains("{resource}");
    if (!isOfResource && !pattern.contains("{subject}"))
        return {pattern};
    const QByteArrayList forms = isOfResource ? QByteArrayList{"app/{name}",
                                                               "app/{name}/config",
                                                               "app/{name}/rollout",
                                                               "app/{name}/rollout/proposal",
                                                               "app/{name}/schema",
                                                               "srv/{name}/{host}",
                                                               "srv/{name}/{host}/maintenance",
                                                               "{subject}/web-hooks/{hook}",
                                                               "policies/{name}",
                                                               "prefix-hooks/{prefix}/{hook}",
                                                               "tokens/{name}"}
                                              : QByteArrayList{"app/{name}", "srv/{name}"};
    QByteArrayList paths;
    for (const QByteArray &form : forms)
        paths += expandPattern(QByteArray(pattern).replace(isOfResource ? "{resource}" : "{subject}", form));
    return paths;
}

/// Returns whether the handler of a route has no other effect than the write that beginWrite() gives it.
bool hasDryRun(const Route &route)
{
    const std::array handlers{putRecord,        putFile,  putFolderFile, patchRecord, deleteRecord,
                              deleteFolderFile, putToken, putPolicy,     postRollout};
    return std::ranges::contains(handlers, route.handler);
}

/// Returns the regular expression for the paths of a route. All but "/" may end in a slash.
QString expressionOf(const Route &route)
{
    QString paths = QString::fromLatin1(route.paths().join('|')).replace(u'.', u"\\."_s);
    paths.replace(u"{host}"_s, u"(?!web-hooks(?:/|\\z)){host}"_s);
    paths.replace(u"{path}"_s, u"(?s:.*)"_s);
    paths.replace(QRegularExpression(u"\\{\\w+\\}"_s), u"[^/]+"_s);
    const QString prefix = hasDryRun(route) ? u"(?:%1)?"_s.arg(QString::fromLatin1(dryRunPrefix)) : QString();
    return paths == u"/" ? u"^/\\z"_s : u"^%1(?:%2)/?\\z"_s.arg(prefix, paths);
}

/// Returns the methods of some rows in the format of Allow.
QByteArray allowedMethods(const std::vector<size_t> &rows)
{
    using enum Route::Method;
    QByteArray allowed;
    for (const auto &[method, names] :
         {std::pair(Get, "GET, HEAD, "), {Put, "PUT, "}, {Patch, "PATCH, "}, {Post, "POST, "}, {Delete, "DELETE, "}}) {
        if (std::ranges::count(rows, method, [](size_t row) { return routeTable[row].method; }) > 0)
            allowed += names;
    }
    return allowed + "OPTIONS";
}

/// Returns the rows for a path, whatever their method. "*" stands for all paths (RFC 9110, 9.3.7).
std::vector<size_t> rowsAt(const QByteArray &path)
{
    static const auto expressions = [] {
        std::vector<QRegularExpression> all;
        for (const RouteRule &rule : routeRules())
            all.emplace_back(rule.pattern);
        return all;
    }();
    const QString text = QString::fromLatin1(path);
    std::vector<size_t> rows;
    for (size_t row = 0; row < expressions.size(); ++row) {
        if (path == "*" || expressions[row].match(text).hasMatch())
            rows.push_back(row);
    }
    return rows;
}

/// Returns the longest beginning of a path that is a resource or a collection. Returns nothing if a name is invalid.
std::optional<ResourcePath> resourceIn(QByteArrayView path)
{
    auto resource = ResourcePath::parse(path);
    if (resource)
        return *std::move(resource);
    const qsizetype slash = path.lastIndexOf('/');
    return resource.error().status == 404 && slash > 0 ? resourceIn(path.first(slash)) : std::nullopt;
}

/// Returns why a path stands for nothing: 400 if it is that of a resource or a file with an invalid name, else 404.
Problem whyUnknown(const QByteArray &path)
{
    if (path.startsWith("/health") || path == "/live" || path == "/ping" || path == "/ready")
        return unknownPath("to check a node, use /readyz or /livez.");
    const QByteArrayView file(path.endsWith('/') ? "/config/" : "/config");
    if (path.endsWith(file)) {
        const auto owner = ResourcePath::parse(path.chopped(file.size() - 1));
        if (!owner && owner.error().status == 400)
            return owner.error();
    }
    const auto resource = ResourcePath::parse(path);
    return resource ? unknownPath("GET / lists the paths.") : resource.error();
}

} // namespace

QByteArrayList Route::paths() const
{
    return expandPattern(pattern);
}

std::span<const Route> routes()
{
    return routeTable;
}

std::vector<RouteRule> routeRules()
{
    std::vector<RouteRule> rules;
    for (const Route &route : routeTable) {
        const bool isGet = route.method == Route::Method::Get;
        rules.push_back({expressionOf(route), {route.method, isGet ? Route::Method::Head : route.method}});
    }
    return rules;
}

QByteArrayList essentialRequests()
{
    QByteArrayList requests;
    for (const Route &route : routeTable) {
        const QByteArray path(route.pattern);
        if (route.access == Access::Members)
            requests += "POST " + path;
        else if (path == "/livez" || path == "/readyz" || path == "/metrics")
            requests += QByteArrayList{"GET " + path, "HEAD " + path};
    }
    return requests;
}

const QByteArrayList &routeLabels()
{
    static const auto labels = [] {
        QByteArrayList all{"other", "waiting"};
        for (const Route &route : routeTable)
            all.append(route.label);
        return all;
    }();
    return labels;
}

RouteMatch matchRoute(std::optional<size_t> rule, const QByteArray &path)
{
    static const auto labelOfRow = [] { // Rows with the same label share the first index.
        std::array<size_t, routeTable.size()> indexes{};
        for (size_t row = 0; row < indexes.size(); ++row)
            indexes[row] = static_cast<size_t>(routeLabels().indexOf(routeTable[row].label));
        return indexes;
    }();
    RouteMatch match;
    if (!rule) {
        const std::vector<size_t> rows = rowsAt(path);
        if (rows.empty() || path == "*")
            return {.allowed = allowedMethods(rows), .problem = whyUnknown(path)};
        match.allowed = allowedMethods(rows);
        rule = rows.front();
    }
    match.route = &routeTable[*rule];
    match.label = labelOfRow[*rule];
    const Access access = match.route->access;
    if (access == Access::Resource || access == Access::Registration || access == Access::Reading
        || access == Access::ResourceOfAdministrator) {
        const bool endsInFile = QByteArrayView(match.route->pattern).endsWith("{path}"); // It may have any name.
        match.resource
            = resourceIn(endsInFile ? path.left(path.indexOf("/files/", QByteArrayView("/app/").size())) : path);
        if (!match.resource)
            return {.problem = whyUnknown(path)};
    }
    return match;
}

RouteMatch matchRoute(const Request &request)
{
    const QByteArray &path = request.target.path;
    const bool isDryRun = request.rule && isDryRunPath(path);
    RouteMatch match = matchRoute(request.rule, isDryRun ? withoutDryRunPrefix(path).toByteArray() : path);
    if (match.route && match.route->access == Access::Consul) {
        if (const auto &query = match.consulQuery.emplace(ConsulQuery::parse(request.target)))
            match.resource = query->scope;
    }
    return match;
}

} // namespace nesoi
