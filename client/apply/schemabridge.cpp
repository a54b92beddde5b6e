// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/schemabridge.h"
#include "base/document.h"

#include <string>
#include <vector>

namespace nesoi
{

namespace
{

/// Makes the references of a schema work at its new place. id: the `$id` that its top had, without a fragment.
void moveReferences(ConfigValue &schema, const std::string &id, const std::string &place)
{
    const std::string &ownId = memberOf(schema, "$id").text;
    if (!ownId.empty() && !ownId.starts_with('#')) // References below are relative to it.
        return;
    const bool hasNames = schema.key == "properties" || schema.key == "definitions";
    for (ConfigValue &member : schema.children) {
        const std::string &key = member.key;
        if (key == "$ref" && member.type == ConfigValue::Type::String) {
            if (!id.empty() && (member.text == id || member.text.starts_with(id + '#')))
                member.text = member.text == id ? "#" : member.text.substr(id.size());
            if (member.text == "#" || member.text.starts_with("#/"))
                member.text.insert(1, place);
        } else if (hasNames || (key != "const" && key != "enum" && key != "default" && key != "examples")) {
            moveReferences(member, id, place);
        }
    }
}

ConfigValue branchOfBridge(ConfigValue schema, const std::string &place)
{
    const std::string id = memberOf(schema, "$id").text;
    schema.remove("$id");
    schema.remove("$schema");
    schema.key.clear();
    moveReferences(schema, id.substr(0, id.find('#')), place);
    return schema;
}

} // namespace

ConfigValue bridgeSchemas(const ConfigValue &before, const ConfigValue &after)
{
    ConfigValue bridge{ConfigValue::Type::Object};
    bridge.set("$comment", ConfigValue::string("Temporary: the old or the new schema. nesoi apply replaces it."));
    bridge.set("anyOf",
               {.type = ConfigValue::Type::Array,
                .children = {branchOfBridge(before, "/anyOf/0"), branchOfBridge(after, "/anyOf/1")}});
    return bridge;
}

} // namespace nesoi
