// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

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

} // namespace

Command makeEnableCommand(CommonOptions &common)
{
    const auto path = std::make_shared<std::string>();
    Command command;
    command.name = "enable";
    command.summary = "Puts a host back in service";
    command.options
        = {pathArgument(*path, "Such as /srv/shop/web1", {"/srv/*/*"}), reasonOption(common), copiesOption(common)};
    command.examples = {{"End the maintenance of a host", "nesoi enable /srv/shop/web1"}};
    command.check = [path] { return normalizeHostPath("enable", *path); };
    command.run = [path, &common] { return enableHost(common, *path); };
    return command;
}

} // namespace nesoi
