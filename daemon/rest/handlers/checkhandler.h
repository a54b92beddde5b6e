// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/handlers/handlers.h"

#include <optional>

namespace nesoi
{

/// Responds to a change of an application or its schema as its write would, but stores nothing.
std::optional<Response> postCheck(const ApiCall &call);

/// Returns the warnings of postCheck() for a document of the call's application. It does not check the schema.
[[nodiscard]] Result<ApiWarnings, Problem> warnOfCandidate(const ApiCall &call, QByteArrayView candidate);

} // namespace nesoi
