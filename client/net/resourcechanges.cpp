// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/resourcechanges.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/output.h"

#include <map>
#include <set>
#include <utility>

namespace nesoi
{

namespace
{

void collectChangedKeys(const std::string &key, const ConfigValue *before, const ConfigValue *after,
                        std::vector<std::string> &keys)
{
    const auto isObject
        = [](const ConfigValue *value) { return value != nullptr && value->type == ConfigValue::Type::Object; };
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
        collectChangedKeys(prefix + name, values.first, values.second, keys);
}

} // namespace

ResourceChanges::ResourceChanges(Nodes &nodes, std::string path, bool showsSecrets)
    : m_path(std::move(path))
    , m_options{.showsSecrets = showsSecrets}
{
    if (showsSecrets || !matchesPath(m_path, {"/app/*"}))
        return;
    EventLoop loop;
    const HttpResponse response = sendAndWait(loop, nodes, commandRequest("GET", m_path + "/schema"));
    if (response.status == 200)
        m_options.schemas.push_back(parseResponse(response.body));
    else if (response.status != 404)
        log("Warning: the schema is unknown, so secret values are recognized only by the names of their keys. "
            + problemOf(response));
}

std::vector<std::string> ResourceChanges::describe(const ConfigValue &before, const ConfigValue &after) const
{
    if (isSchemaPath(m_path))
        return describeSchemaDifferences(before, after, m_options.showsSecrets);
    return describeDifferences(withoutAddedMembers(m_path, before), withoutAddedMembers(m_path, after), m_options);
}

ConfigValue withoutAddedMembers(const std::string &path, ConfigValue document)
{
    if (isSchemaPath(path))
        return document;
    std::set<std::string> added{"updated_at"};
    if (matchesPath(path, {"/*/*/web-hooks/*"}))
        added.insert({"failing", "failures", "last_delivery", "last_status", "next_try"});
    else if (matchesPath(path, {"/tokens/*"}))
        added.insert({"revoked", "token"});
    for (const std::string &name : added)
        document.remove(name);
    return document;
}

std::vector<std::string> changedKeys(const std::string &path, const ConfigValue &before, const ConfigValue &after)
{
    const ConfigValue first = withoutAddedMembers(path, before);
    const ConfigValue second = withoutAddedMembers(path, after);
    std::vector<std::string> keys;
    collectChangedKeys({}, &first, &second, keys);
    if (!matchesPath(path, {"/app/*"}))
        return keys;
    const bool hasOtherFile
        = std::erase_if(keys, [](const std::string &key) { return (key + '.').starts_with("config_file."); }) > 0;
    for (std::string &key : keys)
        key.erase(0, key.starts_with("config.") ? key.find('.') + 1 : 0);
    if (keys.empty() && hasOtherFile)
        keys.emplace_back("the file, with the same values");
    return keys;
}

} // namespace nesoi
