// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/resourcechanges.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/output.h"
#include "common/files/formats/configfile.h"
#include "common/review/changedmembers.h"
#include "common/review/pinchanges.h"
#include "net/instancelist.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

namespace nesoi::client
{

namespace
{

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
        addSchema(unknownSchema());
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
    return textsOf(
        describeDifferences(withoutAddedMembers(m_path, before), withoutAddedMembers(m_path, after), options()));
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
    if (matchesPath(m_path, {"/app/*"}))
        return changedKeysOfApplication(before, after, m_options);
    ConfigValue first = withoutAddedMembers(m_path, before);
    ConfigValue second = withoutAddedMembers(m_path, after);
    std::erase_if(first.children, isPinsMember);
    std::erase_if(second.children, isPinsMember);
    return changedMembers(first, second, {});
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
    const std::vector<std::string> keys = changedMembers(first, second, secrets);
    if (!keys.empty())
        log("A rollout changes only the configuration, but that version also differs in " + listOf(keys)
            + ". To restore all of it at once, leave out --rollout.");
    return keys.empty();
}

} // namespace nesoi::client
