// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "apply/folder.h"

namespace nesoi
{

/// Returns the values of a file such as shop@eu.yaml, or an error if one of them would not reach the instances as it
/// was meant. Both files must be valid.
[[nodiscard]] Result<ConfigValue, Error> parsePatchFile(const FolderFile &config, const FolderFile &file);

} // namespace nesoi
