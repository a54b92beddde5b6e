// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"
#include "undo/undomerge.h"

#include <span>
#include <string>

namespace nesoi::client
{

/// Returns the current document of a resource without the change. Of an application, it merges the file or the folder,
/// the patches, the pins and the other members.
///
/// documents: as the node sends them. schemas: those that mark the secrets of an application.
[[nodiscard]] Undone<ConfigValue> undoInDocument(const std::string &path, const UndoVersions<ConfigValue> &documents,
                                                 std::span<const ConfigValue> schemas);

} // namespace nesoi::client
