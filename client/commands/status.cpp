// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"
#include "base/output.h"
#include "commands/common/options.h"
#include "commands/common/requester.h"
#include "commands/instances.h"
#include "common/api/rollouts/rolloutrecord.h"
#include "common/api/status/statusproblems.h"
#include "net/affectedinstances.h"
#include "net/instancelist.h"

#include <algorithm>
#include <memory>

namespace nesoi::client
{

namespace
{

/// Returns whether an entry says only that the hosts of failing instances are missing.
bool repeatsProblem(const ConfigValue &entry, const ConfigValue &first)
{
    return parseStatusType(entry.at("type").text) == StatusType::ServiceGone
        && parseStatusType(first.at("type").text) == StatusType::ServiceUnhealthy
        && entry.at("path").text == first.at("path").text;
}

void printStatusProblem(const StatusProblem &problem)
{
    const ConfigValue &entry = *problem.entries.front();
    std::vector<std::string> lines{entry.at("severity").text + "  " + entry.at("type").text + "  "
                                       + entry.at("path").text + "  since " + shortTime(entry.at("since").text)
                                       + " UTC",
                                   "  " + entry.at("summary").text};
    const auto addDetail = [&](const char *label, const char *subject, const char *explanation) {
        const std::string &name = entry.at("details").at(subject).text;
        const std::string &text = entry.at("details").at(explanation).text;
        if (!name.empty())
            lines.push_back(label + name + (text.empty() ? "" : ": " + text));
    };
    addDetail("  By ", "by", "reason");
    if (RolloutHost::parse(entry.at("details")).cause.isOfChange())
        addDetail("  Cause ", "cause", "detail");
    else
        addDetail("  Host ", "host", "detail");
    addDetail("  Token ", "token", "issuer");
    addDetail("  Resource ", "resource", "detail");
    for (const ConfigValue *other : std::span(problem.entries).subspan(1)) {
        const std::string &path = other->at("path").text;
        if (!repeatsProblem(*other, entry))
            lines.push_back("  Also " + other->at("type").text + (path == entry.at("path").text ? "" : ' ' + path)
                            + ": " + other->at("summary").text);
    }
    lines.push_back("  Next: " + problem.cause->at("next_step").text);
    lines.emplace_back();
    printLines(lines);
}

std::string describeInstanceCounts(const ConfigValue &counts)
{
    const std::string &unconfirmed = counts.at("unconfirmed").text;
    return "Instances: " + counts.at("current").text + " current"
        + (unconfirmed.empty() ? "" : " (" + unconfirmed + " unconfirmed)") + ", " + counts.at("candidate").text
        + " with a candidate, " + counts.at("refused").text + " refused, " + counts.at("outdated").text + " outdated.";
}

void printStatus(const ConfigValue &status)
{
    const std::vector<StatusProblem> problems = findStatusProblems(status);
    std::ranges::for_each(problems, printStatusProblem);
    const ConfigValue *instances = status.find("instances");
    const bool isUnused = instances != nullptr && instances->at("total").text == "0";
    if (isUnused && status.find("related") != nullptr)
        printLines({"No live instance uses this application.", onlySrvNote});
    else if (isUnused)
        printLines({"No live instance uses this application. If one should, see nesoi status /srv.", onlySrvNote});
    else if (instances != nullptr)
        printLines({describeInstanceCounts(*instances)});
    const auto count = [&problems](const std::string &severity) {
        const auto severityOf = [](const StatusProblem &one) { return one.entries.front()->at("severity").text; };
        return std::to_string(std::ranges::count(problems, severity, severityOf)) + ' ' + severity;
    };
    if (!problems.empty())
        printLines({count("critical") + ", " + count("warning") + ", " + count("info") + '.'});
    else if (!isUnused)
        printLines({status.at("complete").text == "true" ? "Nothing needs attention." : "No problem is known."});
    for (const ConfigValue &gap : status.at("incomplete").children)
        log("The list is incomplete. " + gap.at("summary").text);
}

/// A node that cannot know is no good news. But a client has no use for what its token hides, and `counts` has no
/// limit.
bool isGoodStatus(const ConfigValue &status)
{
    const auto isHarmless = [](const ConfigValue &gap) {
        return gap.at("reason").text == "permissions" || gap.at("reason").text == "limit";
    };
    return status.at("counts").at("critical").text == "0" && status.at("counts").at("warning").text == "0"
        && std::ranges::all_of(status.at("incomplete").children, isHarmless);
}

bool isAboutStart(const ConfigValue &entry)
{
    return parseStatusType(entry.at("type").text) == StatusType::ServiceStarting;
}

/// Says what the instances of a service without hosts are doing. A restart or a stop is no problem in the status.
void explainMissingHosts(Nodes &nodes, const std::string &service)
{
    constexpr int maxInstances = 10;
    const InstanceList list(nodes, service, maxInstances);
    if (list.instances().empty()) {
        log(service + " has no hosts: nesoi get /srv lists the services, and nesoi instances also the stopped ones.");
        return;
    }
    log(service + " has no hosts, because no instance is serving. See nesoi instances " + service + '.');
    for (const ConfigValue &instance : list.instances())
        log(instance.at("host").text + " (" + instance.at("state").text + " since "
            + shortTime(instance.at("since").text) + " UTC): " + instance.at("reason").text);
}

/// Returns whether a path without entries exists. Otherwise a typing error would look like good news.
bool confirmStatusPath(Nodes &nodes, Requester &requester, const std::string &path)
{
    if (path.find('/', 1) == std::string::npos)
        return true;
    const bool isService = matchesPath(path, {"/srv/*"});
    const std::optional<std::string> body = requester.read(isService ? path + "?limit=1" : path);
    if (body && isService && parseResponse(*body).children.empty()) {
        explainMissingHosts(nodes, path);
        return false;
    }
    return body.has_value();
}

int showStatus(CommonOptions &common, const std::string &path)
{
    if (matchesPath(path, {"/srv/*/*"}) && !path.ends_with("/web-hooks"))
        return showInstances(common, path);
    Requester requester(common);
    const auto text = requester.send(commandRequest("GET", "/status?limit=100000&path=" + percentEncoded(path)), true);
    if (!text)
        return requester.exitCode();
    const ConfigValue status = parseResponse(*text);
    if (status.find("entries") == nullptr) // Compat(0.2.0): These nodes respond with 404.
        return logError("This node has no status: upgrade it to 0.3.0, or ask another one.");
    if (std::ranges::all_of(status.at("entries").children, isAboutStart)
        && !confirmStatusPath(common.nodes, requester, path)) {
        if (!common.printsJson) // Instances may wait for the application.
            std::ranges::for_each(findStatusProblems(status), printStatusProblem);
        return std::max<int>(requester.exitCode(), Failure);
    }
    if (common.printsJson)
        printBody(*text);
    else
        printStatus(status);
    return isGoodStatus(status) ? Success : Failure;
}

} // namespace

Command makeStatusCommand(CommonOptions &common)
{
    const auto path = std::make_shared<std::string>("/");
    Command command;
    command.name = "status";
    command.synonyms = {"health", "info"};
    command.summary = "Shows what needs attention, and exits with 1 if something is wrong";
    Option argument = pathArgument(
        *path, "Only this part, such as /app/shop, /srv or /cluster.\nIt sees only the instances that run with --srv",
        {"/app", "/app/*", "/srv", "/srv/*", "/policies", "/tokens", "/cluster"});
    argument.synopsis = "[PATH]";
    command.options = {argument};
    command.examples = {
        {"See what is wrong right now", "nesoi status"},
        {"See whether the instances of an application have its current version", "nesoi status /app/shop"},
    };
    command.check = [path] { return normalizeResourcePath("status", *path); };
    command.run = [path, &common] { return showStatus(common, *path); };
    return command;
}

} // namespace nesoi::client
