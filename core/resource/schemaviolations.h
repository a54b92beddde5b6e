// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/schema/jsonschema.h"
#include "resource/problem.h"
#include "resource/resourcepath.h"
#include "result.h"

#include <QByteArrayView>

#include <optional>
#include <string>

// Words the results of schemas for clients (docs/reference/schemas.md).

namespace nesoi
{

/// Compiles the text of a schema. The error is a `bad-schema` with all places.
[[nodiscard]] Result<JsonSchema, Problem> compileSchemaText(QByteArrayView text);

/// Checks `config`, and the result of each patch in `for`. Returns a `schema-violation` with all places, or a
/// `check-unfinished` if a limit ends the check first. path, text: of an application, or of a rollout with a candidate.
[[nodiscard]] std::optional<Problem> findViolations(const JsonSchema &schema, const ResourcePath &path,
                                                    QByteArrayView text, SchemaBudget &budget);

/// Does the same as its namesake in applicationcheck.h, for texts. They may be empty.
[[nodiscard]] std::optional<std::string> warnOfSkippedRules(QByteArrayView schemaText, QByteArrayView applicationText);

} // namespace nesoi
