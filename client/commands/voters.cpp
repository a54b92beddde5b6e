// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/output.h"
#include "commands/common/command.h"
#include "commands/common/requester.h"

#include <chrono>
#include <cstdio>
#include <map>
#include <memory>
#include <set>
#include <thread>

namespace nesoi::client
{

namespace
{

using VoterIds = std::set<std::string>;

constexpr auto voterChangePatience = std::chrono::seconds(20);
constexpr auto clusterPollPause = std::chrono::milliseconds(100);

struct VotersOptions {
    std::vector<std::string> nodes;
    bool forces = false;
};

Option forceVotersOption(VotersOptions &options)
{
    return {.synopsis = "--force",
            .target = &options.forces,
            .help = "Goes on without a majority, or ends a stuck change.\nMake sure that the missing voters stay off"};
}

VoterIds votersOf(const ConfigValue &cluster, const char *list = "voters")
{
    VoterIds ids;
    for (const ConfigValue &id : cluster.at(list).children)
        ids.insert(id.text);
    return ids;
}

bool isLiveMember(const ConfigValue &member)
{
    return member.at("state").text == "alive" || member.at("state").text == "suspect";
}

/// Shows the voters, the former ones and the other live nodes. During a change, any absent node may still count.
void printVoters(const CommonOptions &common, const std::string &text, const VoterIds &before)
{
    if (common.printsJson)
        return printBody(text);
    const ConfigValue cluster = parseResponse(text);
    const VoterIds voters = votersOf(cluster);
    const bool isChanging = cluster.at("voters_changing").text == "true";
    if (isChanging)
        log("The last change is not complete: keep the former voters running.");
    if (voters.empty() && !isChanging) {
        std::puts("No voters are declared, so all nodes count that have not left.");
        return;
    }
    const VoterIds outgoing = votersOf(cluster, "voters_outgoing");
    const auto voteOf = [&](const std::string &id) -> std::string {
        if (voters.contains(id))
            return before.contains(id) ? "yes" : "yes (added)";
        if (outgoing.contains(id))
            return "yes (until the change is complete)";
        return before.contains(id) ? "no (removed)" : "no";
    };
    VoterIds unlisted = voters;
    unlisted.insert(before.begin(), before.end());
    unlisted.insert(outgoing.begin(), outgoing.end());
    std::vector<std::vector<std::string>> rows{{"ID", "ADDRESS", "STATE", "VOTER"}};
    for (const ConfigValue &member : cluster.at("members").children) {
        const std::string id = member.at("id").text;
        if (unlisted.erase(id) > 0 || isLiveMember(member) || isChanging)
            rows.push_back({id, member.at("address").text, member.at("state").text, voteOf(id)});
    }
    for (const std::string &id : unlisted)
        rows.push_back({id, "-", "unknown", voteOf(id)});
    printTable(rows);
    if (voters.size() < 3 && !isChanging)
        log("The majority needs every voter now. Add nodes, and run nesoi voters set again.");
}

/// A node that has just failed still seems alive. So this reads /cluster until all live nodes have given signs of life.
std::optional<std::string> readConfirmedCluster(Requester &requester)
{
    constexpr std::size_t wantedHeartbeats = 3; // The last one of a failed node may arrive late.
    const Clock::time_point end = Clock::now() + voterChangePatience / 2;
    std::map<std::string, std::set<std::string>> heartbeats;
    while (std::optional<std::string> text = requester.read("/cluster")) {
        const ConfigValue cluster = parseResponse(*text);
        bool isConfirmed = true;
        for (const ConfigValue &member : cluster.at("members").children) {
            std::set<std::string> &seen = heartbeats[member.at("id").text];
            seen.insert(member.at("heartbeat").text);
            isConfirmed = isConfirmed && (!isLiveMember(member) || seen.size() >= wantedHeartbeats);
        }
        if (isConfirmed || Clock::now() >= end)
            return text;
        std::this_thread::sleep_for(clusterPollPause);
    }
    return std::nullopt;
}

/// Returns the nodes that have this id, address or IP address. A live node hides its predecessors.
VoterIds findNodes(const ConfigValue &cluster, const std::string &name)
{
    const VoterIds voters = votersOf(cluster);
    if (voters.contains(name))
        return {name};
    VoterIds live;
    VoterIds absent;
    for (const ConfigValue &member : cluster.at("members").children) {
        const std::string id = member.at("id").text;
        const std::string address = member.at("address").text;
        if (id != name && address != name && address.substr(0, address.rfind(':')) != name)
            continue;
        if (isLiveMember(member))
            live.insert(id);
        else if (voters.contains(id))
            absent.insert(id);
    }
    return live.empty() ? absent : live;
}

/// Returns the named nodes, or else the live ones. Prints what is wrong with a name.
std::optional<VoterIds> chooseVoters(const ConfigValue &cluster, const std::vector<std::string> &names)
{
    VoterIds ids;
    for (const ConfigValue &member : cluster.at("members").children) {
        if (names.empty() && isLiveMember(member))
            ids.insert(member.at("id").text);
    }
    for (const std::string &name : names) {
        const VoterIds found = findNodes(cluster, name);
        if (found.size() != 1) {
            log('"' + name
                + (found.empty() ? "\" is not the id or IP address of a live node" : "\" stands for several nodes")
                + ". See nesoi members --ids.");
            return std::nullopt;
        }
        ids.insert(*found.begin());
    }
    return ids;
}

HttpRequest requestForVoters(const VoterIds &ids, bool forces)
{
    HttpRequest request
        = commandRequest(ids.empty() ? "DELETE" : "PUT", forces ? "/cluster/voters?force=true" : "/cluster/voters");
    for (const std::string &id : ids)
        request.body += (request.body.empty() ? R"({"voters":[)" : ",") + ('"' + id + '"');
    if (!ids.empty())
        request.body += "]}";
    return request;
}

int awaitVoters(CommonOptions &common, Requester &requester, const VoterIds &ids, const VoterIds &before)
{
    const Clock::time_point end = Clock::now() + voterChangePatience;
    while (const std::optional<std::string> text = requester.read("/cluster")) {
        const ConfigValue cluster = parseResponse(*text);
        if (votersOf(cluster) == ids && cluster.at("voters_changing").text != "true") {
            printVoters(common, *text, before);
            return Success;
        }
        if (Clock::now() >= end) {
            log(votersOf(cluster) == ids ? "The change has begun, but too few nodes have confirmed it. Keep the former "
                                           "voters running, and see nesoi status."
                                         : "Another change of the voters has won. See nesoi voters list.");
            return Failure;
        }
        std::this_thread::sleep_for(clusterPollPause);
    }
    return requester.exitCode();
}

enum class VotersAction : std::uint8_t { List, Set, Unset };

int runVoters(CommonOptions &common, VotersAction action, const VotersOptions &options)
{
    Requester requester(common);
    const std::optional<std::string> text
        = action == VotersAction::Set ? readConfirmedCluster(requester) : requester.read("/cluster");
    if (!text)
        return requester.exitCode();
    const ConfigValue cluster = parseResponse(*text);
    // Compat(0.4.0): It has no route for voters.
    if (cluster.at("voters").type != ConfigValue::Type::Array) {
        log("Voters need a newer nesoid on all nodes: upgrade " + cluster.at("self").at("address").text
            + " (old-member).");
        return Failure;
    }
    if (action == VotersAction::List) {
        printVoters(common, *text, votersOf(cluster));
        return Success;
    }
    const std::optional<VoterIds> ids = action == VotersAction::Set ? chooseVoters(cluster, options.nodes) : VoterIds();
    if (!ids)
        return Failure;
    if (!requester.send(requestForVoters(*ids, options.forces)))
        return requester.exitCode();
    return awaitVoters(common, requester, *ids, votersOf(cluster));
}

} // namespace

Command makeVotersCommand(CommonOptions & /*common*/)
{
    Command command;
    command.name = "voters";
    command.summary = "Declares which nodes count for the majority";
    command.examples = {{"Give each live node a vote", "nesoi voters set"}};
    return command;
}

Command makeVotersListCommand(CommonOptions &common)
{
    Command command;
    command.name = "voters list";
    command.summary = "Shows which nodes have a vote";
    command.examples = {{"Show the voters", "nesoi voters list"}};
    command.run = [&common] { return runVoters(common, VotersAction::List, {}); };
    return command;
}

Command makeVotersSetCommand(CommonOptions &common)
{
    const auto options = std::make_shared<VotersOptions>();
    Command command;
    command.name = "voters set";
    command.summary = "Declares the voters, or hands over, adds or removes votes";
    command.options = {
        {.synopsis = "[NODE]",
         .target = &options->nodes,
         .help = "The ids or addresses of all voters, three to nine.\nDefault: the live nodes",
         .hasCommas = true},
        forceVotersOption(*options),
    };
    command.examples = {
        {"Give each live node a vote, and take those of the others", "nesoi voters set"},
        {"Let only three nodes vote", "nesoi voters set 10.0.0.1 10.0.0.2 10.0.0.4"},
        {"Go on after most voters are lost for good", "nesoi voters set --force"},
    };
    command.run = [options, &common] { return runVoters(common, VotersAction::Set, *options); };
    return command;
}

Command makeVotersUnsetCommand(CommonOptions &common)
{
    const auto options = std::make_shared<VotersOptions>();
    Command command;
    command.name = "voters unset";
    command.summary = "Undoes the declaration, so that all nodes count";
    command.options = {forceVotersOption(*options)};
    command.examples = {{"Prepare the way back to an older release", "nesoi voters unset"}};
    command.run = [options, &common] { return runVoters(common, VotersAction::Unset, *options); };
    return command;
}

} // namespace nesoi::client
