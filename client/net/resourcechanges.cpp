// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/resourcechanges.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/output.h"
#include "base/pins.h"
#include "common/files/differences/changedkeys.h"
#include "common/files/differences/filecomparison.h"
#include "common/files/formats/configfile.h"
#include "common/files/formats/folder.h"
#include "net/instancelist.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Marks all that a schema could mark.
constexpr std::string_view unknownSchema
    = R"({"additionalProperties": {"writeOnly": true}, "items": {"writeOnly": true}})";

/// A secret counts as one key, because the keys below it can be secrets, too.
void collectChangedKeys(const std::string &key, const ConfigValue *before, const ConfigValue *after,
                        const Secrets &secrets, std::vector<std::string> &keys)
{
    const auto isObject = [&secrets](const ConfigValue *value) {
        return value != nullptr && value->type == ConfigValue::Type::Object && !secrets.contains(*value);
    };
    if (!isObject(before) || !isObject(after)) {
        if (before == nullptr || after == nullptr || !haveSameValues(*before, *after))
            keys.push_back(key);
        return;
    }
    std::map<std::string, std::pair<const ConfigValue *, const ConfigValue *>> members;
    for (const ConfigValue &member : before->children)
        members[member.key].first = &member;
    for (const ConfigValue &member : after->children)
        members[member.key].second = &member;
    const std::string prefix = key.empty() ? "" : key + '.';
    for (const auto &[name, values] : members)
        collectChangedKeys(prefix + secrets.maskedKey(values.first ? *values.first : *values.second), values.first,
                           values.second, secrets, keys);
}

/// Adds the schemas of an application. Returns the response that has failed, if there is one.
std::optional<HttpResponse> readSchemas(EventLoop &loop, Nodes &nodes, const std::string &application,
                                        ResourceChanges::Schemas which, std::vector<ConfigValue> &schemas)
{
    std::optional<HttpResponse> failure;
    const auto get = [&](const std::string &rest) {
        if (failure)
            return ConfigValue();
        HttpResponse response = sendAndWait(loop, nodes, commandRequest("GET", application + "/schema" + rest));
        if (response.status == 200)
            return parseResponse(response.body);
        if (response.status != 404)
            failure = std::move(response);
        return ConfigValue();
    };
    schemas.push_back(get(""));
    const ConfigValue history
        = which == ResourceChanges::Schemas::WithHistory ? get("/history?limit=1000") : ConfigValue();
    for (const ConfigValue &entry : history.children) {
        if (const std::optional<std::string> version = versionName(entry.at("etag").text))
            schemas.push_back(get("/history/" + *version));
    }
    return failure;
}

} // namespace

ResourceChanges::ResourceChanges(Nodes &nodes, std::string path, bool showsSecrets, Schemas schemas, EventLoop *loop)
    : m_nodes(nodes)
    , m_path(std::move(path))
    , m_options{.showsSecrets = showsSecrets}
{
    if (showsSecrets || !matchesPath(m_path, {"/app/*"}))
        return;
    std::optional<EventLoop> ownLoop;
    if (const auto failure
        = readSchemas(loop != nullptr ? *loop : ownLoop.emplace(), nodes, m_path, schemas, m_options.schemas)) {
        addSchema(parseResponse(unknownSchema));
        m_warning = "Warning: all values of " + m_path
            + " are masked, because its schema may mark secrets and cannot be read. To see them, use --show-secrets. "
            + problemOf(*failure);
    }
}

const DifferenceOptions &ResourceChanges::options() const
{
    if (!m_warning.empty())
        log(std::exchange(m_warning, {}));
    return m_options;
}

std::vector<std::string> ResourceChanges::describe(const ConfigValue &before, const ConfigValue &after) const
{
    return matchesPath(m_path, {"/app/*"}) ? describeLiveDifferences(m_nodes, m_path, before, after, options())
                                           : describePast(before, after);
}

