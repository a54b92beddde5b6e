// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "schema/jsonschema.h"

#include <memory>

namespace nesoi::json_schema
{

struct Subschema;

/// Compiles a schema and resolves its references.
///
/// metaSchema: checks the form of each keyword before it is read. Null only for the meta-schema itself.
[[nodiscard]] Result<std::shared_ptr<const CompiledSchema>, SchemaReport> compileSchema(const ConfigValue &schema,
                                                                                        const Subschema *metaSchema);

} // namespace nesoi::json_schema
