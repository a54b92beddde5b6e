// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"
#include "base/output.h"
#include "commands/common/options.h"
#include "commands/common/requester.h"
#include "common/api/instances/hostattributes.h"
#include "net/copies.h"
#include "net/hostdifferences.h"
#include "net/refusal.h"

#include <algorithm>
#include <cstdio>
#include <memory>
#include <utility>

namespace nesoi::client
{

namespace
{

struct MaintenanceArguments {
    std::string path;
    bool isForced = false;
};

void logRemainingHosts(CommonOptions &common, const std::string &service)
{
    // Only a client that may read all hosts gets a difference.
    const HttpResponse response = sendAndWait(common.nodes, commandRequest("GET", service + "?alive=true&since="));
    if (response.status != 200)
        return log("It is unknown how many hosts of " + service + " remain in service. " + problemOf(response));
    const ConfigValue body = parseResponse(response.body);
    const bool isWhole = HostDifferences::isDifference(body);
    const auto &hosts = (isWhole ? body.at("hosts") : body).children;
    const auto held = std::ranges::count_if(hosts, isHeldHost);
    log(std::to_string(hosts.size()) + (hosts.size() == 1 ? " host of " : " hosts of ") + service
        + (hosts.size() == 1 ? " remains" : " remain") + " in service"
        + (held > 0 ? " (" + std::to_string(held) + " expired, but held by the floor)" : "")
        + (isWhole ? "." : ", as far as you may read them.")
        + (hosts.empty() ? " To put all back, run nesoi enable " + service + '.' : ""));
}

int disableHost(CommonOptions &common, const MaintenanceArguments &arguments)
{
    const auto &[path, isForced] = arguments;
    Requester requester(common);
    const auto text = requester.write("PUT", path + (isForced ? "/maintenance?force=true" : "/maintenance"), "{}");
    if (text && common.printsJson)
        printBody(*text);
    else if (text)
        printLines({path + " is out of service"});
    if (text || requester.status() == 409)
        logRemainingHosts(common, path.substr(0, path.rfind('/')));
    return requester.exitCode();
}

/// Also succeeds if the host exists and was in service.
int enableHost(CommonOptions &common, Requester &requester, const std::string &path)
{
    HttpRequest request = commandRequest("DELETE", withCopies(path + "/maintenance", common.nodes));
    request.needsCurrentData = true; // A stale node may not know that the host is out of service.
    if (!requester.send(std::move(request), true))
        return requester.exitCode();
    if (requester.status() == 404 && !requester.read(path))
        return requester.exitCode();
    if (!common.printsJson)
        std::printf("%s is back in service\n", path.c_str());
    return requester.exitCode();
}

/// Goes on after a refusal, because each host that returns helps.
int enableService(CommonOptions &common, Requester &requester, const std::string &service)
{
    const auto list = requester.send(comparisonRequest("/maintenance?prefix=" + service + '/'));
    if (!list)
        return requester.exitCode();
    const ConfigValue entries = parseResponse(*list);
    int exitCode = Success;
    for (const ConfigValue &entry : entries.children) {
        const std::string host = entry.key.substr(0, entry.key.rfind('/'));
        if (namesHost(host) && host.starts_with(service + '/'))
            exitCode = std::max(exitCode, enableHost(common, requester, host));
        if (requester.status() == 0)
            break;
    }
    if (!entries.children.empty())
        return exitCode;
    const auto first = requester.read(service + "?limit=1");
    if (first && parseResponse(*first).children.empty())
        return logError(service + " has no hosts: nesoi get /srv lists the services.");
    if (first)
        log("No host of " + service + " is out of service.");
    return requester.exitCode();
}

} // namespace

Command makeDisableCommand(CommonOptions &common)
{
    const auto arguments = std::make_shared<MaintenanceArguments>();
    Command command;
    command.name = "disable";
    command.synonyms = {"cordon", "drain", "maint", "maintenance"};
    command.summary = "Takes a host out of service, regardless of its heartbeats";
    command.options = {pathArgument(arguments->path, "Such as /srv/shop/web1", {"/srv/*/*"}),
                       {"--force", &arguments->isForced, "Do it even if the service falls below its floor"},
                       reasonOption(common),
                       copiesOption(common)};
    command.examples = {{"Keep requests away from a host", "nesoi disable /srv/shop/web1 --reason \"new disk\""}};
    command.check = [arguments]() -> std::optional<Error> {
        std::optional<Error> problem = normalizeResourcePath("disable", arguments->path);
        if (problem || namesHost(arguments->path))
            return problem;
        return wrongValue("disable needs a host, such as /srv/shop/web1", arguments->path);
    };
    command.run = [arguments, &common] { return disableHost(common, *arguments); };
    return command;
}

Command makeEnableCommand(CommonOptions &common)
{
    const auto path = std::make_shared<std::string>();
    Command command;
    command.name = "enable";
    command.synonyms = {"uncordon", "undrain"};
    command.summary = "Puts a host back in service, or all hosts of a service";
    command.options = {pathArgument(*path, "Such as /srv/shop/web1 or /srv/shop", {"/srv/*", "/srv/*/*"}),
                       reasonOption(common), copiesOption(common)};
    command.examples = {{"End the maintenance of a host", "nesoi enable /srv/shop/web1"},
                        {"Put a whole service back", "nesoi enable /srv/shop"}};
    command.check = [path]() -> std::optional<Error> {
        std::optional<Error> problem = normalizeResourcePath("enable", *path);
        if (problem || namesHost(*path) || matchesPath(*path, {"/srv/*"}))
            return problem;
        return wrongValue("enable needs a host or a service, such as /srv/shop/web1", *path);
    };
    command.run = [path, &common] {
        Requester requester(common);
        return (namesHost(*path) ? enableHost : enableService)(common, requester, *path);
    };
    return command;
}

} // namespace nesoi::client
