// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/editing/editing.h"
#include "config/formats/format.h"
#include "config/formats/outline.h"
#include "config/values/value.h"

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
