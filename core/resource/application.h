// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/configfile.h"
#include "resource/document.h"

// Applications and their configuration files (docs/reference/formats.md).

namespace nesoi
{

/// Checks `config`, any JSON, or a `config_file`, or both if they agree. `config` gets the values of the file.
KindTraits::Parse parseApplication;

/// The members `config` and `config_file` of a file that was parsed and checked.
struct FileMembers {
    ConfigFormat format = ConfigFormat::Json;
    JsonMember config;
    JsonMember file;
};

/// Parses the bytes of a file.
[[nodiscard]] Result<FileMembers, Problem> parseFileMembers(ConfigFormat format, QByteArrayView bytes,
                                                            const DocumentLimits &limits);

/// Returns an application with another file. Its other members stay. currentText: empty if it does not exist.
[[nodiscard]] Result<Document, Problem> replaceConfigFile(const ResourcePath &path, QByteArrayView currentText,
                                                          const FileMembers &members);

/// Returns the effectiveFile() of a stored application.
[[nodiscard]] std::optional<EffectiveFile> storedFile(QByteArrayView text);

/// Compat(0.1.0): Returns whether `config` and `config_file` of a stored application disagree.
[[nodiscard]] bool hasFileMismatch(QByteArrayView text);

} // namespace nesoi
