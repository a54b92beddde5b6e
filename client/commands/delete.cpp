// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/common/options.h"
#include "commands/common/requester.h"
#include "net/affectedinstances.h"

#include <cstdio>
#include <memory>

namespace nesoi
{

namespace
{

int deleteResource(CommonOptions &common, const std::string &path)
{
    Requester requester(common);
    AffectedInstances affected(common.nodes, {path});
    if (!requester.write("DELETE", path))
        return requester.exitCode();
    affected.logDeletion(path);
    if (!common.printsJson)
        std::printf("deleted %s\n", path.c_str());
    return requester.exitCode();
}

} // namespace

Command makeDeleteCommand(CommonOptions &common)
{
    const auto path = std::make_shared<std::string>();
    Command command;
    command.name = "delete";
    command.synonyms = {"del", "remove", "rm"};
    command.summary = "Deletes a resource";
    command.options = {pathArgument(*path, "Such as /app/shop", resourcePatterns()), reasonOption(common),
                       emergencyOption(common), copiesOption(common)};
    command.examples = {{"Delete an application", "nesoi delete /app/shop --reason \"moved to /app/store\""}};
    command.check = [path, &common] { return checkCopies(common, *path); };
    command.run = [path, &common] { return deleteResource(common, *path); };
    return command;
}

} // namespace nesoi
