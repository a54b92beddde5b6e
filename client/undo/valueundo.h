// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/masking/secrets.h"
#include "common/values/value.h"
#include "undo/undomerge.h"

#include <optional>

namespace nesoi::client
{

using UndoValues = UndoVersions<const ConfigValue *>; ///< Null stands for a value that does not exist.

/// Returns whether two values are equal, also in their spelling. The order of members does not count.
[[nodiscard]] bool areWrittenAlike(const ConfigValue *a, const ConfigValue *b);

/// Returns the current value without the change, or nothing if there is no value then. Objects are merged key by key,
/// and lists element by element. A list with repeated elements counts as one value.
///
/// secrets: those of the three values. A conflict names no key below one of them.
[[nodiscard]] Undone<std::optional<ConfigValue>> undoInValues(const UndoValues &values, const Secrets &secrets);

} // namespace nesoi::client
