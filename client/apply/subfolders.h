// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "apply/folder.h"

namespace nesoi::client
{

/// Turns the FolderApplication::subfolders of this application into its configuration and its patches, or adds their
/// errors to the folder. check: gets each file, and may be null.
void readSubfolders(Folder &folder, const std::string &name, const FolderFileCheck &check);

} // namespace nesoi::client
