// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/pathfilter.h"

#include <algorithm>

namespace nesoi
{

std::vector<QByteArray> filterPathsOf(const ResourcePath &record)
{
    if (!record.isKnown())
        return {};
    const QByteArray &text = record.text();
    if (!record.traits().isListed && record.kind() != ResourceKind::PrefixHook)
        return {text};
    std::vector<QByteArray> paths;
    for (const ResourcePath &place : record.shownAt())
        paths.push_back(place.text());
    if (!record.traits().isListed) // Released programs ask for "/", but not for the lists of a PrefixHook.
        return paths;
    for (qsizetype slash = text.lastIndexOf('/'); slash >= 0; slash = text.lastIndexOf('/', slash - 1)) {
        paths.push_back(text.first(slash + 1));
        if (slash == 0)
            break;
    }
    return paths;
}

std::vector<QByteArray> withAllBelow(std::vector<QByteArray> paths)
{
    const size_t count = paths.size();
    for (size_t i = 0; i < count; ++i) {
        if (!paths[i].endsWith('/'))
            paths.push_back(paths[i] + '/');
    }
    std::ranges::sort(paths);
    return paths;
}

bool anySelects(std::span<const QByteArray> paths, const ResourcePath &record)
{
    // Most records are below none of the paths, and this is quick to find out.
    const auto mayBeBelow = [&record](const QByteArray &path) {
        return record.text().startsWith(path) || path == ResourcePath::allHooks().text()
            || path == ResourcePath::allMaintenance().text();
    };
    if (std::ranges::none_of(paths, mayBeBelow))
        return false;
    return std::ranges::any_of(filterPathsOf(record),
                               [paths](const QByteArray &path) { return std::ranges::binary_search(paths, path); });
}

} // namespace nesoi
