// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/document.h"
#include "base/output.h"
#include "commands/common/options.h"
#include "commands/common/requester.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

namespace
{

/// Returns the addresses of the nodes that have said that they lack a key, if that key is in use.
std::string nodesLackingKey(const ConfigValue &survey, const ConfigValue &key)
{
    if (const std::string state = key.at("state").text; state != "needed" && state != "encrypting")
        return {};
    const std::string id = key.at("id").text;
    std::string addresses;
    for (const ConfigValue &node : survey.at("members").children) {
        const ConfigValue &keys = node.at("keys");
        if (keys.type == ConfigValue::Type::Array && std::ranges::count(keys.children, id, &ConfigValue::text) == 0)
            addresses += (addresses.empty() ? "" : ", ") + node.at("address").text;
    }
    return addresses;
}

/// Returns what the user should know or do.
std::vector<std::string> adviseOnSecretKeys(const ConfigValue &survey)
{
    std::vector<std::string> lines;
    for (const ConfigValue &node : survey.at("members").children) {
        const std::string name = "Node " + node.at("address").text;
        if (const ConfigValue &error = node.at("error"); error.type == ConfigValue::Type::String)
            lines.push_back(name + ' ' + error.text + ", so it may need any key. Keep all keys for now.");
        else if (node.at("state").text == "left")
            lines.push_back(name + " has left. If it returns, give it the present key file first.");
    }
    const std::vector<ConfigValue> &keys = survey.at("keys").children;
    const auto encrypts = [](const ConfigValue &key) { return key.at("state").text == "encrypting"; };
    if (std::ranges::count_if(keys, encrypts) > 1)
        lines.emplace_back("The nodes encrypt with different keys. Put the new key at the top of each key file.");
    for (const ConfigValue &key : keys) {
        const std::string id = key.at("id").text;
        const std::string state = key.at("state").text;
        const std::string lacking = nodesLackingKey(survey, key);
        if (!lacking.empty())
            lines.push_back(
                ("Key " + id + " is missing on ").append(lacking).append(". Add it to the key file there."));
        else if (state == "needed")
            lines.push_back("Key " + id + " is still needed. To replace it, run nesoi secret reencrypt.");
        else if (state == "unused")
            lines.push_back(
                "Key " + id
                + " is no longer needed, unless it is the new key that still has to move to the top of each "
                  "key file. You can remove an old key, but keep a copy for earlier backups.");
    }
    return lines;
}

void printSecretKeys(const ConfigValue &survey)
{
    std::vector<std::vector<std::string>> keys{{"KEY", "STATE", "VERSIONS"}};
    for (const ConfigValue &key : survey.at("keys").children)
        keys.push_back({key.at("id").text, key.at("state").text, key.at("versions").text});
    std::vector<std::vector<std::string>> nodes{{"NODE", "STATE", "ENCRYPTS WITH", "ALSO HAS"}};
    for (const ConfigValue &node : survey.at("members").children) {
        const ConfigValue &own = node.at("keys");
        std::string first = own.type == ConfigValue::Type::Array ? "none" : "unknown";
        std::string others;
        for (const ConfigValue &key : own.children) {
            if (&key == &own.children.front())
                first = key.text;
            else
                others += (others.empty() ? "" : ",") + key.text;
        }
        nodes.push_back({node.at("address").text, node.at("state").text, first, others.empty() ? "-" : others});
    }
    printTable(keys);
    printLines({""});
    printTable(nodes);
    std::vector<std::string> advice = adviseOnSecretKeys(survey);
    if (!advice.empty())
        advice.insert(advice.begin(), "");
    printLines(advice);
}

int showSecretKeys(CommonOptions &common)
{
    Requester requester(common);
    const std::optional<std::string> text = requester.read("/secret-keys");
    if (!text)
        return requester.exitCode();
    const ConfigValue survey = parseResponse(*text);
    if (common.printsJson)
        printBody(*text);
    else
        printSecretKeys(survey);
    const auto isMissing = [&survey](const ConfigValue &key) { return !nodesLackingKey(survey, key).empty(); };
    const bool isComplete = survey.at("complete").text == "true";
    return isComplete && std::ranges::none_of(survey.at("keys").children, isMissing) ? Success : Failure;
}

/// Returns the id of the key of each version of a secret, by its path. It is empty if the node does not list them.
std::map<std::string, std::string> readKeysOfVersions(Nodes &nodes)
{
    const ConfigValue list = parseResponse(sendAndWait(nodes, commandRequest("GET", "/secrets")).body);
    std::map<std::string, std::string> keys;
    for (const ConfigValue &secret : list.at("secrets").children) {
        for (const ConfigValue &version : secret.at("versions").children)
            keys["/secrets/" + secret.at("name").text + '/' + version.at("version").text] = version.at("key").text;
    }
    return keys;
}

int reencryptSecrets(CommonOptions &common)
{
    Requester requester(common);
    const std::map<std::string, std::string> before = readKeysOfVersions(common.nodes);
    const std::optional<std::string> text = requester.write("POST", "/secret-keys/reencrypt");
    if (!text)
        return requester.exitCode();
    const ConfigValue listed = parseResponse(*text);
    JsonMembers all;
    for (const ConfigValue &change : listed.children)
        all[change.key] = change;
    // If the request was sent twice, the response lacks what the first attempt has done.
    for (const auto &[path, key] : readKeysOfVersions(common.nodes)) {
        if (before.contains(path) && before.at(path) != key)
            all[path] = jsonString("reencrypted");
    }
    const ConfigValue changes = jsonObject(all);
    const auto count = std::ranges::count(changes.children, "reencrypted", &ConfigValue::text);
    if (common.printsJson)
        printBody(printIndented(changes));
    else
        printLines({"Re-encrypted " + std::to_string(count) + (count == 1 ? " version" : " versions")
                    + ". nesoi secret keys shows when an old key is no longer needed."});
    int exitCode = requester.exitCode();
    for (const ConfigValue &change : changes.children) {
        if (change.text == "unreadable") {
            log("The node cannot decrypt " + printable(change.key) + ": give it the key, or destroy this version.");
            exitCode = Failure;
        }
    }
    return exitCode;
}

} // namespace

Command makeSecretKeysCommand(CommonOptions &common)
{
    Command command;
    command.name = "secret keys";
    command.summary = "Shows which secrets keys the nodes have and need";
    command.examples = {{"See whether an old key is still needed", "nesoi secret keys"}};
    command.run = [&common] { return showSecretKeys(common); };
    return command;
}

Command makeSecretReencryptCommand(CommonOptions &common)
{
    Command command;
    command.name = "secret reencrypt";
    command.summary = "Encrypts all secrets with the first key of the secrets key file";
    command.options = {copiesOption(common)};
    command.examples = {{"Replace the old key, once all nodes have the new one", "nesoi secret reencrypt"}};
    command.run = [&common] { return reencryptSecrets(common); };
    return command;
}

} // namespace nesoi::client
