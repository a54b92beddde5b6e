// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/schemas/schemadialect.h"
#include "common/schema/jsonschema.h"
#include "common/schema/place.h"

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace nesoi::json_schema
{

/// Finds the parts of one schema document by `$id`, by anchor and by JSON pointer. It never reads another document.
///
/// Errors are reasons, as in a SchemaFinding.
class SchemaIndex
{
public:
    /// What a reference means.
    struct Target {
        const Place *place = nullptr; ///< Null for a meta-schema.
        std::string fragment{}; ///< Of the reference, decoded.
        SchemaDialect metaSchema = SchemaDialect::Draft7; ///< Which one, if there is no place.
    };

    explicit SchemaIndex(const ConfigValue &root);

    [[nodiscard]] const Place &root() const { return m_places.front(); }
    /// Returns a place that lives as long as the index.
    [[nodiscard]] const Place &child(const Place &parent, const ConfigValue &value);

    /// Notes the `$id` of a schema object, if it has one. Call it for outer schemas first. Returns an error, if any.
    [[nodiscard]] std::optional<std::string> declareId(const Place &schema, SchemaDialect dialect,
                                                       SchemaBudget &budget);
    /// Notes an `$anchor` or a `$dynamicAnchor`, after the `$id` of its schema. Returns an error, if any.
    [[nodiscard]] std::optional<std::string> declareAnchor(const Place &anchor, SchemaBudget &budget);
    /// Returns whether a schema is the root or has its own base URI, after declareId().
    [[nodiscard]] bool isResource(const ConfigValue &schema) const { return m_bases.contains(&schema); }
    /// Returns the target of a `$ref`, or the first target of a `$dynamicRef`.
    [[nodiscard]] Result<Target, std::string> resolve(const Place &reference, SchemaBudget &budget);

private:
    struct Uri {
        std::string document;
        std::string fragment; ///< Decoded.
    };

    [[nodiscard]] Result<Uri, std::string> makeAbsolute(const std::string &text, const Place &place,
                                                        SchemaBudget &budget) const;
    [[nodiscard]] const Place *followPointer(const Place &start, std::string_view pointer);
    [[nodiscard]] const ConfigValue *findChild(const ConfigValue &parent, const std::string &name);

    std::deque<Place> m_places;
    std::map<const ConfigValue *, std::string> m_bases; ///< URIs of the root, and of schemas with an own base.
    std::map<std::pair<std::string, std::string>, const Place *> m_ids; ///< By document and fragment.
    std::map<const ConfigValue *, std::map<std::string_view, const ConfigValue *>> m_members; ///< Filled on demand.
};

} // namespace nesoi::json_schema
