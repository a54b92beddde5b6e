// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/differences/difference.h"
#include "common/files/formats/configfile.h"
#include "common/files/masking/secrets.h"
#include "common/values/value.h"

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

/// All that differs between two files and could matter to a usual reader of their format.
struct FileComparison {
    /// By key. The spelling of numbers counts. A text is one value if it is a secret, or has no line end.
    std::vector<ConfigDifference> values{};
    /// The changed lines that say more than `values`: repeated keys, the order of keys, quotes, tags, comments that
    /// some readers keep… All changed lines if a file is a text or invalid. Their `key` is empty.
    std::vector<ConfigDifference> lines{};
    bool changesFormat = false;
    bool changesEncoding = false; ///< Or the byte order mark
    bool changesLineEnds = false; ///< Both files have line ends, and lineEndsOf() differs.
    bool changesLastLineEnd = false; ///< Only one of two texts ends with a line end. In other formats, that is layout.

    /// Returns whether the files are equal, or differ only in comments and layout.
    [[nodiscard]] bool isEmpty() const
    {
        return values.empty() && lines.empty() && !changesFormat && !changesEncoding && !changesLineEnds
            && !changesLastLineEnd;
    }
};

/// What tells the secrets of two files, besides the names and forms in them.
struct FileMasking {
    Secrets known{}; ///< Those of the documents that have the files. They are secret in the files, too.
    std::span<const ConfigValue> schemas{};
    std::string_view application{}; ///< Its name. If that is a secret name, a file that is a single string is a secret.
    std::string_view path{}; ///< Of the file, if it is in a folder
};

/// Compares the texts of two files. It parses them itself, so it depends neither on `config` nor on a checksum.
///
/// before, after: null if there is no such file. masking: null to mask nothing.
[[nodiscard]] FileComparison compareFiles(const ConfigFile *before, const ConfigFile *after,
                                          const FileMasking *masking);

/// Returns the text of a file with the masks that compareFiles() gives its lines.
[[nodiscard]] std::string maskFile(const ConfigFile &file, const FileMasking &masking);

/// A file of a folder that was added, removed or changed.
struct ChangedFile {
    std::string path;
    std::optional<ConfigFile> before{};
    std::optional<ConfigFile> after{};
};

/// Returns the entries of an application that is a folder. Returns a JSON null for any other document.
[[nodiscard]] const ConfigValue &folderEntriesOf(const ConfigValue &document);

/// Returns the files that differ between the entries of two folders or patches, in the order of their paths. It parses
/// none of them. A value that is no entry counts as a file with its JSON.
[[nodiscard]] std::vector<ChangedFile> findChangedFiles(const ConfigValue &before, const ConfigValue &after);

/// All that differs between the configurations of two documents of an application.
struct ConfigComparison {
    std::optional<ConfigFile> before{}; ///< The effectiveFile(), unless it is a folder
    std::optional<ConfigFile> after{};
    FileComparison files{};
    std::vector<ChangedFile> folder{}; ///< Each of them still needs compareFiles().
    bool hasContradiction = false; ///< One of the two files contradictsConfig().
    std::vector<ConfigDifference> config{}; ///< Those of `config`, if there is a contradiction
};

/// before, after: documents, or JSON nulls. masksSecrets, schemas: as for FileMasking.
[[nodiscard]] ConfigComparison compareConfigs(const ConfigValue &before, const ConfigValue &after, bool masksSecrets,
                                              std::span<const ConfigValue> schemas);

} // namespace nesoi
