// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/common/options.h"
#include "commands/common/requester.h"

#include <memory>

namespace nesoi::client
{

namespace
{

int exportResources(CommonOptions &common, const std::vector<std::string> &paths)
{
    std::string target = "/export";
    for (const std::string &path : paths)
        target += (target == "/export" ? "?path=" : "&path=") + path;
    return Requester(common).printResponse(target, heldBytes, false);
}

} // namespace

Command makeExportCommand(CommonOptions &common)
{
    const auto paths = std::make_shared<std::vector<std::string>>();
    Command command;
    command.name = "export";
    command.synonyms = {"backup", "dump", "snapshot"};
    command.summary = "Prints resources as a file for import";
    command.options = {pathsArgument(*paths)};
    command.examples = {
        {"Export everything", "nesoi export >all.json"},
        {"Export an application and a service", "nesoi export /app/shop /srv/shop >shop.json"},
    };
    command.run = [paths, &common] { return exportResources(common, *paths); };
    return command;
}

} // namespace nesoi::client
