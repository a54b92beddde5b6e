// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/schemas/schemalinks.h"

#include "common/text/webencoding.h"
#include "common/values/jsonpointer.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// Returns the value that a JSON pointer (RFC 6901) names, or null.
const ConfigValue *followJsonPointer(const ConfigValue *value, std::string_view pointer)
{
    while (value && pointer.starts_with('/'))
        value = followPointerStep(*value, takePointerStep(pointer));
    return value;
}

} // namespace

SchemaLinks::SchemaLinks(const ConfigValue &root)
    : m_root(root)
{
    findNames(root);
}

void SchemaLinks::findNames(const ConfigValue &schema)
{
    for (const ConfigValue &child : schema.children) {
        if (child.key == "$id")
            m_names.emplace_back(&schema, child.text);
        else if (child.key == "$anchor" || child.key == "$dynamicAnchor")
            m_names.emplace_back(&schema, '#' + child.text);
        findNames(child);
    }
}

void SchemaLinks::addAppliedInPlace(Subschemas &schemas, const ConfigValue &schema) const
{
    for (const std::string_view keyword : {"allOf", "anyOf", "oneOf", "dependencies", "dependentSchemas"})
        addChildren(schemas, schema.find(keyword));
    schemas.insert({schema.find("if"), schema.find("then"), schema.find("else")});
    for (const std::string_view keyword : {"$ref", "$dynamicRef"}) {
        if (const ConfigValue *reference = schema.find(keyword))
            addTargets(schemas, reference->text);
    }
    schemas.erase(nullptr);
}

void SchemaLinks::addChildren(Subschemas &schemas, const ConfigValue *parent)
{
    for (std::size_t i = 0; parent && i < parent->children.size(); ++i)
        schemas.insert(&parent->children[i]);
}

/// Adds all that a reference may mean, whatever its base URI and its dynamic scope are.
void SchemaLinks::addTargets(Subschemas &targets, std::string_view reference) const
{
    const std::size_t hash = std::min(reference.find('#'), reference.size());
    const std::string fragment = percentDecoded(reference.substr(std::min(hash + 1, reference.size())));
    const bool isAnchor = !fragment.empty() && fragment[0] != '/';
    const std::string_view address = reference.substr(0, hash);
    const std::string_view name = isAnchor ? reference.substr(hash) : address.substr(address.rfind('/') + 1);
    if (name.empty())
        targets.insert(followJsonPointer(&m_root, fragment));
    for (const auto &[schema, id] : m_names) {
        const bool isAnchorOnly = id.starts_with('#') && id.size() > 1 && id[1] != '/';
        if (id.contains(name) && (isAnchor || !isAnchorOnly))
            targets.insert(followJsonPointer(schema, fragment));
    }
}

} // namespace nesoi
