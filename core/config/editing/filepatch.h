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

/// Applies a patch to the values of a document. Refuses it where a merge patch would quietly do something else
/// than its author means.
[[nodiscard]] std::optional<EditError> applyFilePatch(const SourceDocument &base, const FilePatch &patch);

} // namespace nesoi
