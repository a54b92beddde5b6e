// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/configfile.h"
#include "common/values/value.h"
#include "undo/undomerge.h"

#include <span>
#include <string_view>

namespace nesoi::client
{

/// Returns the current file without the change, and with the comments and the layout of all other changes. Unless it is
/// a text, the result is valid, and has exactly the values of undoInValues().
///
/// files: no folders. schemas, path: as for Secrets::findInConfig().
[[nodiscard]] Undone<ConfigFile> undoInFile(const UndoVersions<ConfigFile> &files, std::span<const ConfigValue> schemas,
                                            std::string_view path = {});

} // namespace nesoi::client
