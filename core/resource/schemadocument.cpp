// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/schemadocument.h"

namespace nesoi
{

Result<Document, Problem> parseSchemaDocument(const ResourcePath &path, QByteArrayView body,
                                              const DocumentLimits &limits, const DocumentContext &)
{
    const auto object = parseCanonicalObject(body, limits.maxDepth, KeyOrder::Kept);
    if (!object)
        return object.error();
    return Document{path, object->print()};
}

} // namespace nesoi
