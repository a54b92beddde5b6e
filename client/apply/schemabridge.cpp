// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/schemabridge.h"
#include "base/document.h"
#include "common/files/schemas/schemadialect.h"

#include <algorithm>
#include <array>
#include <functional>
#include <string>
#include <vector>

namespace nesoi::client
{

namespace
{

/// It identifies a bridge in the history, so it must stay the same.
constexpr const char *bridgeComment = "Temporary: the old or the new schema. nesoi apply replaces it.";

/// Calls a function for the keywords of a schema and of all schemas in it, except those in which `enters` is false.
void forEachKeyword(ConfigValue &schema, const std::function<void(ConfigValue &keyword)> &visit,
                    const std::function<bool(const ConfigValue &schema)> &enters)
{
    constexpr std::array withValues{"const", "enum", "default", "examples"};
    constexpr std::array withNames{"properties",   "patternProperties", "definitions",     "$defs",
                                   "dependencies", "dependentRequired", "dependentSchemas"};
    if (!enters(schema))
        return;
    for (ConfigValue &member : schema.children) {
        visit(member);
        if (std::ranges::count(withNames, member.key) > 0) {
            for (ConfigValue &named : member.children)
                forEachKeyword(named, visit, enters);
        } else if (std::ranges::count(withValues, member.key) == 0) {
            forEachKeyword(member, visit, enters);
        }
    }
}

/// Makes the references of a schema work at its new place. id: the `$id` that its top had, without a fragment.
void moveReferences(ConfigValue &schema, const std::string &id, const std::string &place)
{
    const auto move = [&](ConfigValue &keyword) {
        if (keyword.key != "$ref" && keyword.key != "$dynamicRef")
            return;
        if (!id.empty() && (keyword.text == id || keyword.text.starts_with(id + '#')))
            keyword.text = keyword.text == id ? "#" : keyword.text.substr(id.size());
        if (keyword.text == "#" || keyword.text.starts_with("#/"))
            keyword.text.insert(1, place);
    };
    forEachKeyword(schema, move, [](const ConfigValue &inner) { // References below an `$id` are relative to it.
        const std::string &ownId = inner.at("$id").text;
        return ownId.empty() || ownId.starts_with('#');
    });
}

bool isOfDraft7(ConfigValue &schema)
{
    if (const ConfigValue *uri = schema.find("$schema"))
        return parseSchemaDialect(uri->text) == SchemaDialect::Draft7;
    bool isPlain = true;
    const auto note = [&isPlain](const ConfigValue &keyword) {
        isPlain = isPlain && !isLaterSchemaKeyword(keyword.key)
            && (keyword.key != "$schema" || parseSchemaDialect(keyword.text) == SchemaDialect::Draft7);
    };
    forEachKeyword(schema, note, [](const ConfigValue &) { return true; });
    return isPlain;
}

/// Each branch keeps its dialect, whatever that of the other one is.
ConfigValue branchOfBridge(ConfigValue schema, const std::string &index)
{
    schema.key.clear();
    if (schema.type != ConfigValue::Type::Object)
        return schema;
    const std::string id = schema.at("$id").text;
    schema.remove("$id");
    const bool isDraft7 = isOfDraft7(schema);
    moveReferences(schema, id.substr(0, id.find('#')), isDraft7 ? "/anyOf/" + index : "");
    if (isDraft7) // It would ignore an `$id` beside `$ref`.
        schema.set("$schema", ConfigValue::string(std::string(draft7Uri)));
    else // This keeps its anchors apart from those of the other branch.
        schema.set("$id", ConfigValue::string("branch" + index + '/'));
    return schema;
}

} // namespace

ConfigValue bridgeSchemas(const ConfigValue &before, const ConfigValue &after)
{
    ConfigValue bridge{ConfigValue::Type::Object};
    bridge.set("$comment", ConfigValue::string(bridgeComment));
    bridge.set(
        "anyOf",
        {.type = ConfigValue::Type::Array, .children = {branchOfBridge(before, "0"), branchOfBridge(after, "1")}});
    return bridge;
}

bool isSchemaBridge(const ConfigValue &schema)
{
    return schema.at("$comment").text == bridgeComment;
}

} // namespace nesoi::client
