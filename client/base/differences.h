// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "common/files/differences/filecomparison.h"
#include "common/files/formats/format.h"
#include "common/files/patches/patches.h"
#include "common/values/value.h"
#include "result.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

// The differences between two versions of a resource, as lines for people. The lines have no control characters.

namespace nesoi::client
{

struct LivePatches {
    std::vector<PatchCombination> instances; ///< The patchNames() of each instance
    std::string doubt; ///< A sentence if instances may be missing
};

struct DifferenceOptions {
    bool showsSecrets = false; ///< --show-secrets
    std::vector<ConfigValue> schemas{}; ///< Of the application. Values that one of them marks `writeOnly` are secrets.
    std::function<LivePatches()> readLivePatches{}; ///< Optional; it is called only if combinations of patches matter.
    bool comparesOnlyValues = false; ///< --values-only. The lines of a text are its value.
};

/// Returns a text for the terminal. If it is long, leaves out the beginning and the end that the other one has, too.
std::string shownPart(std::string_view text, std::string_view other = {});
/// Appends the lines for differences. prefix: stands before each key.
void appendDifferences(std::vector<std::string> &lines, const std::vector<ConfigDifference> &differences,
                       const std::string &prefix = {});

/// Appends the lines that each of these files would have as a single one, with its path in front.
void appendFolderDifferences(std::vector<std::string> &lines, const std::vector<ChangedFile> &files,
                             std::string_view application, const DifferenceOptions &options);

/// Returns lines such as "pool.max: 20 → 2000" for two documents of an application or a host. A document is null if
/// the resource does not exist. Returns no line if only `updated_at` or `name` differ.
std::vector<std::string> describeDifferences(const ConfigValue &before, const ConfigValue &after,
                                             const DifferenceOptions &options);

/// Like describeDifferences(), for what an instance with these patches gets of two versions of an application.
std::vector<std::string> describeInstanceDifferences(const ConfigValue &before, const ConfigValue &after,
                                                     const PatchCombination &patches, const DifferenceOptions &options);

/// Like describeDifferences(), for two versions of a schema.
std::vector<std::string> describeSchemaDifferences(const ConfigValue &before, const ConfigValue &after,
                                                   bool showsSecrets);

/// Returns the document of an application after a write of this file. document: null for a new application.
/// A problem is "line 3, column 7: a colon is missing." It quotes nothing of the file, which may have secrets.
Result<ConfigValue, Error> withConfigFile(ConfigValue document, std::string_view bytes, ConfigFormat format);
/// Does the same, but keeps the place of a problem apart.
Result<ConfigValue, SyntaxError> withParsedFile(ConfigValue document, std::string_view bytes, ConfigFormat format);

} // namespace nesoi::client
