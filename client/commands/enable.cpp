// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/common/options.h"
#include "commands/common/requester.h"
#include "net/copies.h"
#include "net/refusal.h"

#include <cstdio>
#include <memory>

namespace nesoi
{

namespace
{

/// Also succeeds if the host exists and was in service.
int enableHost(CommonOptions &common, const std::string &path)
{
    Requester requester(common);
    const HttpResponse response = sendAndWait(
        requester.loop(), common.nodes, commandRequest("DELETE", withCopies(path + "/maintenance", common.nodes)));
    if (response.status / 100 != 2 && response.status != 404) {
        logRefusal(response, "");
        return response.status == 0 ? NoNode : Failure;
    }
    if (response.status == 404 && !response.isRepeated && !requester.read(path))
        return requester.exitCode();
    if (!common.printsJson)
        std::printf("%s is back in service\n", path.c_str());
    return response.status == 404 || confirmCopies(response, common.nodes) ? Success : Failure;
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
