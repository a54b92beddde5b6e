// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "schema/jsonschema.h"
#include "schema/place.h"

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace nesoi::json_schema
{

[[nodiscard]] bool isMetaSchemaUri(std::string_view uri);

/// Finds the parts of one schema document by `$id` and by JSON pointer. It never reads another document.
///
/// Errors are reasons, as in a SchemaFinding.
class SchemaIndex
{
public:
    explicit SchemaIndex(const ConfigValue &root);

    [[nodiscard]] const Place &root() const { return m_places.front(); }
    /// Returns a place that lives as long as the index.
    [[nodiscard]] const Place &child(const Place &parent, const ConfigValue &value);

    /// Notes the `$id` of a schema object, if it has one. Call it for outer schemas first. Returns an error, if any.
    [[nodiscard]] std::optional<std::string> declareId(const Place &schema, SchemaBudget &budget);
    /// Returns the target of a `$ref`, or null for the meta-schema.
    [[nodiscard]] Result<const Place *, std::string> resolve(const Place &reference, SchemaBudget &budget);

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
