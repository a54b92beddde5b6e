// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/schema/jsonschema.h"

#include "common/files/formats/format.h"
#include "common/schema/compiledschema.h"
#include "common/schema/compiler.h"
#include "common/schema/evaluator.h"

namespace nesoi
{

namespace
{

/// The forms that draft 7 allows for its keywords. The compiler relies on them. This takes the place of the published
/// meta-schema. It has "if" instead of "anyOf", so that an error names the exact place.
constexpr std::string_view keywordForms = R"({
    "type": ["object", "boolean"],
    "properties": {
        "type": {
            "if": {"type": "array"},
            "then": {"minItems": 1, "uniqueItems": true, "items": {"$ref": "#type"}},
            "else": {"$id": "#type", "enum": ["object", "array", "string", "number", "integer", "boolean", "null"]}
        },
        "multipleOf": {"type": "number", "exclusiveMinimum": 0},
        "required": {"$id": "#names", "type": "array", "items": {"type": "string"}, "uniqueItems": true},
        "items": {"if": {"type": "array"}, "then": {"$ref": "#list"}, "else": {"$ref": "#"}},
        "dependencies": {
            "type": "object",
            "additionalProperties": {"if": {"type": "array"}, "then": {"$ref": "#names"}, "else": {"$ref": "#"}}
        }
    },
    "patternProperties": {
        "^(\\$(id|schema|ref|comment)|title|description|pattern|format|content(MediaType|Encoding))$":
            {"type": "string"},
        "^(readOnly|writeOnly|uniqueItems)$": {"type": "boolean"},
        "^(enum|examples)$": {"type": "array"},
        "^(m|exclusiveM)(in|ax)imum$": {"type": "number"},
        "^(min|max)(Length|Items|Properties)$": {"type": "integer", "minimum": 0},
        "^(additional(Items|Properties)|contains|propertyNames|if|then|else|not)$": {"$ref": "#"},
        "^(all|any|one)Of$": {"$id": "#list", "type": "array", "minItems": 1, "items": {"$ref": "#"}},
        "^(definitions|properties|patternProperties)$": {"type": "object", "additionalProperties": {"$ref": "#"}}
    }
})";

/// What draft 2020-12 adds to keywordForms, as a merge patch.
constexpr std::string_view laterKeywordForms = R"({
    "properties": {
        "$anchor": {"$id": "#anchor", "type": "string", "pattern": "^[A-Za-z_][-\\w.]*$"},
        "$dynamicAnchor": {"$ref": "#anchor"},
        "$dynamicRef": {"type": "string"},
        "$vocabulary": {"type": "object", "additionalProperties": {"type": "boolean"}},
        "$defs": {"$id": "#schemas", "type": "object", "additionalProperties": {"$ref": "#"}},
        "dependentSchemas": {"$ref": "#schemas"},
        "dependentRequired": {"type": "object", "additionalProperties": {"$ref": "#names"}},
        "prefixItems": {"$ref": "#list"},
        "minContains": {"$id": "#count", "type": "integer", "minimum": 0},
        "maxContains": {"$ref": "#count"},
        "unevaluatedItems": {"$ref": "#"},
        "unevaluatedProperties": {"$ref": "#"},
        "contentSchema": {"$ref": "#"},
        "const": true,
        "default": true,
        "deprecated": true
    }
})";

std::shared_ptr<const json_schema::CompiledSchema> compileForms(std::string_view patch)
{
    ConfigValue forms = *parseStrictJson(keywordForms);
    applyMergePatch(forms, *parseStrictJson(patch));
    return *json_schema::compileSchema(forms, {});
}

json_schema::MetaSchemas metaSchemas()
{
    static const auto draft7 = compileForms("{}");
    static const auto later = compileForms(laterKeywordForms);
    return {&draft7->subschemas.front(), &later->subschemas.front()};
}

} // namespace

JsonSchema::JsonSchema(std::shared_ptr<const json_schema::CompiledSchema> compiled)
    : m_compiled(std::move(compiled))
{
}

Result<JsonSchema, SchemaReport> JsonSchema::compile(const ConfigValue &schema)
{
    auto compiled = json_schema::compileSchema(schema, metaSchemas());
    if (!compiled)
        return compiled.error();
    return JsonSchema(*std::move(compiled));
}

SchemaReport JsonSchema::check(const ConfigValue &value, SchemaBudget &budget) const
{
    return json_schema::evaluate(m_compiled->subschemas.front(), value, budget);
}

SchemaReport JsonSchema::checkUntyped(const ConfigValue &value, SchemaBudget &budget) const
{
    ConfigValue retyped = value;
    return json_schema::evaluateUntyped(m_compiled->subschemas.front(), retyped, budget);
}

bool JsonSchema::isPlainDraft7() const
{
    return m_compiled->isPlainDraft7;
}

std::size_t JsonSchema::memory() const
{
    constexpr std::size_t overhead = 400; // A rule with its reason, or an entry of a map.
    std::size_t bytes = 0;
    for (const auto &[source, rule] : m_compiled->patterns)
        bytes += overhead + source.size() + rule.pattern.compiledBytes();
    for (const json_schema::Subschema &schema : m_compiled->subschemas) {
        bytes += sizeof(schema) + overhead * schema.choices.size();
        for (const json_schema::NumberRule &rule : schema.numberRules)
            bytes += overhead + rule.operand.digits.capacity();
        for (const auto &[name, rule] : schema.members)
            bytes += overhead / 2 + name.size();
        for (const json_schema::ChoiceRule &rule : schema.choices) {
            for (const std::string &key : rule.keys)
                bytes += 2 * sizeof(std::string) + key.capacity();
        }
    }
    return bytes;
}

} // namespace nesoi
