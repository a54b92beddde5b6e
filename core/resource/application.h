// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/configfile.h"
#include "common/files/formats/outline.h"
#include "resource/document.h"

#include <memory>
#include <string>
#include <vector>

// Applications and their configuration files (docs/reference/formats.md).

namespace nesoi
{

/// Checks `config`, any JSON, or a `config_file`, or both if they agree. `config` gets the values of the file.
/// With the mark of a folder, `config` must have its entries.
KindTraits::Parse parseApplication;

struct ParsedFile {
    ConfigFile file{};
    ParsedSource source{}; ///< May be that of parseForWarnings(), which is not enough for editing.
    std::optional<ApiWarnings> warnings{}; ///< A folder keeps only these of its files.
};

/// The members `config` and `config_file` of a file that was parsed and checked.
struct FileMembers {
    ConfigFormat format = ConfigFormat::Json;
    JsonMember config;
    JsonMember file;
    std::shared_ptr<const ParsedFile> parsed{}; ///< Becomes Document::parsedFile. It is large, so keep it briefly.
};

/// Returns whether any JSON may have the mark of a file or a folder. It parses nothing.
[[nodiscard]] bool mayHaveFileMark(QByteArrayView json);

[[nodiscard]] ParseLimits fileParseLimits(const DocumentLimits &limits);
[[nodiscard]] Result<ParsedFile, Problem> parseFile(ConfigFile file, const DocumentLimits &limits);
/// Refuses a file that is larger than a request may be. pointer: as in Problem.
[[nodiscard]] std::optional<Problem> checkFileSize(const ConfigFile &file, const DocumentLimits &limits,
                                                   const char *pointer);
/// Returns the members of a file that was parsed with fileParseLimits().
[[nodiscard]] Result<FileMembers, Problem> makeFileMembers(ParsedFile &&parsed, const DocumentLimits &limits);

/// Parses the bytes of a file, or the JSON of a folder.
[[nodiscard]] Result<FileMembers, Problem> parseFileMembers(ConfigFormat format, QByteArrayView bytes,
                                                            const DocumentLimits &limits);

/// Returns an application with another file. Its other members stay. currentText: empty if it does not exist.
/// Patches stay ignored if that text ignoresPatches(), or with keepsPatchesIgnored.
[[nodiscard]] Result<Document, Problem> replaceConfigFile(const ResourcePath &path, QByteArrayView currentText,
                                                          const FileMembers &members, bool keepsPatchesIgnored = false);

struct FilePatches {
    ConfigFormat format = ConfigFormat::Json;
    ConfigValue patches{};
};

/// Returns the patchesOf() a stored application whose file is not JSON. For most others, it parses nothing.
[[nodiscard]] FilePatches filePatchesIn(QByteArrayView text);
/// Returns whether two texts of an application differ in a field that no rollout can change.
[[nodiscard]] bool differBesideConfiguration(QByteArrayView one, QByteArrayView other);

/// Returns the warnings for a client that writes an application, and frees its Document::parsedFile.
///
/// schemaText: of the schema that the application has after the write; empty if there is none.
[[nodiscard]] ApiWarnings takeWarnings(Document &application, QByteArrayView schemaText);

/// Returns the effectiveFile() of a stored application.
[[nodiscard]] std::optional<EffectiveFile> storedFile(QByteArrayView text);

/// Compat(0.1.0): Returns whether `config` and `config_file` of a stored application disagree.
[[nodiscard]] bool hasFileMismatch(QByteArrayView text);

} // namespace nesoi
