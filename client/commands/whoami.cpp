// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/output.h"
#include "commands/common/command.h"
#include "commands/common/requester.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

int showCaller(CommonOptions &common)
{
    Requester requester(common);
    const std::optional<std::string> text = requester.read("/");
    if (!text)
        return requester.exitCode();
    if (common.printsJson) {
        printBody(*text);
        return Success;
    }
    const ConfigValue index = parseResponse(*text);
    const ConfigValue &token = index.at("token");
    if (token.type != ConfigValue::Type::Object) {
        log("The node names no token. A node without a cluster key is open, and allows everything.");
        return Success;
    }
    std::vector<std::vector<std::string>> rows;
    for (const auto &[label, name] :
         {std::pair("Token:", "name"), std::pair("Subject:", "subject"), std::pair("Expires:", "expires")}) {
        if (const ConfigValue *value = token.find(name))
            rows.push_back({label, value->text});
    }
    std::vector<std::string> others;
    for (const ConfigValue &name : index.at("other_tokens").children)
        others.push_back(name.text);
    if (!others.empty())
        rows.push_back({"Other tokens:", listOf(others) + " (choose one with --token-name)"});
    if (!common.context.empty())
        rows.push_back({"Context:", common.context});
    printTable(rows);
    printLines({""});
    rows = {{"PATH", "PERMISSION"}};
    for (const ConfigValue &rule : token.at("allow").children)
        rows.push_back({rule.key, rule.text});
    printTable(rows);
    return Success;
}

} // namespace

Command makeWhoamiCommand(CommonOptions &common)
{
    Command command;
    command.name = "whoami";
    command.summary = "Shows the name and the permissions of your token";
    command.examples = {{"Check a token", "nesoi whoami"}};
    command.run = [&common] { return showCaller(common); };
    return command;
}

} // namespace nesoi::client
