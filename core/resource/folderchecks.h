// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/folder.h"
#include "common/files/patches/patchcheck.h"
#include "resource/application.h"

// What nodes check in an application that is a folder (docs/reference/folders.md).

namespace nesoi
{

/// Returns whether the canonical text of an application has the mark of a folder.
[[nodiscard]] bool isFolderText(QByteArrayView text);

/// Refuses to turn a file into a folder or back. currentText: empty if the application does not exist.
[[nodiscard]] std::optional<Problem> checkKeepsKind(const ResourcePath &path, QByteArrayView currentText,
                                                    bool becomesFolder);

[[nodiscard]] Problem problemOf(const FolderError &error);
[[nodiscard]] Problem problemOf(const PatchRefusal &refusal);

/// Checks the entries of a folder, and parses its files. Their warnings become ParsedFile::warnings.
[[nodiscard]] Result<FileMembers, Problem> makeFolderMembers(const ConfigValue &entries, const DocumentLimits &limits);

/// Parses the files in `for`, and adds their warnings to those of the members.
[[nodiscard]] std::optional<Problem> parseFolderPatches(const ConfigValue &patches, const DocumentLimits &limits,
                                                        FileMembers &members);

/// Refuses `for` unless each of its patches leaves a valid folder. It parses no file.
[[nodiscard]] std::optional<Problem> tryFolderPatches(const ConfigValue &patches, ConfigValue entries);

} // namespace nesoi
