// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/access/accesscontrol.h"
#include "rest/consul/consulquery.h"
#include "rest/handlers/handlers.h"

#include <QByteArrayList>

#include <optional>
#include <span>

namespace nesoi
{

/// One row of the route table.
struct Route {
    using Method = QHttpServerRequest::Method;
    using Handler = std::optional<Response> (*)(const ApiCall &);

    static constexpr qint64 upload = -1; ///< For maxBody: an Upload, which may be as large as all data.

    /// A constructor and not an aggregate, so that a row without its Access does not compile.
    constexpr Route(Method ofRequest, const char *path, Access needed, Handler function, qint64 largestBody = 0,
                    const char *nameInMetrics = nullptr)
        : method(ofRequest)
        , pattern(path)
        , access(needed)
        , handler(function)
        , maxBody(largestBody)
        , label(nameInMetrics ? nameInMetrics : path)
    {
    }

    /// Returns the pattern with {subject} and {resource} replaced in all ways. These are the paths in OpenAPI.
    [[nodiscard]] QByteArrayList paths() const;

    Method method; ///< GET includes HEAD.
    /// {subject} stands for an application or a service, {resource} for all that has versions, {path} for all
    /// that follows, and any other placeholder for one segment. The patterns of two rows are equal, or no path matches
    /// both.
    const char *pattern;
    Access access;
    Handler handler;
    qint64 maxBody; ///< Allowance::maxBody.
    const char *label; ///< In the metrics.
};

[[nodiscard]] std::span<const Route> routes();
/// Returns the rules for QHttpServer, in the order of routes().
[[nodiscard]] std::vector<RouteRule> routeRules();

/// Returns the requests that a full node still serves, for Reserve::setEssential().
[[nodiscard]] QByteArrayList essentialRequests();

/// Returns the names of routes in the metrics. Handling::route is an index into them.
[[nodiscard]] const QByteArrayList &routeLabels();
inline constexpr size_t waitingLabel = 1; ///< Of a read that had to wait.

/// What a request stands for.
struct RouteMatch {
    /// The row that QHttpServer has picked. Otherwise the first row with this path, or null if there is none.
    const Route *route = nullptr;
    size_t label = 0; ///< Index into routeLabels().
    /// If QHttpServer has picked no row: the methods that the path takes, in the format of Allow.
    QByteArray allowed{};
    std::optional<ResourcePath> resource{}; ///< ApiCall::resource.
    std::optional<Problem> problem{}; ///< Why there is no route.
    std::optional<Result<ConsulQuery, Problem>> consulQuery{}; ///< ApiCall::consulQuery.
};

/// rule: Request::rule. path: Target::path.
[[nodiscard]] RouteMatch matchRoute(std::optional<size_t> rule, const QByteArray &path);
/// The same for a whole request. For Access::Consul it also parses the query, whose scope becomes the resource.
[[nodiscard]] RouteMatch matchRoute(const Request &request);

} // namespace nesoi
