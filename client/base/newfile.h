// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "common/files/formats/format.h"
#include "common/values/value.h"

#include <optional>
#include <string>
#include <string_view>

// Keeps a slip, such as a file named web.env.new or a pipe that has failed, from destroying a configuration.
// In all functions, `current` is the document of the application, or a JSON null if it does not exist.

namespace nesoi::client
{

/// Returns whether a file has a name, but no extension that names a format.
[[nodiscard]] bool hasUnknownExtension(const std::string &file);

struct NewFileFormat {
    ConfigFormat format = ConfigFormat::Text;
    /// Set if the file counts as text, although its extension or the present configuration promises keys.
    std::string warning{};
};

/// Returns the format of a file for which the user has named none. A nameless file keeps the application's format. So
/// does a file with an unknown extension if it fits that format. A text stays one if neither it nor the new file is
/// valid in the format of the extension, as with a template.
[[nodiscard]] NewFileFormat formatOfNewFile(const std::string &file, std::string_view bytes,
                                            const ConfigValue &current);

/// Returns the format of formatOfNewFile(), or nothing if only the parsed content can tell it.
[[nodiscard]] std::optional<ConfigFormat> evidentFormatOf(const std::string &file, const ConfigValue &current);

/// Returns the format in which a file is compared: that of the application if the file fits it, whatever its name is.
[[nodiscard]] ConfigFormat formatOfComparedFile(const std::string &file, std::string_view bytes,
                                                const ConfigValue &current);

/// Does the same for each file in the JSON of a folder.
[[nodiscard]] std::string withPresentFormats(const std::string &folder, const ConfigValue &current);

/// Returns whether a file is not valid in the format that its extension names.
[[nodiscard]] bool contradictsExtension(const std::string &file, std::string_view bytes);

/// Returns the JSON of a new folder, in which each invalid file stays unchecked if it is stored as text.
[[nodiscard]] std::string keepUncheckedFiles(const std::string &folder, const ConfigValue &current);

/// Returns whether a nameless file has only white space.
[[nodiscard]] bool isEmptyInput(const std::string &file, std::string_view bytes);

/// Returns a refusal if an empty input would replace a configuration that has content.
[[nodiscard]] std::optional<Error> checkEmptyInput(const std::string &file, std::string_view bytes,
                                                   const ConfigValue &current);

} // namespace nesoi::client
