// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/differences/filecomparison.h"
#include "common/files/patches/patches.h"
#include "common/values/value.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

// The differences between two versions of a resource, as lines for people. The lines have no control characters.

namespace nesoi
{

/// One line of a comparison. If it is about a value or a line of a text, its other members say all that `text` says.
struct DifferenceLine {
    std::string text; ///< Such as "pool.max: 20 → 30", or a sentence
    std::string place{}; ///< Such as "pool.max" or "db.conf: line 3". It is empty for a whole configuration.
    std::optional<std::string> before{}; ///< Nothing if it was added
    std::optional<std::string> after{}; ///< Nothing if it was removed

    [[nodiscard]] bool hasValue() const { return before || after; }
    /// Puts a file or a patch in front of the line.
    void prepend(const std::string &outerPlace);

    bool operator==(const DifferenceLine &) const = default;
};
using DifferenceLines = std::vector<DifferenceLine>;

std::vector<std::string> textsOf(DifferenceLines lines);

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

/// Returns what stands in for a schema that cannot be read. It marks all that a schema could mark.
ConfigValue unknownSchema();

/// Returns a text for people. If it is long, leaves out the beginning and the end that the other one has, too.
std::string shownPart(std::string_view text, std::string_view other = {});
/// Appends the lines for differences. prefix: stands before each key.
void appendDifferences(DifferenceLines &lines, const std::vector<ConfigDifference> &differences,
                       const std::string &prefix = {});

/// Appends the lines that each of these files would have as a single one, with its path in front.
void appendFolderDifferences(DifferenceLines &lines, const std::vector<ChangedFile> &files,
                             std::string_view application, const DifferenceOptions &options);

/// Returns lines such as "pool.max: 20 → 2000" for two documents of an application or a host. A document is null if
/// the resource does not exist. Returns no line if only `updated_at` or `name` differ.
DifferenceLines describeDifferences(const ConfigValue &before, const ConfigValue &after,
                                    const DifferenceOptions &options);

/// Returns an upper estimate of the memory for the differences of one document, in bytes. Each of its values
/// and lines can become a difference that repeats its whole key. It parses the files of a folder.
std::int64_t costOfDifferences(const ConfigValue &document);

/// Returns the texts of such lines for what an instance with these patches gets of two versions of an application.
std::vector<std::string> describeInstanceDifferences(const ConfigValue &before, const ConfigValue &after,
                                                     const PatchCombination &patches, const DifferenceOptions &options);

/// Returns the texts of such lines for two versions of a schema.
std::vector<std::string> describeSchemaDifferences(const ConfigValue &before, const ConfigValue &after,
                                                   bool showsSecrets);

} // namespace nesoi
