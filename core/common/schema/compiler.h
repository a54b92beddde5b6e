// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/schema/jsonschema.h"

#include <memory>

namespace nesoi::json_schema
{

struct Subschema;

/// Schemas that check the form of each keyword before it is read. They are null while they are compiled themselves.
struct MetaSchemas {
    const Subschema *draft7 = nullptr;
    const Subschema *later = nullptr; ///< Also has the keywords of draft 7.
};

/// Compiles a schema and resolves its references.
[[nodiscard]] Result<std::shared_ptr<const CompiledSchema>, SchemaReport> compileSchema(const ConfigValue &schema,
                                                                                        const MetaSchemas &metaSchemas);

} // namespace nesoi::json_schema
