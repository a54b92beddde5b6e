// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/schemas/writeonly.h"

#include "common/files/schemas/schemalinks.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

namespace nesoi
{

namespace
{

using Subschemas = SchemaLinks::Subschemas;

/// Walks through a configuration with all subschemas that may apply to each of its values.
class WriteOnlySearch
{
public:
    explicit WriteOnlySearch(const ConfigValue &schema)
        : m_root(schema)
        , m_links(schema)
    {
        scan(schema);
    }

    std::vector<const ConfigValue *> run(const ConfigValue &config, std::string_view path) &&
    {
        if (m_marked.empty())
            return {};
        Subschemas start{&m_root};
        for (const ConfigValue *schema : expanded(path.empty() ? Subschemas() : start))
            addForMember(start, *schema, path);
        start.erase(nullptr);
        visit(config, start);
        // The schema may apply to each document of a YAML file.
        for (std::size_t i = 0; config.type == ConfigValue::Type::Array && i < config.children.size(); ++i)
            visit(config.children[i], start);
        return std::move(m_found);
    }

private:
    void scan(const ConfigValue &schema)
    {
        for (const ConfigValue &child : schema.children) {
            if (child.key == "writeOnly" && child.text == "true")
                m_marked.insert(&schema);
            scan(child);
        }
    }

    void visit(const ConfigValue &value, const Subschemas &given)
    {
        const Subschemas &schemas = expanded(given);
        if (std::ranges::any_of(schemas, [this](const ConfigValue *schema) { return hidesValue(*schema); })) {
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
            addForDottedKey(next, schemas, child.key);
            next.erase(nullptr);
            if (!next.empty())
                visit(child, next);
        }
    }

    /// For Spring, `db.password` is the same setting as `password` below `db`. Adds the subschemas of that path.
    void addForDottedKey(Subschemas &result, const Subschemas &start, std::string_view key)
    {
        const auto namesFirstPart = [key](const ConfigValue *schema) {
            return schema->at("properties").find(key.substr(0, key.find('.'))) != nullptr;
        };
        if (!key.contains('.') || std::ranges::none_of(start, namesFirstPart))
            return;
        const Subschemas *schemas = &start;
        for (std::size_t begin = 0; begin < key.size() && !schemas->empty();) {
            const std::size_t end = std::min(key.find('.', begin), key.size());
            Subschemas next;
            for (const ConfigValue *schema : *schemas) {
                if (hidesValue(*schema))
                    result.insert(schema);
                addForMember(next, *schema, key.substr(begin, end - begin));
            }
            next.erase(nullptr);
            schemas = &expanded(next);
            begin = end + 1;
        }
        result.insert(schemas->begin(), schemas->end());
    }

    /// Returns these subschemas with all that they apply to the same value.
    const Subschemas &expanded(const Subschemas &given)
    {
        const auto [entry, isNew] = m_expanded.try_emplace(given);
        for (Subschemas pending = isNew ? given : Subschemas(); !pending.empty();) {
            const ConfigValue *schema = pending.extract(pending.begin()).value();
            if (entry->second.insert(schema).second)
                m_links.addAppliedInPlace(pending, *schema);
        }
        return entry->second;
    }

    /// A string whose content has a secret, such as JSON with a password, is hidden as a whole.
    bool hidesValue(const ConfigValue &schema)
    {
        const ConfigValue *content = schema.find("contentSchema");
        return m_marked.contains(&schema) || (content && leadsToMark(*content));
    }

    /// Returns whether a mark is anywhere in a schema, or in what it refers to.
    bool leadsToMark(const ConfigValue &start)
    {
        const auto [entry, isNew] = m_leadsToMark.try_emplace(&start, false);
        Subschemas seen;
        for (Subschemas pending{&start}; isNew && !entry->second && !pending.empty();) {
            const ConfigValue *schema = pending.extract(pending.begin()).value();
            if (!seen.insert(schema).second)
                continue;
            entry->second = m_marked.contains(schema);
            m_links.addAppliedInPlace(pending, *schema);
            SchemaLinks::addChildren(pending, schema);
        }
        return entry->second;
    }

    static void addForMember(Subschemas &schemas, const ConfigValue &schema, std::string_view key)
    {
        const ConfigValue *properties = schema.find("properties");
        const ConfigValue *property = properties ? properties->find(key) : nullptr;
        schemas.insert(property ? property : schema.find("additionalProperties"));
        schemas.insert(property ? nullptr : schema.find("unevaluatedProperties"));
        SchemaLinks::addChildren(schemas, schema.find("patternProperties"));
    }

    static void addForElement(Subschemas &schemas, const ConfigValue &schema, std::size_t index)
    {
        const ConfigValue *items = schema.find("items");
        const ConfigValue *first = schema.find("prefixItems");
        if (items && items->type == ConfigValue::Type::Array)
            first = std::exchange(items, schema.find("additionalItems"));
        if (first && index < first->children.size())
            items = &first->children[index];
        schemas.insert({items ? items : schema.find("unevaluatedItems"), schema.find("contains")});
    }

    const ConfigValue &m_root;
    SchemaLinks m_links;
    Subschemas m_marked; ///< Those with `"writeOnly": true`
    std::map<const ConfigValue *, bool> m_leadsToMark; ///< Results of leadsToMark()
    std::map<Subschemas, Subschemas> m_expanded; ///< Results of expanded()
    std::vector<const ConfigValue *> m_found;
};

} // namespace

std::vector<const ConfigValue *> findWriteOnlyValues(const ConfigValue &config, const ConfigValue &schema,
                                                     std::string_view path)
{
    return WriteOnlySearch(schema).run(config, path);
}

} // namespace nesoi
