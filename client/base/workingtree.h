// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"

#include <cstddef>
#include <filesystem>
#include <string>

// Keeps reads inside a repository. Otherwise a pull request could make a CI job upload or print its own secrets.

namespace nesoi::client
{

/// Returns the top of the git working tree that has this folder, or else the folder. The result is canonical.
std::filesystem::path workingTreeOf(const std::filesystem::path &folder);

/// Returns whether a canonical path belongs to the files of a working tree. Those in .git do not.
bool isInWorkingTree(const std::filesystem::path &path, const std::filesystem::path &workingTree);

/// Reads a regular file. Refuses links out of the working tree.
Result<std::string, Error> readInWorkingTree(const std::filesystem::path &path,
                                             const std::filesystem::path &workingTree, std::size_t maxBytes);

} // namespace nesoi::client
