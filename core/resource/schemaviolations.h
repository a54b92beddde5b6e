// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/problem.h"
#include "resource/resourcepath.h"
#include "result.h"
#include "schema/jsonschema.h"

#include <QByteArrayView>

#include <optional>
#include <string>

// Applies schemas to applications, and words the results for clients (docs/guides/schemas.md).

namespace nesoi
{

/// Compiles the text of a schema. The error is a `bad-schema` with all places.
[[nodiscard]] Result<JsonSchema, Problem> compileSchemaText(QByteArrayView text);

/// Checks `config`, and the result of each patch in `for`. Returns a `schema-violation` with all places, or a
/// `check-unfinished` if a limit ends the check first. path, text: of an application, or of a rollout with a candidate.
[[nodiscard]] std::optional<Problem> findViolations(const JsonSchema &schema, const ResourcePath &path,
                                                    QByteArrayView text, SchemaBudget &budget);

/// Returns a warning if a schema has rules for keys that do not apply, because `config` is no object. It compiles
/// nothing, and is quick. The result means nothing if the application violates the schema. Texts may be empty.
[[nodiscard]] std::optional<std::string> warnOfSkippedRules(QByteArrayView schemaText, QByteArrayView applicationText);

} // namespace nesoi
