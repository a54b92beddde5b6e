// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/hosts.h"
#include "base/apipath.h"
#include "base/output.h"
#include "config/rolloutstate.h"

#include <fnmatch.h>

#include <set>
#include <utility>

namespace nesoi
{

namespace
{

/// Returns null if the request fails.
ConfigValue fetchValue(EventLoop &loop, Nodes &nodes, const std::string &path)
{
    HttpRequest request;
    request.url = path;
    const HttpResponse response = sendAndWait(loop, nodes, std::move(request));
    return response.status == 200 ? parseResponse(response.body) : ConfigValue();
}

/// Returns the services whose hosts may use an application.
std::set<std::string> findServices(EventLoop &loop, Nodes &nodes, const std::string &application)
{
    std::set<std::string> services{application}; // A token may read this one without the right to search.
    const std::string search = "/search?path=/srv&limit=1000&q=/app/" + application;
    for (std::string after;;) {
        const ConfigValue page
            = fetchValue(loop, nodes, after.empty() ? search : withParameter(search, "after=" + after));
        for (const ConfigValue &found : memberOf(page, "resources").children)
            services.insert(nameInPath(memberOf(found, "path").text));
        const std::string next = memberOf(page, "next").text;
        if (next.empty() || next == std::exchange(after, next))
            return services;
    }
}

bool isVersionOfApplication(const std::string &path, const std::string &version)
{
    return matchesPath(path, {"/app/*"}) && fnmatch("[0-9]*-*-* *:*:*", version.c_str(), 0) == 0;
}

} // namespace

std::map<std::string, std::string> usedApplications(const ConfigValue &host)
{
    std::map<std::string, std::string> versions;
    for (const ConfigValue &used : memberOf(host, host_attribute::used).children) {
        if (isVersionOfApplication(used.key, used.text))
            versions[used.key] = used.text;
    }
    return versions;
}

std::map<std::string, RefusedVersion> refusedApplications(const ConfigValue &host)
{
    constexpr std::size_t maxDetail = 200;
    std::map<std::string, RefusedVersion> refusals;
    for (const ConfigValue &refused : memberOf(host, host_attribute::refused).children) {
        const std::string &version = memberOf(refused, "version").text;
        if (isVersionOfApplication(refused.key, version))
            refusals[refused.key]
                = {memberOf(refused, "cause").text, memberOf(refused, "detail").text.substr(0, maxDetail), version};
    }
    return refusals;
}

void warnOfOldHosts(EventLoop &loop, Nodes &nodes, const std::string &application)
{
    constexpr int maxNamed = 5;
    int count = 0;
    std::string names;
    for (const std::string &service : findServices(loop, nodes, application)) {
        const ConfigValue hosts = fetchValue(loop, nodes, "/srv/" + service + "?alive=true");
        for (const ConfigValue &host : hosts.children) {
            const bool isOld = usedApplications(host).contains("/app/" + application)
                && printCompact(memberOf(host, host_attribute::fileSupport)) != "1";
            if (isOld && ++count <= maxNamed)
                names += (names.empty() ? "/srv/" : ", /srv/") + service + '/' + host.key;
        }
    }
    if (count > maxNamed)
        names += " and " + std::to_string(count - maxNamed) + " more";
    if (count > 0)
        log("Warning: An old `nesoi run` writes the values as JSON instead of this file. Upgrade nesoi on " + names
            + '.');
}

} // namespace nesoi
