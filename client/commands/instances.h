// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "commands/common/command.h"

#include <string>

namespace nesoi::client
{

/// Does what `nesoi instances PATH` does, and returns the exit code.
int showInstances(CommonOptions &common, const std::string &path);

} // namespace nesoi::client
