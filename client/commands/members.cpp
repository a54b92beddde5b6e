// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/output.h"
#include "commands/common/command.h"
#include "commands/common/requester.h"

#include <unistd.h>

#include <cstdio>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

namespace
{

struct MembersOptions {
    bool showsIds = false;
    std::optional<std::string> idToRemove;
};

std::string checkNodeId(const std::string &id)
{
    constexpr std::size_t digits = 16;
    const bool isValid = id.size() == digits && id.find_first_not_of("0123456789abcdef") == std::string::npos;
    return isValid ? "" : "Use an id that nesoi members --ids shows, not \"" + id + '"';
}

int removeNode(CommonOptions &common, const std::string &id)
{
    Requester requester(common);
    if (requester.send(commandRequest("DELETE", "/cluster/members/" + id)) && !common.printsJson)
        std::printf("removed %s\n", id.c_str());
    return requester.exitCode();
}

int showMembers(CommonOptions &common, bool showsIds)
{
    Requester requester(common);
    const std::optional<std::string> text = requester.read("/cluster");
    if (!text)
        return requester.exitCode();
    const ConfigValue cluster = parseResponse(*text);
    if (common.printsJson || cluster.type != ConfigValue::Type::Object) {
        printBody(*text);
        return Success;
    }
    const std::string leader = cluster.at("leader").text;
    const std::string self = cluster.at("self").at("id").text;
    std::vector<std::vector<std::string>> rows{{"ID", "ADDRESS", "STATE", "VERSION", "ROLE"}};
    for (const ConfigValue &node : cluster.at("members").children) {
        const std::string id = node.at("id").text;
        rows.push_back({id, node.at("address").text, node.at("state").text, node.at("version").text,
                        std::string(id == leader ? "leader" : "") + (id == leader && id == self ? ", " : "")
                            + (id == self ? "sends this list" : "")});
    }
    // Compat(0.2.0): Scripts count the columns, and the last one has any number of words. So there is no room for ids.
    if (!showsIds && isatty(STDOUT_FILENO) == 0) {
        for (std::vector<std::string> &row : rows)
            row.erase(row.begin());
    }
    printTable(rows);
    for (const ConfigValue &node : cluster.at("members").children) {
        // A node that is not ready announces the lowest priority.
        if (node.at("state").text == "alive" && node.at("priority").text == "-1000")
            log(node.at("address").text + " does not seem to be ready: its /readyz says why.");
    }
    return Success;
}

} // namespace

Command makeMembersCommand(CommonOptions &common)
{
    const auto options = std::make_shared<MembersOptions>();
    Command command;
    command.name = "members";
    command.synonyms = {"cluster", "leader", "nodes", "peers"};
    command.summary = "Shows the nodes of the cluster, or removes a dead one";
    command.options = {
        {.synopsis = "--ids",
         .target = &options->showsIds,
         .help = "Shows the ids, also if the output is not a terminal"},
        {.synopsis = "--remove ID",
         .target = &options->idToRemove,
         .help = "Removes a dead node, so that it no longer counts\ntowards the majority. Never remove a node that "
                 "is\nstill running behind a network partition",
         .excludes = {"--ids"},
         .checkValue = checkNodeId},
    };
    command.examples = {
        {"Ask the node on this machine", "nesoi members"},
        {"Ask another node", "nesoi members --node http://10.0.0.2:6553"},
        {"Remove a dead node that will not return", "nesoi members --remove 5f0c3a9e11d24b07"},
    };
    command.run = [options, &common] {
        return options->idToRemove ? removeNode(common, *options->idToRemove) : showMembers(common, options->showsIds);
    };
    return command;
}

} // namespace nesoi::client
