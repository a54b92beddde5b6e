// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/output.h"
#include "commands/common/options.h"
#include "commands/common/requester.h"

#include <cstdio>
#include <memory>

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

} // namespace

Command makeDisableCommand(CommonOptions &common)
{
    const auto path = std::make_shared<std::string>();
    Command command;
    command.name = "disable";
    command.summary = "Takes a host out of service, regardless of its heartbeats";
    command.options
        = {pathArgument(*path, "Such as /srv/shop/web1", {"/srv/*/*"}), reasonOption(common), copiesOption(common)};
    command.examples = {{"Keep requests away from a host", "nesoi disable /srv/shop/web1 --reason \"new disk\""}};
    command.check = [path] { return normalizeHostPath("disable", *path); };
    command.run = [path, &common] { return disableHost(common, *path); };
    return command;
}

} // namespace nesoi
