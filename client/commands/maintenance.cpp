// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/output.h"
#include "commands/common/options.h"
#include "commands/common/requester.h"
#include "net/copies.h"

#include <cstdio>
#include <memory>
#include <utility>

namespace nesoi
{

namespace
{

int disableHost(CommonOptions &common, const std::string &path)
{
    Requester requester(common);
    const std::optional<std::string> text = requester.write("PUT", path + "/maintenance", "{}");
    if (!text)
        return requester.exitCode();
    if (common.printsJson)
        printBody(*text);
    else
        std::printf("%s is out of service\n", path.c_str());
    return requester.exitCode();
}

/// Also succeeds if the host exists and was in service.
int enableHost(CommonOptions &common, const std::string &path)
{
    Requester requester(common);
    HttpRequest request = commandRequest("DELETE", withCopies(path + "/maintenance", common.nodes));
    request.needsCurrentData = true; // A stale node may not know that the host is out of service.
    if (!requester.send(std::move(request), true))
        return requester.exitCode();
    if (requester.status() == 404 && !requester.isRepeated() && !requester.read(path))
        return requester.exitCode();
    if (!common.printsJson)
        std::printf("%s is back in service\n", path.c_str());
    return requester.exitCode();
}

Command hostCommand(CommonOptions &common, const char *name, int (*run)(CommonOptions &, const std::string &path))
{
    const auto path = std::make_shared<std::string>();
    Command command;
    command.name = name;
    command.options
        = {pathArgument(*path, "Such as /srv/shop/web1", {"/srv/*/*"}), reasonOption(common), copiesOption(common)};
    command.check = [path, name]() -> std::optional<Error> {
        if (std::optional<Error> problem = normalizeResourcePath(name, *path))
            return problem;
        if (!namesHost(*path))
            return wrongValue(std::string(name) + " needs a host, such as /srv/shop/web1", *path);
        return std::nullopt;
    };
    command.run = [path, run, &common] { return run(common, *path); };
    return command;
}

} // namespace

Command makeDisableCommand(CommonOptions &common)
{
    Command command = hostCommand(common, "disable", disableHost);
    command.summary = "Takes a host out of service, regardless of its heartbeats";
    command.examples = {{"Keep requests away from a host", "nesoi disable /srv/shop/web1 --reason \"new disk\""}};
    return command;
}

Command makeEnableCommand(CommonOptions &common)
{
    Command command = hostCommand(common, "enable", enableHost);
    command.summary = "Puts a host back in service";
    command.examples = {{"End the maintenance of a host", "nesoi enable /srv/shop/web1"}};
    return command;
}

} // namespace nesoi
