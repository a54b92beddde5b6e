// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/editing.h"
#include "config/format.h"
#include "config/outline.h"
#include "config/value.h"

#include <optional>

namespace nesoi
{

/// One document of a file.
struct SourceDocument {
    ConfigFormat format;
    ConfigValue &values;
    const SourceEntry &outline; ///< Of the whole file.
};

/// Applies a document to another one as a merge patch. Refuses it where a merge patch would quietly do something else
/// than its author means.
[[nodiscard]] std::optional<EditError> applyFilePatch(const SourceDocument &base, const SourceDocument &patch);

} // namespace nesoi
