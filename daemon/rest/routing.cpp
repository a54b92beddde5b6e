// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/routing.h"

namespace nesoi
{

namespace
{

using Kind = ResourcePath::Kind;

Route routeOf(Kind kind)
{
    switch (kind) {
    case Kind::Applications:
        return Route::Applications;
    case Kind::Application:
        return Route::Application;
    case Kind::Services:
        return Route::Services;
    case Kind::Service:
        return Route::Service;
    case Kind::Host:
        return Route::Host;
    case Kind::Hooks:
        return Route::Hooks;
    case Kind::Hook:
        return Route::Hook;
    case Kind::AllHooks:
        return Route::AllHooks;
    case Kind::Tokens:
        return Route::Tokens;
    case Kind::Token:
        return Route::Token;
    }
    return Route::Other;
}

Route fixedRoute(QByteArrayView path)
{
    if (path == "/")
        return Route::Index;
    if (path.size() > 1 && path.endsWith('/'))
        path.chop(1);
    if (path == "/cluster")
        return Route::Cluster;
    if (path == "/cluster/compare")
        return Route::Compare;
    if (path == "/cluster/hooks")
        return Route::HookPeers;
    if (path == "/cluster/history")
        return Route::HistoryPeers;
    if (path == "/history")
        return Route::AllHistory;
    if (path == "/export")
        return Route::Export;
    if (path == "/import")
        return Route::Import;
    if (path == "/search")
        return Route::Search;
    if (path == "/discovery/prometheus")
        return Route::Discovery;
    if (path == "/events")
        return Route::Events;
    if (path == "/livez")
        return Route::Livez;
    if (path == "/readyz")
        return Route::Readyz;
    if (path == "/metrics")
        return Route::Metrics;
    return Route::Other;
}

/// Finds the other paths of a web-hook, …/web-hooks/HOOK/deliveries and …/test. They are not writable resources.
std::optional<RouteMatch> findHookPart(QByteArrayView path)
{
    if (path.endsWith('/'))
        path.chop(1);
    const qsizetype slash = path.lastIndexOf('/');
    const QByteArrayView part = path.sliced(slash + 1);
    const Route route = part == "deliveries" ? Route::HookDeliveries : part == "test" ? Route::HookTest : Route::Other;
    if (route == Route::Other || slash < 1 || path[slash - 1] == '/')
        return std::nullopt;
    const auto hook = ResourcePath::parse(path.first(slash));
    if (!hook || hook->kind() != Kind::Hook)
        return std::nullopt;
    return RouteMatch{.route = route, .path = *hook};
}

/// Finds a resource, a collection or /app/NAME/config.
RouteMatch findResource(QByteArrayView path)
{
    auto resource = ResourcePath::parse(path);
    if (resource)
        return {.route = routeOf(resource->kind()), .path = *std::move(resource)};
    const QByteArrayView part(path.endsWith('/') ? "config/" : "config");
    if (path.endsWith(part) && path.chopped(part.size()).endsWith('/')) {
        auto application = ResourcePath::parse(path.chopped(part.size()));
        if (!application && application.error().status == 400)
            return {.problem = application.error()};
        if (application && application->kind() == Kind::Application)
            return {.route = Route::ConfigFile, .path = *std::move(application), .isOfFile = true};
    }
    return {.problem = resource.error()};
}

/// Finds …/history and …/history/VERSION of a resource.
std::optional<RouteMatch> findHistory(QByteArrayView path)
{
    constexpr QByteArrayView part("/history");
    if (path.endsWith('/'))
        path.chop(1);
    const qsizetype slash = path.lastIndexOf('/');
    for (const qsizetype end : {path.size(), slash}) { // Without and with a version.
        if (end <= part.size() || !path.first(end).endsWith(part) || path[end - part.size() - 1] == '/')
            continue;
        const RouteMatch resource = findResource(path.first(end - part.size()));
        if (resource.path && resource.path->isRecord())
            return RouteMatch{.route = Route::History,
                              .path = resource.path,
                              .version = end == slash ? path.sliced(slash + 1).toByteArray() : QByteArray(),
                              .isOfFile = resource.isOfFile};
    }
    return std::nullopt;
}

} // namespace

RouteMatch matchRoute(const QByteArray &path)
{
    if (const Route route = fixedRoute(path); route != Route::Other)
        return {.route = route};
    if (auto part = findHookPart(path))
        return *std::move(part);
    if (auto history = findHistory(path))
        return *std::move(history);
    return findResource(path);
}

QByteArrayView methodsOf(Route route)
{
    switch (route) {
    case Route::Application:
    case Route::Host:
    case Route::Hook:
    case Route::Token:
        return "GET, HEAD, PUT, DELETE, OPTIONS";
    case Route::ConfigFile:
        return "GET, HEAD, PUT, OPTIONS";
    case Route::Hooks:
        return "GET, HEAD, POST, OPTIONS";
    case Route::HookTest:
    case Route::Import:
    case Route::Compare:
    case Route::HookPeers:
    case Route::HistoryPeers:
        return "POST, OPTIONS";
    case Route::Other:
        return "GET, HEAD, PUT, POST, DELETE, OPTIONS";
    default:
        return "GET, HEAD, OPTIONS";
    }
}

} // namespace nesoi
