// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"
#include "base/document.h"
#include "base/output.h"
#include "commands/common/options.h"
#include "commands/common/requester.h"
#include "common/api/status/statustype.h"

#include <algorithm>
#include <memory>

namespace nesoi::client
{

namespace
{

/// Ends only the warnings that it prints, even if another one appears meanwhile.
int acknowledgeWarnings(CommonOptions &common, const std::string &path)
{
    Requester requester(common);
    const std::optional<std::string> text = requester.read("/status?path=" + percentEncoded(path));
    if (!text)
        return requester.exitCode();
    const ConfigValue status = parseResponse(*text);
    std::string until;
    std::vector<std::string> lines;
    for (const ConfigValue &entry : status.at("entries").children) {
        const std::string &type = entry.at("type").text;
        if (isAcknowledgeable(parseStatusType(type))) {
            until = std::max(until, entry.at("since").text);
            lines.push_back("acknowledged " + type + " of " + shortTime(entry.at("since").text) + " UTC");
        }
    }
    if (lines.empty()) {
        if (requester.read(path))
            log(path + " has no warning to acknowledge.");
        return requester.exitCode();
    }
    const std::string body = printCompact(jsonObject({{"until", jsonString(until)}}));
    const auto stored = requester.send(commandRequest("PUT", path + "/acknowledgement", body), true);
    if (requester.status() == 404) // Compat(0.3.0): These nodes lack the route.
        return logError("This node cannot acknowledge warnings: upgrade all nodes to 0.4.0.");
    if (stored)
        common.printsJson ? printBody(*stored) : printLines(lines);
    return requester.exitCode();
}

} // namespace

Command makeAcknowledgeCommand(CommonOptions &common)
{
    const auto path = std::make_shared<std::string>();
    Command command;
    command.name = "acknowledge";
    command.synonyms = {"ack", "dismiss"};
    command.summary = "Ends the warnings about past changes, such as a rollback";
    command.options = {pathArgument(*path, "Such as /app/shop, or /cluster after a restore", {"/app/*", "/cluster"}),
                       reasonOption(common)};
    command.examples = {{"Clear the status after you have reviewed an emergency", "nesoi acknowledge /app/shop"}};
    command.check = [path]() -> std::optional<Error> {
        if (std::optional<Error> problem = normalizeResourcePath("acknowledge", *path))
            return problem;
        if (!namesApplication(*path) && *path != "/cluster")
            return wrongValue("acknowledge needs an application, such as /app/shop, or /cluster", *path);
        return std::nullopt;
    };
    command.run = [path, &common] { return acknowledgeWarnings(common, *path); };
    return command;
}

} // namespace nesoi::client
