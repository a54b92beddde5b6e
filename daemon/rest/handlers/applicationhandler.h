// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/application.h"
#include "rest/handlers/handlers.h"

namespace nesoi
{

/// Parses the body of a request as the file of an application. current: the application; null if it does not exist.
[[nodiscard]] Result<FileMembers, Problem> parseFileBody(const ApiCall &call, const RecordPointer &current);

/// Returns the application that the start of a rollout asks for. The body is its file, or with ?document all of it.
[[nodiscard]] Result<Document, Problem> parseCandidateBody(const ApiCall &call, const RecordPointer &base);

} // namespace nesoi
