// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"

#include <fnmatch.h>

#include <algorithm>

namespace nesoi::client
{

bool matchesPath(std::string_view path, std::initializer_list<std::string_view> patterns)
{
    std::string bare(path.substr(0, path.find('?')));
    if (bare.ends_with('/'))
        bare.pop_back();
    return std::ranges::any_of(patterns, [&](std::string_view pattern) {
        return fnmatch(std::string(pattern).c_str(), bare.c_str(), FNM_PATHNAME) == 0;
    });
}

bool isConfigPath(std::string_view path)
{
    return matchesPath(path, {"/app/*/config", "/app/*/config/history/*"});
}

bool isSchemaPath(std::string_view path)
{
    return matchesPath(path, {"/app/*/schema"});
}

bool hasOwnHistory(std::string_view path)
{
    return matchesPath(path,
                       {"/app/*", "/app/*/schema", "/srv/*/*", "/srv/*/*/maintenance", "/*/*/web-hooks/*", "/tokens/*",
                        "/policies/*", "/prefix-hooks/*/*"})
        && !matchesPath(path, {"/srv/*/web-hooks"}) && path.find_first_of("?#") == std::string_view::npos;
}

std::string resourceOfPath(std::string_view path)
{
    path = path.substr(0, path.find('?'));
    path.remove_suffix(path.size() > 1 && path.ends_with('/') ? 1 : 0);
    return std::string(matchesPath(path, {"/app/*/config"}) ? path.substr(0, path.rfind('/')) : path);
}

std::string nameInPath(std::string_view path)
{
    path.remove_prefix(path.find('/', 1) + 1);
    return std::string(path.substr(0, path.find_first_of("/?")));
}

std::string withParameter(const std::string &path, const std::string &parameter)
{
    return path + (path.contains('?') ? '&' : '?') + parameter;
}

bool hasParameter(std::string_view path, const std::string &name)
{
    return path.contains('?' + name + '=') || path.contains('&' + name + '=');
}

std::optional<std::string> versionName(std::string_view etag)
{
    if (etag.size() >= 2 && etag.starts_with('"') && etag.ends_with('"'))
        etag = etag.substr(1, etag.size() - 2);
    if (etag.empty() || etag.find_first_not_of("0123456789abcdef-") != std::string_view::npos)
        return std::nullopt;
    return std::string(etag);
}

} // namespace nesoi::client
