// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/editing/editing.h"
#include "common/files/formats/format.h"
#include "common/files/formats/outline.h"
#include "common/values/value.h"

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
