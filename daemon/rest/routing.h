// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/httpmetrics.h"
#include "resource/problem.h"
#include "resource/resourcepath.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace nesoi
{

/// What the path of a request stands for.
struct RouteMatch {
    Route route = Route::Other;
    /// The resource or collection; of HookDeliveries and HookTest, the web-hook; of History, the resource; of
    /// ConfigFile, the application. Nothing for other routes.
    std::optional<ResourcePath> path{};
    QByteArray version{}; ///< Of History: an ETag or "previous"; empty: all versions.
    bool isOfFile = false; ///< The path is /app/NAME/config, or its history.
    std::optional<Problem> problem{}; ///< Why the path stands for nothing. The route is Other.
};

/// path: Target::path.
[[nodiscard]] RouteMatch matchRoute(const QByteArray &path);

/// Returns the methods of a route in the format of Allow.
[[nodiscard]] QByteArrayView methodsOf(Route route);

} // namespace nesoi
