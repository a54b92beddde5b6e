// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/schemadocument.h"

#include "config/formats/format.h"

namespace nesoi
{

Result<Document, Problem> parseSchemaDocument(const ResourcePath &path, QByteArrayView body,
                                              const DocumentLimits &limits, const DocumentContext &)
{
    // This has the limits and the messages of all documents, but sorts the top level.
    const auto object = parseCanonicalObject(body, limits.maxDepth, KeyOrder::Kept);
    if (!object && object.error().type != "not-an-object")
        return object.error();
    const auto schema = parseStrictJson(asStd(body), {.maxDepth = size_t(object ? limits.maxDepth : 0)});
    if (!schema || (!object && schema->type != ConfigValue::Type::Boolean))
        return Problem{400, "not-an-object", "Send a JSON Schema: an object, true or false.", ""};
    return Document{path, toByteArray(printIndented(*schema))};
}

} // namespace nesoi
