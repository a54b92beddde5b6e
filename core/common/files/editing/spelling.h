// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/editing/editing.h"

#include <string>

// The *spelling* of a patch is a text in the format of the patched file. It says how the values are written, but never
// what they are: only the patch does. A null in it is a key without a value.
//
// Each `patch` below is one of patchesOf(), which has this text as its ConfigValue::spelling.

namespace nesoi
{

/// Returns the spelling of a patch for a file. It has no comments.
[[nodiscard]] std::string printSpelling(const ConfigFile &file, FilePatch written);
/// Returns the spelling of a patch whose values may have changed. These are edited as in any file, and the keys that
/// the patch no longer sets are removed. It is empty if nothing is left, or if it is not valid.
[[nodiscard]] std::string updatedSpelling(ConfigFormat format, const ConfigValue &patch);
/// Returns a patch with the spelling of each value.
[[nodiscard]] FilePatch spelledPatch(ConfigFormat format, const ConfigValue &patch);

} // namespace nesoi
