// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/handlers/handlers.h"
#include "store/writerequest.h"

#include <optional>

namespace nesoi
{

/// Returns whether the Content-Type names a patch of any format, such as application/merge-patch+json.
[[nodiscard]] bool hasPatchType(const Request &request);

/// Returns the document that the request's patch makes of this node's version of the resource.
[[nodiscard]] Result<Document, Problem> patchedDocument(const ApiCall &call);

std::optional<Response> patchRecord(const ApiCall &call);

} // namespace nesoi
