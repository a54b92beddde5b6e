// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/output.h"
#include "commands/common/command.h"
#include "commands/common/requester.h"

#include <string>
#include <vector>

namespace nesoi
{

namespace
{

int showMembers(CommonOptions &common)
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
    const std::string leader = memberOf(cluster, "leader").text;
    const std::string self = memberOf(memberOf(cluster, "self"), "id").text;
    std::vector<std::vector<std::string>> rows{{"ADDRESS", "STATE", "VERSION", "ROLE"}};
    for (const ConfigValue &node : memberOf(cluster, "members").children) {
        const std::string id = memberOf(node, "id").text;
        rows.push_back({memberOf(node, "address").text, memberOf(node, "state").text, memberOf(node, "version").text,
                        std::string(id == leader ? "leader" : "") + (id == leader && id == self ? ", " : "")
                            + (id == self ? "sends this list" : "")});
    }
    printTable(rows);
    for (const ConfigValue &node : memberOf(cluster, "members").children) {
        // A node that is not ready announces the lowest priority.
        if (memberOf(node, "state").text == "alive" && memberOf(node, "priority").text == "-1000")
            log(memberOf(node, "address").text
                + " is not ready, unless it has --priority -1000. Its /readyz says why.");
    }
    return Success;
}

} // namespace

Command makeMembersCommand(CommonOptions &common)
{
    Command command;
    command.name = "members";
    command.synonyms = {"nodes"};
    command.summary = "Shows the nodes of the cluster";
    command.examples = {
        {"Ask the node on this machine", "nesoi members"},
        {"Ask another node", "nesoi members --node http://10.0.0.2:6553"},
    };
    command.run = [&common] { return showMembers(common); };
    return command;
}

} // namespace nesoi
