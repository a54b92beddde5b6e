// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/instances.h"
#include "base/apipath.h"
#include "base/output.h"
#include "base/versions.h"
#include "commands/common/options.h"
#include "common/api/instances/hostattributes.h"
#include "common/api/instances/instancestate.h"
#include "common/text/names.h"
#include "common/values/jsonsyntax.h"
#include "net/affectedinstances.h"
#include "net/historypages.h"
#include "net/instancelist.h"
#include "net/refusal.h"
#include "net/resourcechanges.h"

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <utility>

namespace nesoi::client
{

namespace
{

struct InstancesOptions {
    std::string path = "/";
    bool showsDifferences = false;
    bool showsSecrets = false;
};

std::string explainWaitCause(const std::string &cause)
{
    static const std::map<std::string, std::string> clauses{
        {"pending", "which is being read or verified"},
        {"missing", "which does not exist"},
        {"forbidden", "which its token may not read"},
        {"secret", "because it cannot get a secret"},
        {"refused", "because it has refused the stored version"},
    };
    return clauses.contains(cause) ? clauses.at(cause) : "with the cause " + cause;
}

std::string describeVersionStatus(const ConfigValue &use)
{
    if (flagMember(use, "retry"))
        return "retries the stored version";
    const std::string &status = use.at("status").text;
    return status == "refused" ? "has refused the stored version" : status;
}

/// Appends the sentences about an instance for which the table has no room.
void appendInstanceNotes(std::vector<std::string> &lines, const ConfigValue &instance)
{
    const auto note = [&](const std::string &text) { lines.push_back(instance.at("host").text + ": " + text); };
    const auto state = parseEnumName<InstanceState>(instanceStateNames, instance.at("state").text);
    if (flagMember(instance, "out_of_service") && state != InstanceState::Disabled)
        note("It is also out of service.");
    for (const ConfigValue &condition : instance.at("conditions").children)
        note(condition.text + " (" + condition.key + ')');
    for (const ConfigValue &use : instance.at("applications").children) {
        if (const ConfigValue *cause = use.find("waiting"); cause != nullptr && !(state && hasExited(*state)))
            note("It waits for " + use.key + ", " + explainWaitCause(cause->text) + '.');
        if (const ConfigValue *refused = use.find("refused"))
            note("It has refused " + use.key + ' ' + shortVersionOf(refused->at("version").text) + ": "
                 + refused->at("detail").text);
        if (const ConfigValue *confirmed = use.find("confirmed_version"))
            note("Nothing has told the program of its new file, so it may still use " + use.key + ' '
                 + shortVersionOf(confirmed->text) + '.');
        if (!flagMember(use, "trusted"))
            note("It does not count for " + use.key + ", because its token may not read that application.");
    }
}

/// Keeps only the texts of the table, because parsed instances are ten times as large.
class InstanceTable
{
public:
    void add(const ConfigValue &instance);
    void print(const ConfigValue &counts);

private:
    std::vector<std::vector<std::string>> m_rows{{"HOST", "STATE", "SINCE (UTC)", "VERSION", "REASON"}};
    std::vector<std::string> m_notes{""};
};

void InstanceTable::add(const ConfigValue &instance)
{
    std::vector<std::string> versions;
    for (const ConfigValue &use : instance.at("applications").children) {
        const std::string &version = use.at("version").text;
        versions.push_back(use.key + (version.empty() ? "" : ' ' + shortVersionOf(version)) + " ("
                           + describeVersionStatus(use) + ')');
    }
    m_rows.push_back({instance.at("host").text, instance.at("state").text, shortTime(instance.at("since").text),
                      versions.empty() ? "-" : versions.front(), instance.at("reason").text});
    for (std::size_t i = 1; i < versions.size(); ++i)
        m_rows.push_back({{}, {}, {}, versions[i]});
    appendInstanceNotes(m_notes, instance);
}

void InstanceTable::print(const ConfigValue &counts)
{
    std::vector<std::string> numbers;
    numbers.reserve(counts.children.size());
    for (const ConfigValue &count : counts.children)
        numbers.push_back(count.text + ' ' + count.key);
    m_notes.push_back("Instances: " + listOf(numbers) + '.');
    printTable(m_rows);
    printLines(m_notes);
}

/// Prints several pages as one document. rows: the compact text of each instance, which the list has not kept.
void printJoinedInstancePages(const InstanceList &list, const std::vector<std::string> &rows)
{
    const std::string frame = indentJson(printCompact(list.json), 0) + '\n';
    const std::string_view opening = "\n  \"instances\": [";
    const std::size_t start = frame.find(opening) + opening.size();
    std::string part = frame.substr(0, start);
    for (const std::string &row : rows) {
        part += (&row == &rows.front() ? "\n    " : ",\n    ") + indentJson(row, 2);
        if (part.size() > 65536)
            printBody(std::exchange(part, {}));
    }
    printBody(part + "\n  " + frame.substr(start));
}

bool differsFromStoredVersion(const ConfigValue &use)
{
    return use.at("version").text != use.at("stored_version").text || use.find("confirmed_version") != nullptr;
}

/// Prints how the running versions of an application differ from the stored one. Hosts with the same lines share them.
void printRunningDifferences(Nodes &nodes, const InstanceList &list, const std::string &path, bool showsSecrets)
{
    using Lines = std::vector<std::string>;
    ApplicationVersions versions(nodes, path);
    const ResourceChanges changes(nodes, path, showsSecrets, ResourceChanges::Schemas::WithHistory);
    std::map<std::pair<std::string, PatchCombination>, Lines> known;
    const auto describe = [&](const std::string &version, PatchCombination patches) -> Lines {
        const auto &running = versions.at(version);
        const auto &stored = versions.stored();
        if (!stored || !running)
            return {"The differences are unknown. " + (stored ? running : stored).error().text};
        std::erase_if(patches, [&](const std::string &name) {
            return running->at("for").find(name) == nullptr && stored->at("for").find(name) == nullptr;
        });
        const auto [entry, isNew] = known.try_emplace({version, patches});
        if (isNew)
            entry->second = describeInstanceDifferences(*running, *stored, patches, changes.options());
        return entry->second.empty() ? Lines{"Nothing differs."} : entry->second;
    };
    std::map<std::pair<std::string, Lines>, std::vector<std::string>> groups;
    for (const ConfigValue &instance : list.instances()) {
        const ConfigValue &use = instance.at("applications").at(path);
        for (const auto &[key, place] :
             {std::pair("version", " on "), std::pair("confirmed_version", " perhaps on ")}) {
            if (const std::string &version = use.at(key).text;
                !version.empty() && version != use.at("stored_version").text)
                groups[{shortVersionOf(version) + place, describe(version, patchNamesOf(instance))}].push_back(
                    instance.at("host").text);
        }
    }
    for (const auto &[group, hosts] : groups) {
        printLines({"", path + ' ' + group.first + listOf(hosts, hosts.size()) + " → the stored version:"});
        for (const std::string &line : group.second)
            printLines({"  " + line});
    }
}

void printAllRunningDifferences(Nodes &nodes, const InstanceList &list, const InstancesOptions &options)
{
    std::set<std::string> applications;
    for (const ConfigValue &instance : list.instances()) {
        for (const ConfigValue &use : instance.at("applications").children) {
            const bool isSelected = !namesApplication(options.path) || use.key == options.path;
            if (differsFromStoredVersion(use) && isSelected && isVersionOfApplication(use.key, use.at("version").text))
                applications.insert(use.key);
        }
    }
    if (applications.empty())
        printLines({"No instance reports a version that differs from the stored one."});
    for (const std::string &path : applications)
        printRunningDifferences(nodes, list, path, options.showsSecrets);
}

/// Logs what is wrong, and returns the exit code. A node that cannot know is no good news, and neither is a typing
/// error.
int judgeInstanceList(Nodes &nodes, const InstanceList &list, const std::string &path)
{
    int exitCode = Success;
    for (const ConfigValue &gap : list.json.at("incomplete").children) {
        log("The list is incomplete. " + gap.at("summary").text);
        if (gap.at("reason").text != "permissions" && gap.at("reason").text != "limit")
            exitCode = Failure;
    }
    if (const std::vector<std::string> down = elementTexts(list.json.at("down")); !down.empty())
        return logError(
            (namesApplication(path) ? "No instance is serving with a version of " : "No instance is serving for ")
            + listOf(down) + '.');
    if (path.starts_with("/srv/") && list.count == 0)
        return logError(path + " has no instance that you can see. To list all: nesoi instances");
    if (!namesApplication(path))
        return exitCode;
    const HttpResponse application = sendAndWait(nodes, commandRequest("GET", path));
    if (application.status == 404)
        return logError(path + " does not exist. To list all applications: nesoi get /app");
    return application.status == 200 ? exitCode : logRefusal(application);
}

int runInstancesCommand(CommonOptions &common, const InstancesOptions &options)
{
    InstanceTable table;
    std::vector<std::string> rows;
    const auto add = [&](const ConfigValue &instance) {
        if (common.printsJson)
            rows.push_back(printCompact(instance));
        else
            table.add(instance);
        return options.showsDifferences
            && std::ranges::any_of(instance.at("applications").children, differsFromStoredVersion);
    };
    const InstanceList list(common.nodes, options.path, {.visit = add});
    if (common.printsJson && list.hasLaterPages)
        printJoinedInstancePages(list, rows);
    else if (common.printsJson)
        printBody(list.response.body);
    if (list.response.status != 200 || list.json.find("instances") == nullptr)
        return logError(list.doubt, list.response.status == 0 ? NoNode : Failure);
    if (!common.printsJson && list.count == 0) {
        if (!options.path.starts_with("/srv/")) // That is an error.
            printLines({"No instance is known."});
    } else if (!common.printsJson) {
        table.print(list.json.at("counts"));
        if (options.showsDifferences)
            printAllRunningDifferences(common.nodes, list, options);
    }
    if (list.count == 0)
        log(onlySrvNote);
    return judgeInstanceList(common.nodes, list, options.path);
}

} // namespace

int showInstances(CommonOptions &common, const std::string &path)
{
    return runInstancesCommand(common, {path});
}

Command makeInstancesCommand(CommonOptions &common)
{
    const auto options = std::make_shared<InstancesOptions>();
    Command command;
    command.name = "instances";
    command.synonyms = {"hosts", "ps"};
    command.summary = "Shows the state and the version of each instance that runs with --srv";
    Option argument = pathArgument(options->path, "An application, a service or a host. Default: all",
                                   {"/app/*", "/srv/*", "/srv/*/*"});
    argument.synopsis = "[PATH]";
    command.options = {
        argument,
        {"--diff", &options->showsDifferences, "Compares each running version with the stored one"},
        showSecretsOption(options->showsSecrets),
    };
    command.examples = {
        {"See why a service is down", "nesoi instances /srv/shop"},
        {"See which changes have not reached the instances", "nesoi instances /app/shop --diff"},
    };
    command.check = [options, &common]() -> std::optional<Error> {
        if (options->showsDifferences && common.printsJson)
            return Error{"--diff prints text, so it cannot be combined with --json."};
        return normalizeResourcePath("instances", options->path);
    };
    command.run = [options, &common] { return runInstancesCommand(common, *options); };
    return command;
}

} // namespace nesoi::client
