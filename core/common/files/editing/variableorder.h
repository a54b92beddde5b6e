// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/editing/editing.h"

namespace nesoi
{

/// Returns a merged env file in which each variable is defined before the values that use it. A definition moves up
/// with the comments above it. A use before the definition stays if both come from the same file.
///
/// base, patch: the values of the two files.
[[nodiscard]] Result<ConfigFile, EditError> withVariablesInOrder(const EditedFile &merged, const ConfigValue &base,
                                                                 const ConfigValue &patch);

} // namespace nesoi
