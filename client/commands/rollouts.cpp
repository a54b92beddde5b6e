// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/output.h"
#include "commands/common/options.h"
#include "net/historypages.h"
#include "rollout/rolloutreport.h"

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

namespace nesoi::client
{

namespace
{

struct RolloutListOptions {
    std::string path = "/app";
    int limit = 20; ///< Upper limit for the number of rollouts that have ended
};

// An entry is an element of the response to GET /history?rollouts=only.

bool isEntryInProgress(const ConfigValue &entry)
{
    return isStateInProgress(entry.at("rollout").at("state").text);
}

/// Returns what a proposal waits for, or why a rollout has failed.
std::string causeOfEntry(const ConfigValue &entry)
{
    const ConfigValue &rollout = entry.at("rollout");
    if (const ConfigValue *failure = rollout.find("failure")) {
        const RolloutHost host = RolloutHost::parse(*failure);
        return (host.blamedPath().empty() ? "" : host.path + ": ") + describeFailure(host);
    }
    if (parseProposalState(rollout.at("state").text) == ProposalState::Waiting && rollout.at("approvals").text != "0")
        return std::to_string(entry.at("approved_by").children.size()) + " of " + rollout.at("approvals").text
            + " approvals";
    const std::string &reviewer = rollout.at("rejected_by").text;
    return (reviewer.empty() ? "" : reviewer + ": ") + rollout.at("detail").text;
}

void printRolloutEntries(const ConfigValue &entries)
{
    std::vector<std::vector<std::string>> rows{
        {"STARTED (UTC)", "APPLICATION", "STATE", "STEP", "BY", "REASON", "CAUSE"}};
    for (const ConfigValue &entry : entries.children) {
        const ConfigValue &rollout = entry.at("rollout");
        const std::string &path = entry.at("path").text;
        const std::string &state = rollout.at("state").text;
        const std::string &bypass = entry.at("bypass").text;
        rows.push_back({shortTime(entry.at("updated_at").text), path.substr(0, path.rfind("/rollout")),
                        (parseRolloutState(state) == RolloutState::TakenBack ? "rolled back" : state)
                            + (bypass.empty() ? "" : " (" + bypass + ')'),
                        rollout.find("step") != nullptr ? rollout.at("step").text + '/' + rollout.at("steps").text : "",
                        entry.at("by").text, entry.at("reason").text, causeOfEntry(entry)});
    }
    printTable(rows);
}

/// Reads all pages, because a proposal can wait for longer than any number of other rollouts take.
int listRollouts(CommonOptions &common, const RolloutListOptions &options)
{
    ConfigValue entries{ConfigValue::Type::Array};
    int ended = 0;
    const auto add = [&](const ConfigValue &entry) {
        if (isEntryInProgress(entry) || ++ended <= options.limit)
            entries.children.push_back(entry);
        return true;
    };
    if (const int code = forEachHistoryEntry(common.nodes, options.path, "&rollouts=only", "rollout", add))
        return code;
    std::ranges::stable_partition(entries.children, isEntryInProgress);
    if (common.printsJson)
        printBody(printIndented(entries));
    else if (entries.children.empty())
        log("No rollout of " + options.path + (ended == 0 ? " is known." : " is running or waiting."));
    else
        printRolloutEntries(entries);
    if (ended > options.limit && options.limit > 0)
        log("There are older rollouts. --limit " + std::to_string(ended) + " shows all.");
    return Success;
}

} // namespace

Command makeRolloutsCommand(CommonOptions &common)
{
    const auto options = std::make_shared<RolloutListOptions>();
    Option path = pathArgument(options->path, "Such as /app/shop. Default: all applications", {"/app/*"});
    path.synopsis = "[PATH]";
    Command command;
    command.name = "rollouts";
    command.summary = "Lists running, waiting and earlier rollouts";
    command.options = {
        path,
        {.synopsis = "--limit N",
         .target = &options->limit,
         .help = "Shows at most N rollouts that have ended. Default: 20",
         .range = {0, 1'000'000}},
    };
    command.examples = {
        {"See how the rollouts of an application have ended", "nesoi rollouts /app/shop"},
        {"List only what is running or waiting", "nesoi rollouts --limit 0"},
    };
    command.check = [options] {
        const bool isAll = options->path == "/app" || options->path == "/app/" || options->path == "/";
        return isAll ? std::nullopt : normalizeRolloutPath("rollouts", options->path);
    };
    command.run = [options, &common] { return listRollouts(common, *options); };
    return command;
}

} // namespace nesoi::client
