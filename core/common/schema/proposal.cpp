// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/schema/proposal.h"

#include "common/files/masking/secrets.h"
#include "common/values/jsonsyntax.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <vector>

namespace nesoi
{

namespace
{

using Samples = std::vector<const ConfigValue *>; ///< All values that occur at one place.

std::string_view proposedTypeName(const ConfigValue &value)
{
    using enum ConfigValue::Type;
    switch (value.type) {
    case Null:
        return "null";
    case Boolean:
        return "boolean";
    case Number:
        return isJsonInteger(value.text) ? "integer" : "number";
    case String:
        return "string";
    case Array:
        return "array";
    case Object:
        break;
    }
    return "object";
}

void addProposedType(ConfigValue &schema, const Samples &samples)
{
    std::set<std::string_view> names;
    for (const ConfigValue *sample : samples)
        names.insert(proposedTypeName(*sample));
    if (names.contains("number"))
        names.erase("integer");
    if (names.size() == (names.contains("null") ? 1 : 0)) // A null alone holds the place for any value.
        return;
    ConfigValue list{ConfigValue::Type::Array};
    for (const std::string_view name : names)
        list.children.push_back(ConfigValue::string(std::string(name)));
    schema.set("type", names.size() == 1 ? list.children.front() : list);
}

class SchemaProposer
{
public:
    explicit SchemaProposer(const Samples &roots)
    {
        for (const ConfigValue *root : roots)
            m_secrets.findInConfig(*root);
    }

    ConfigValue describe(const Samples &samples, int depth)
    {
        ConfigValue schema{ConfigValue::Type::Object};
        addProposedType(schema, samples);
        if (std::ranges::any_of(samples, [this](const ConfigValue *sample) { return m_secrets.contains(*sample); })) {
            schema.set("writeOnly", {ConfigValue::Type::Boolean, "true"}); // Even the names below it may be secret.
        } else if (depth < maxDepth) {
            addProperties(schema, samples, depth + 1);
            addItems(schema, samples, depth + 1);
        }
        return schema;
    }

private:
    // These limits keep a proposal readable, and below those of a schema.
    static constexpr int maxDepth = 16;
    static constexpr std::size_t maxSubschemas = 2000;

    void addProperties(ConfigValue &schema, const Samples &samples, int depth)
    {
        std::vector<std::string> keys; // In the order of the configuration
        std::map<std::string_view, Samples> members;
        for (const ConfigValue *sample : samples) {
            for (const ConfigValue &member : sample->children) {
                if (sample->type != ConfigValue::Type::Object || maskSecretsInText(member.key) != member.key)
                    continue;
                if (!members.contains(member.key))
                    keys.push_back(member.key);
                members[member.key].push_back(&member);
            }
        }
        if (keys.empty() || !reserve(keys.size()))
            return;
        ObjectBuilder properties;
        for (const std::string &key : keys)
            properties.set(key, describe(members[key], depth));
        schema.set("properties", std::move(properties).finish());
    }

    void addItems(ConfigValue &schema, const Samples &samples, int depth)
    {
        Samples items;
        for (const ConfigValue *sample : samples) {
            for (const ConfigValue &item : sample->children) {
                if (sample->type == ConfigValue::Type::Array)
                    items.push_back(&item);
            }
        }
        if (!items.empty() && reserve(1))
            schema.set("items", describe(items, depth));
    }

    bool reserve(std::size_t subschemas)
    {
        const bool fits = m_subschemas + subschemas <= maxSubschemas;
        m_subschemas += fits ? subschemas : 0;
        return fits;
    }

    Secrets m_secrets;
    std::size_t m_subschemas = 0;
};

} // namespace

ConfigValue proposeSchema(const ConfigValue &document)
{
    // A patched configuration has only values of `config` and values that the patch sets.
    std::vector<ConfigValue> patched;
    if (const ConfigValue *patches = document.find("for"); patches && patches->type == ConfigValue::Type::Object) {
        for (const ConfigValue &patch : patches->children)
            applyMergePatch(patched.emplace_back(), patch);
    }
    Samples roots;
    if (const ConfigValue *config = document.find("config"))
        roots.push_back(config);
    for (const ConfigValue &values : patched)
        roots.push_back(&values);
    return SchemaProposer(roots).describe(roots, 0);
}

} // namespace nesoi
