// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "config/writeonly.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <string>
#include <string_view>

namespace nesoi
{

namespace
{

using Subschemas = std::set<const ConfigValue *>;

/// Decodes the percent escapes of a URI's fragment.
std::string decodeFragment(std::string_view fragment)
{
    std::string decoded;
    for (std::size_t i = 0; i < fragment.size(); ++i) {
        unsigned char byte = 0;
        const char *const text = fragment.data() + i;
        const bool isEscape
            = *text == '%' && i + 2 < fragment.size() && std::from_chars(text + 1, text + 3, byte, 16).ptr == text + 3;
        decoded += isEscape ? static_cast<char>(byte) : *text;
        i += isEscape ? 2 : 0;
    }
    return decoded;
}

/// Returns the value that a JSON pointer (RFC 6901) names, or null.
const ConfigValue *followJsonPointer(const ConfigValue *value, std::string_view pointer)
{
    while (value && pointer.starts_with('/')) {
        std::string key;
        for (pointer.remove_prefix(1); !pointer.empty() && pointer[0] != '/'; pointer.remove_prefix(1)) {
            const bool isEscape = pointer.starts_with("~0") || pointer.starts_with("~1");
            key += isEscape && pointer[1] == '1' ? '/' : pointer[0];
            pointer.remove_prefix(isEscape ? 1 : 0);
        }
        std::size_t index = value->children.size();
        if (value->type == ConfigValue::Type::Array)
            std::from_chars(key.data(), key.data() + key.size(), index);
        value = index < value->children.size() ? &value->children[index] : value->find(key);
    }
    return value;
}

/// Walks through a configuration with all subschemas that may apply to each of its values.
class WriteOnlySearch
{
public:
    explicit WriteOnlySearch(const ConfigValue &schema)
        : m_root(schema)
    {
        scan(schema);
    }

    std::vector<const ConfigValue *> run(const ConfigValue &config) &&
    {
        if (!m_marked.empty())
            visit(config, {&m_root});
        return std::move(m_found);
    }

private:
    void scan(const ConfigValue &schema)
    {
        for (const ConfigValue &child : schema.children) {
            if (child.key == "writeOnly" && child.text == "true")
                m_marked.insert(&schema);
            if (child.key == "$id")
                m_ids.emplace(&schema, child.text);
            scan(child);
        }
    }

    void visit(const ConfigValue &value, const Subschemas &given)
    {
        const Subschemas &schemas = expanded(given);
        if (std::ranges::any_of(schemas, [this](const ConfigValue *schema) { return m_marked.contains(schema); })) {
            m_found.push_back(&value);
            return;
        }
        for (const ConfigValue &child : value.children) {
            Subschemas next;
            for (const ConfigValue *schema : schemas) {
                if (value.type == ConfigValue::Type::Object)
                    addForMember(next, *schema, child.key);
                else
                    addForElement(next, *schema, static_cast<std::size_t>(&child - value.children.data()));
            }
            next.erase(nullptr);
            if (!next.empty())
                visit(child, next);
        }
    }

    /// Returns these subschemas with all that they apply to the same value.
    const Subschemas &expanded(const Subschemas &given)
    {
        const auto [entry, isNew] = m_expanded.try_emplace(given);
        for (Subschemas pending = isNew ? given : Subschemas(); !pending.empty();) {
            const ConfigValue *schema = pending.extract(pending.begin()).value();
            if (!schema || !entry->second.insert(schema).second)
                continue;
            for (const std::string_view keyword : {"allOf", "anyOf", "oneOf", "dependencies"})
                addChildren(pending, schema->find(keyword));
            pending.insert({schema->find("if"), schema->find("then"), schema->find("else")});
            if (const ConfigValue *reference = schema->find("$ref"))
                addTargets(pending, reference->text);
        }
        return entry->second;
    }

    /// Adds all that a reference may mean, whatever its base URI is.
    void addTargets(Subschemas &targets, std::string_view reference) const
    {
        const std::size_t hash = std::min(reference.find('#'), reference.size());
        const std::string fragment = decodeFragment(reference.substr(std::min(hash + 1, reference.size())));
        const bool isAnchor = !fragment.empty() && fragment[0] != '/';
        const std::string_view address = reference.substr(0, hash);
        const std::string_view name = isAnchor ? reference.substr(hash) : address.substr(address.rfind('/') + 1);
        if (name.empty())
            targets.insert(followJsonPointer(&m_root, fragment));
        for (const auto &[schema, id] : m_ids) {
            if (id.find(name) != std::string_view::npos)
                targets.insert(followJsonPointer(schema, fragment));
        }
    }

    static void addChildren(Subschemas &schemas, const ConfigValue *parent)
    {
        for (std::size_t i = 0; parent && i < parent->children.size(); ++i)
            schemas.insert(&parent->children[i]);
    }

    static void addForMember(Subschemas &schemas, const ConfigValue &schema, std::string_view key)
    {
        const ConfigValue *properties = schema.find("properties");
        const ConfigValue *property = properties ? properties->find(key) : nullptr;
        schemas.insert(property ? property : schema.find("additionalProperties"));
        addChildren(schemas, schema.find("patternProperties"));
    }

    static void addForElement(Subschemas &schemas, const ConfigValue &schema, std::size_t index)
    {
        const ConfigValue *items = schema.find("items");
        if (items && items->type == ConfigValue::Type::Array)
            items = index < items->children.size() ? &items->children[index] : schema.find("additionalItems");
        schemas.insert({items, schema.find("contains")});
    }

    const ConfigValue &m_root;
    Subschemas m_marked; ///< Those with `"writeOnly": true`
    std::map<const ConfigValue *, std::string_view> m_ids; ///< Those with an `$id`
    std::map<Subschemas, Subschemas> m_expanded; ///< Results of expanded()
    std::vector<const ConfigValue *> m_found;
};

} // namespace

std::vector<const ConfigValue *> findWriteOnlyValues(const ConfigValue &config, const ConfigValue &schema)
{
    return WriteOnlySearch(schema).run(config);
}

} // namespace nesoi
