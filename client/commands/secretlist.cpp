// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/output.h"
#include "commands/secretparts.h"
#include "net/affectedinstances.h"
#include "net/refusal.h"

#include <algorithm>
#include <cstdio>
#include <map>
#include <memory>
#include <vector>

namespace nesoi::client
{

namespace
{

using SecretRows = std::vector<std::vector<std::string>>;

/// Returns "/app/shop", perhaps with "(rollout)", "(proposal)", "(instances)" or "(fallback)".
std::string describeSecretUse(const ConfigValue &use)
{
    const std::string &application = use.at("application").text;
    const std::string &path = use.at("path").text;
    return path == application ? path : application + " (" + path.substr(path.rfind('/') + 1) + ')';
}

std::string listSecretUses(const std::vector<std::string> &uses)
{
    return uses.empty() ? "-" : listOf(uses);
}

std::string versionOrDash(const ConfigValue &version)
{
    return version.text.empty() ? "-" : version.text;
}

/// Prints a table whose fourth column has the users.
void printWithUsers(const SecretRows &rows)
{
    printTable(rows);
    std::fflush(stdout);
    if (std::ranges::any_of(rows, [](const auto &row) { return row.at(3) == "-"; }))
        log(std::string("A \"-\" under USED BY means that no user was found. ") + onlySrvNote);
}

void printAllSecrets(const ConfigValue &list)
{
    SecretRows rows{{"SECRET", "LATEST", "VERSIONS", "USED BY"}};
    for (const ConfigValue &secret : list.at("secrets").children) {
        std::vector<std::string> uses;
        for (const ConfigValue &use : secret.at("used_by").children)
            uses.push_back(describeSecretUse(use)
                           + (use.at("version").text == secret.at("latest").text ? "" : " (outdated)"));
        for (const std::string &path : OldSecretUses(secret).unconfirmed)
            uses.push_back(path + " (unconfirmed)");
        if (const std::size_t hidden = countMember(secret, "hidden_uses"); hidden > 0)
            uses.push_back(std::to_string(hidden) + " hidden");
        rows.push_back({secret.at("name").text, versionOrDash(secret.at("latest")),
                        std::to_string(secret.at("versions").children.size()), listSecretUses(uses)});
    }
    printWithUsers(rows);
}

void printSecretVersions(const ConfigValue &secret)
{
    std::map<std::string, std::vector<std::string>> uses; // By version
    for (const ConfigValue &use : secret.at("used_by").children)
        uses[use.at("version").text].push_back(describeSecretUse(use));
    SecretRows rows{{"VERSION", "STORED (UTC)", "BY", "USED BY", "REASON"}};
    for (const ConfigValue &version : secret.at("versions").children) {
        const std::string &id = version.at("version").text;
        for (const ConfigValue &path : version.at("unconfirmed").children)
            uses[id].push_back(path.text + " (unconfirmed)");
        rows.push_back({id, shortTime(version.at("created_at").text), version.at("client").text,
                        listSecretUses(uses[id]), version.at("reason").text});
        uses.erase(id);
    }
    for (const auto &[id, users] : uses)
        rows.push_back({id, "destroyed or missing", "-", listSecretUses(users)});
    printWithUsers(rows);
    if (countMember(secret, "hidden_uses") > 0)
        log("Applications that the token cannot read also use this secret.");
}

void printPinsOfApplication(const ConfigValue &list)
{
    SecretRows rows{{"SECRET", "VERSION", "STATE", "LATEST"}};
    for (const ConfigValue &pin : list.at("secrets").children)
        rows.push_back({pin.at("name").text, versionOrDash(pin.at("version")), pin.at("state").text,
                        versionOrDash(pin.at("latest"))});
    printTable(rows);
}

/// applications: those to examine, besides the ones that the node points out.
void warnOfOldValues(Nodes &nodes, const ConfigValue &secret, std::set<std::string> applications)
{
    const OldSecretUses uses(secret);
    applications.insert(uses.running.begin(), uses.running.end());
    applications.insert(uses.unconfirmed.begin(), uses.unconfirmed.end());
    for (const std::string &path : applications)
        OldSecretHosts(nodes, secret.at("name").text, path, uses).warn();
}

/// name: that of a secret, the path of an application, or empty.
int listSecrets(CommonOptions &common, const std::string &name)
{
    const bool isApplication = name.starts_with('/');
    const std::string path = name.empty() || isApplication ? name + "/secrets" : "/secrets/" + name;
    const HttpResponse response = sendToNodeWithSecret(common.nodes, commandRequest("GET", path));
    if (response.status != 200)
        return reportRefusal(response, common.printsJson);
    const ConfigValue json = parseResponse(response.body);
    if (common.printsJson || json.type != ConfigValue::Type::Object)
        printBody(response.body);
    else if (name.empty())
        printAllSecrets(json);
    else if (isApplication)
        printPinsOfApplication(json);
    else
        printSecretVersions(json);
    std::fflush(stdout); // The warnings follow the table.
    for (const ConfigValue &secret : json.at("secrets").children)
        warnOfOldValues(common.nodes, secret, isApplication ? std::set{name} : std::set<std::string>());
    std::set<std::string> users; // Of a single secret
    for (const ConfigValue &use : json.at("used_by").children)
        users.insert(use.at("application").text);
    warnOfOldValues(common.nodes, json, users);
    return Success;
}

} // namespace

Command makeSecretListCommand(CommonOptions &common)
{
    const auto name = std::make_shared<std::string>();
    Command command;
    command.name = "secret list";
    command.summary = "Lists secrets, their versions, and the applications that use them";
    command.options = {secretNameArgument(*name, true)};
    command.examples = {
        {"List all secrets", "nesoi secret list"},
        {"List the versions of one", "nesoi secret list prod-db"},
        {"Show whether an application has the latest versions", "nesoi secret list /app/prod-shop"},
    };
    command.run = [name, &common] { return listSecrets(common, *name); };
    return command;
}

} // namespace nesoi::client
