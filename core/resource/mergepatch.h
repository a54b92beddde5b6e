// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/document.h"

#include <optional>

// JSON merge patches (RFC 7396) of applications and hosts (docs/reference/rest-api.md#patch).

namespace nesoi
{

/// Returns why a text is no patch for any document.
[[nodiscard]] std::optional<Problem> checkMergePatch(QByteArrayView patch, const DocumentLimits &limits);

/// Applies a patch to a stored text, and checks the result like the body of a PUT. A patch of `config` is written into
/// the application's file if it has one. patch: checkMergePatch() accepts it.
[[nodiscard]] Result<Document, Problem> patchDocument(const ResourcePath &path, QByteArrayView storedText,
                                                      QByteArrayView patch, const DocumentLimits &limits);

} // namespace nesoi
