// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/values/dottedkeys.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

namespace nesoi
{

namespace
{

class DottedKeySearch
{
public:
    explicit DottedKeySearch(const ConfigValue &schema)
        : m_root(schema)
    {
    }

    std::set<const ConfigValue *> run(const ConfigValue &config, bool hasDocuments) &&
    {
        visit(config, {&m_root});
        for (std::size_t i = 0; hasDocuments && i < config.children.size(); ++i)
            visit(config.children[i], {&m_root});
        return std::move(m_found);
    }

private:
    using Schemas = std::set<const ConfigValue *>;

    /// The subschemas for the children of a value.
    struct Rules {
        std::map<std::string_view, Schemas> named;
        Schemas others; ///< For all other keys
        Schemas elements;

        [[nodiscard]] const Schemas &of(std::string_view key) const
        {
            const auto found = named.find(key);
            return found == named.end() ? others : found->second;
        }
    };

    void visit(const ConfigValue &value, const Schemas &schemas)
    {
        if (value.children.empty() || schemas.empty())
            return;
        const Rules &rules = rulesOf(schemas);
        for (const ConfigValue &child : value.children) {
            const std::string_view key = child.key;
            for (std::size_t dot = key.find('.'); dot != std::string_view::npos && spend(1);
                 dot = key.find('.', dot + 1)) {
                const auto first = rules.named.find(key.substr(0, dot));
                if (first != rules.named.end() && !rules.named.contains(key)
                    && hasPath(first->second, key.substr(dot + 1), 1))
                    m_found.insert(&child);
            }
            visit(child, value.type == ConfigValue::Type::Array ? rules.elements : rules.of(key));
        }
    }

    bool hasPath(const Schemas &schemas, std::string_view path, std::size_t depth)
    {
        constexpr std::size_t maxDepth = 64;
        if (schemas.empty() || depth > maxDepth)
            return false;
        const Rules &rules = rulesOf(schemas);
        for (std::size_t dot = path.find('.'); dot != std::string_view::npos && spend(1);
             dot = path.find('.', dot + 1)) {
            if (hasPath(rules.of(path.substr(0, dot)), path.substr(dot + 1), depth + 1))
                return true;
        }
        return !rules.of(path).empty();
    }

    const Rules &rulesOf(const Schemas &schemas)
    {
        static const Rules none;
        if (!spend(schemas.size()))
            return none;
        const auto [entry, isNew] = m_rules.try_emplace(schemas);
        Schemas seen;
        for (Schemas pending = isNew ? schemas : Schemas(); !pending.empty();) {
            const ConfigValue *schema = pending.extract(pending.begin()).value();
            if (!schema || !seen.insert(schema).second)
                continue;
            for (const ConfigValue &keyword : schema->children) {
                if (!spend(1 + keyword.children.size()))
                    return entry->second;
                addKeyword(keyword, entry->second, pending);
            }
        }
        return entry->second;
    }

    /// pending: gets the subschemas that apply to the same value.
    void addKeyword(const ConfigValue &keyword, Rules &rules, Schemas &pending)
    {
        const std::string_view name = keyword.key;
        for (const ConfigValue &child : keyword.children) {
            if (name == "properties")
                rules.named[child.key].insert(&child);
            else if (name == "allOf" || name == "anyOf" || name == "oneOf")
                pending.insert(&child);
        }
        if (name == "$ref" && keyword.text.starts_with('#'))
            pending.insert(follow(std::string_view(keyword.text).substr(1)));
        else if (name == "then" || name == "else")
            pending.insert(&keyword);
        else if (name == "additionalProperties" && !keyword.children.empty())
            rules.others.insert(&keyword);
        else if (name == "items")
            rules.elements.insert(&keyword);
    }

    /// Returns the target of a JSON pointer without escapes, or null. SchemaLinks would not do here: it has no limit
    /// for its work, and finds more targets than apply, which would cause false warnings.
    const ConfigValue *follow(std::string_view pointer)
    {
        const ConfigValue *value = &m_root;
        while (value && pointer.starts_with('/') && spend(1 + value->children.size())) {
            const std::string_view key = pointer.substr(1, pointer.find('/', 1) - 1);
            value = value->find(key);
            pointer.remove_prefix(key.size() + 1);
        }
        return pointer.empty() ? value : nullptr;
    }

    bool spend(std::size_t steps)
    {
        m_steps -= std::min(steps, m_steps);
        return m_steps > 0;
    }

    const ConfigValue &m_root;
    std::map<Schemas, Rules> m_rules;
    std::size_t m_steps = 500'000; ///< That are left
    std::set<const ConfigValue *> m_found;
};

} // namespace

std::set<const ConfigValue *> findDottedKeys(const ConfigValue &config, bool hasDocuments, const ConfigValue &schema)
{
    return DottedKeySearch(schema).run(config, hasDocuments);
}

} // namespace nesoi
