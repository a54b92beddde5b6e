// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "apply/folder.h"

namespace nesoi::client
{

/// Turns the files such as shop@eu.yaml into FolderApplication::patches, or adds their errors to the folder. A patch
/// gets a spelling only if its values alone would be read differently than the same file in a later folder.
void collectPatches(Folder &folder, FolderApplication &files);

} // namespace nesoi::client
