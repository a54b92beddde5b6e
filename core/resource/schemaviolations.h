// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/problem.h"
#include "resource/resourcepath.h"
#include "result.h"
#include "schema/jsonschema.h"

#include <QByteArrayView>

#include <optional>

// Applies schemas to applications, and words the results for clients (docs/reference/schemas.md).

namespace nesoi
{

/// Compiles the text of a schema. The error is a `bad-schema` with all places.
[[nodiscard]] Result<JsonSchema, Problem> compileSchemaText(QByteArrayView text);

/// Checks `config`, and the result of each patch in `for`. Returns a `schema-violation` with all places, or a
/// `check-unfinished` if a limit ends the check first. path, text: of an application, or of a rollout with a candidate.
[[nodiscard]] std::optional<Problem> findViolations(const JsonSchema &schema, const ResourcePath &path,
                                                    QByteArrayView text, SchemaBudget &budget);

} // namespace nesoi
