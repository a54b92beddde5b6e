// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/schemas/schemadialect.h"

#include <set>

namespace nesoi
{

std::optional<SchemaDialect> parseSchemaDialect(std::string_view uri)
{
    if (!uri.starts_with("http://") && !uri.starts_with("https://"))
        return std::nullopt;
    uri.remove_prefix(uri.find("//") + 2);
    if (uri.ends_with('#'))
        uri.remove_suffix(1);
    if (uri == "json-schema.org/draft-07/schema")
        return SchemaDialect::Draft7;
    if (uri == "json-schema.org/draft/2020-12/schema" || uri == "json-schema.org/draft/2019-09/schema")
        return SchemaDialect::Draft2020;
    if (uri == "json-schema.org/schema")
        return SchemaDialect::Unversioned;
    return std::nullopt;
}

bool isLaterSchemaKeyword(std::string_view keyword)
{
    // Nodes have stored schemas with `deprecated` as draft 7, so it is not in this list.
    static const std::set<std::string_view> keywords{
        "$anchor",       "$defs",       "$dynamicAnchor", "$dynamicRef",       "$recursiveAnchor",
        "$recursiveRef", "$vocabulary", "contentSchema",  "dependentRequired", "dependentSchemas",
        "maxContains",   "minContains", "prefixItems",    "unevaluatedItems",  "unevaluatedProperties",
    };
    return keywords.contains(keyword);
}

} // namespace nesoi