std::vector<std::string> ResourceChanges::describePast(const ConfigValue &before, const ConfigValue &after) const
{
    if (isSchemaPath(m_path))
        return describeSchemaDifferences(before, after, m_options.showsSecrets);
    return describeDifferences(withoutAddedMembers(m_path, before), withoutAddedMembers(m_path, after), options());
}

ConfigValue withoutAddedMembers(const std::string &path, ConfigValue document)
{
    if (isSchemaPath(path))
        return document;
    std::set<std::string> added{"updated_at"};
    if (matchesPath(path, {"/*/*/web-hooks/*", "/prefix-hooks/*/*"}))
        added.insert({"failing", "failures", "last_delivery", "last_status", "next_try"});
    else if (matchesPath(path, {"/tokens/*"}))
        added.insert({"revoked", "token"});
    for (const std::string &name : added)
        document.remove(name);
    return document;
}

std::vector<std::string> ResourceChanges::changedKeys(const ConfigValue &before, const ConfigValue &after) const
{
    ConfigValue first = withoutAddedMembers(m_path, before);
    ConfigValue second = withoutAddedMembers(m_path, after);
    const bool isApplication = matchesPath(m_path, {"/app/*"});
    const bool hasFolder = isApplication && isFolder(first) && isFolder(second);
    Secrets secrets;
    for (ConfigValue *document : {&first, &second}) {
        if (hasFolder)
            document->remove("config");
        std::erase_if(document->children, isPinsMember);
        if (!m_options.showsSecrets && isApplication)
            secrets.findInApplication(*document, m_options.schemas);
    }
    std::vector<std::string> keys;
    collectChangedKeys({}, &first, &second, secrets, keys);
    if (!isApplication)
        return keys;
    const bool hasOtherFile
        = std::erase_if(keys, [](const std::string &key) { return (key + '.').starts_with("config_file."); }) > 0;
    const bool isText = std::ranges::find(keys, "config") != keys.end();
    for (std::string &key : keys)
        key.erase(0, key.starts_with("config.") ? key.find('.') + 1 : 0);
    for (const std::string &line : describePinChanges(before, after))
        keys.push_back(line.substr(0, line.find(':')));
    if (hasFolder) {
        const ChangedKeys ofFiles
            = findChangedKeys(findChangedFiles(folderEntriesOf(before), folderEntriesOf(after)), m_options.schemas);
        keys.insert(keys.begin(), ofFiles.names.begin(), ofFiles.names.end());
    }
    if (!hasOtherFile || isText)
        return keys;
    const ConfigComparison comparison = compareConfigs(first, second, false, {});
    if (comparison.hasContradiction || !comparison.files.lines.empty() || (keys.empty() && !comparison.files.isEmpty()))
        keys.emplace_back(keys.empty() ? "the file" : "other lines");
    else if (keys.empty())
        keys.emplace_back("the file, with the same values");
    return keys;
}

bool canBeRolledOut(const ConfigValue &current, const ConfigValue &earlier)
{
    const auto otherFields = [](ConfigValue document) {
        if (document.at("for").type == ConfigValue::Type::Object)
            document.remove("for");
        document.remove(spellingMember);
        document.remove("config");
        document.remove("updated_at");
        std::erase_if(document.children, isPinsMember);
        if (hasFileMarker(document.at("config_file")))
            document.remove("config_file");
        return document;
    };
    const ConfigValue first = otherFields(current);
    const ConfigValue second = otherFields(earlier);
    Secrets secrets;
    secrets.findInConfig(first);
    secrets.findInConfig(second);
    std::vector<std::string> keys;
    collectChangedKeys({}, &first, &second, secrets, keys);
    if (!keys.empty())
        log("A rollout changes only the configuration, but that version also differs in " + listOf(keys)
            + ". To restore all of it at once, leave out --rollout.");
    return keys.empty();
}

} // namespace nesoi::client
