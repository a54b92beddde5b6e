// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/apirequest.h"
#include "common/files/advice/warnings.h"
#include "common/files/formats/configfile.h"
#include "common/files/formats/folder.h"
#include "resource/problem.h"
#include "resource/resourcepath.h"
#include "result.h"

#include <QByteArray>

#include <optional>
#include <vector>

namespace nesoi
{

// Rules for applications that have a file in `config_file`, and its values in `config`. The console never makes the two
// disagree. Compat(0.1.0): such nodes can store a pair that disagrees, and the console writes it back as it is.

/// Returns whether the text is that of an application with a file. A user's own member `config_file` is no file.
[[nodiscard]] bool hasConfigFile(const ResourcePath &path, QByteArrayView text);

/// Returns the file in the document of an application, also if it is invalid or `config` disagrees with it.
[[nodiscard]] std::optional<ConfigFile> configFileOf(QByteArrayView document);

/// Returns the document with this file and its values. If the file is invalid, the result has no `config`, and
/// checkFileChange() says why. document: a valid JSON object.
[[nodiscard]] QByteArray withFile(QByteArrayView document, const ConfigFile &file);
/// Returns the document of a folder with these files. They replace those with the same paths.
[[nodiscard]] QByteArray withFolderFiles(QByteArrayView document, const FolderFiles &files);
/// Returns the document with the changes of patches between two other ones. before: empty if it is unknown.
[[nodiscard]] QByteArray withPatchChanges(const QByteArray &document, QByteArrayView before, QByteArrayView after);

/// Returns why an application with a file cannot be changed to this text, or nothing. stored: the version that was
/// edited or copied. It is empty if there is none.
[[nodiscard]] std::optional<Problem> checkFileChange(const ResourcePath &path, QByteArrayView text,
                                                     QByteArrayView stored);

/// Returns the places that not all programs read as Nesoi does. An invalid file has none.
/// schemaText: a JSON Schema, a JSON array of several, or empty.
[[nodiscard]] std::vector<FileWarning> warningsOfFile(const ConfigFile &file, QByteArrayView schemaText);
/// Does the same for the file that programs get from the text of a resource, if there is one.
[[nodiscard]] std::vector<FileWarning> warningsOfFile(const ResourcePath &path, QByteArrayView text,
                                                      QByteArrayView schemaText);

/// Compat(0.3.0): Returns whether a text leaves a `for` unchanged that the stored application ignores.
[[nodiscard]] bool keepsPatchesIgnored(QByteArrayView text, QByteArrayView stored);

/// Returns the PUT for a text that a node has stored, or that checkFileChange() accepts. The node accepts it even if
/// file and values disagree. etag: of the version to replace. If it is empty, the resource is created.
/// stored: the text of that version.
[[nodiscard]] ApiRequest makeWriteRequest(const ResourcePath &path, const QByteArray &text, const QByteArray &etag,
                                          QByteArrayView stored = {});

} // namespace nesoi
