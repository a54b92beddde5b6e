// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthandler.h"
#include "resource/document.h"
#include "store/store.h"

#include <optional>

// Recognizes the slips with curl that would erase a configuration.

namespace nesoi
{

/// Refuses a write whose body is a form (curl -F) or a part of a file (curl -C). It needs only the head.
[[nodiscard]] std::optional<Problem> checkKindOfBody(const Request &request);

/// Refuses the upload of a file if curl has sent its name, or has joined its lines to one comment, and if that would
/// remove all keys. application: what the body makes of it.
[[nodiscard]] std::optional<Problem> checkUploadedFile(const Request &request, const Store &store,
                                                       const Document &application);
/// Refuses such an upload, whatever it would replace.
[[nodiscard]] std::optional<Problem> checkForSlip(const Request &request);
/// Adds the same advice to a syntax error in such a body.
[[nodiscard]] Problem explainSyntaxError(const Request &request, Problem problem);

/// Returns whether the stored configuration of an application has keys, and this one has none.
[[nodiscard]] bool removesAllKeys(const Store &store, const Document &application);

} // namespace nesoi
