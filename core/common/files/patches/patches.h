// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/configfile.h"
#include "common/values/value.h"

#include <set>
#include <string>
#include <vector>

// The member `for` in the document of an application (docs/reference/run.md).

namespace nesoi
{

/// Compat(0.3.0): This flag in `config_file` says that `for` applies to a file that is not JSON. That release could
/// store such patches, but ignored them, and an upgrade must not change what programs get.
inline constexpr char patchedFlag[] = "patched";

/// The limit for the size of a file that is not JSON times the number of its patches.
inline constexpr std::size_t maxPatchedBytes = std::size_t{16} << 20U;
inline constexpr char tooManyPatches[] = "The size of the file times the number of its patches may be at most 16 MiB: "
                                         "move the values that differ into an application of their own.";

using PatchNames = std::set<std::string>;
using PatchCombination = std::vector<std::string>; ///< Names of patches, in the order in which they apply

/// Returns whether an application has patches that need the patchedFlag, and lacks it.
[[nodiscard]] bool ignoresPatches(const ConfigValue &document);
/// Returns the patches that apply, as an object. A `for` that is no object has none. The ConfigValue::spelling of each
/// patch is its text in the spellingMember.
[[nodiscard]] ConfigValue patchesOf(const ConfigValue &document);
/// Returns the spellingMember for such patches and their present values. It is null if none has a spelling.
[[nodiscard]] ConfigValue spellingOfPatches(const ConfigValue &patches, ConfigFormat format);
/// Replaces the patches and their spelling, and lets them apply. An empty object removes `for`.
void setPatches(ConfigValue &document, ConfigValue patches);
/// Returns the names of the patches that were added, changed or removed. before, after: as from patchesOf().
[[nodiscard]] PatchNames changedPatches(const ConfigValue &before, const ConfigValue &after);
/// Returns the combinations of several patches that instances have before or after a change of one of these patches.
/// A comparison of single patches does not tell what they get. instances: the patchNames() of each.
[[nodiscard]] std::set<PatchCombination> changedCombinations(const ConfigValue &before, const ConfigValue &after,
                                                             const std::vector<PatchCombination> &instances);
/// Adds a later patch to an earlier one. Unlike in applyMergePatch(), a null stays.
void combinePatches(ConfigValue &patch, const ConfigValue &later);

/// Returns the part of `config` that patches change: all of it, or the first of several documents in YAML.
[[nodiscard]] ConfigValue &patchTarget(ConfigValue &config, ConfigFormat format);
/// Gives `config` the values that its file has with a patch. This is much faster than patching the file.
void patchValues(ConfigValue &config, ConfigValue patch, ConfigFormat format);

} // namespace nesoi
