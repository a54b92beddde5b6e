// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/streams/eventfilter.h"

#include "resource/pathfilter.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// Parses a path for EventFilter::paths. Returns nothing if it is invalid.
std::optional<QByteArray> canonical(const QByteArray &path)
{
    if (path == "/")
        return path;
    const auto parsed = ResourcePath::parse(path);
    if (!parsed)
        return std::nullopt;
    const bool isBelow = path.endsWith('/') && !parsed->listsPaths(); // Its members are below it.
    return isBelow ? parsed->text() + '/' : parsed->text();
}

} // namespace

Result<EventFilter, Problem> EventFilter::of(const Target &target)
{
    EventFilter filter;
    for (const auto &[name, value] : target.query) {
        if (name != "path")
            continue;
        auto path = canonical(value);
        if (!path)
            return badParameter("path",
                                "the path of a resource or a collection, such as /app/NAME or /srv/NAME, or end in a "
                                "slash for all that is below, such as /srv/");
        filter.paths.push_back(*std::move(path));
        if (filter.paths.size() > maxPaths)
            return Problem{400, "bad-query",
                           "?path may be given " + QByteArray::number(qsizetype(maxPaths))
                               + " times at most: ask for a collection or for all that is below it, such as /srv/."};
    }
    const auto refreshes = target.flag("refreshes");
    if (!refreshes)
        return refreshes.error();
    filter.refreshes = *refreshes;
    if (filter.paths.empty())
        filter.paths.emplace_back("/");
    std::ranges::sort(filter.paths);
    const auto doubles = std::ranges::unique(filter.paths);
    filter.paths.erase(doubles.begin(), doubles.end());
    return filter;
}

bool EventFilter::wants(const LiveEvent &event) const
{
    return wantsAtPath(event) && anySelects(paths, event.record->path());
}

} // namespace nesoi
