// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"

namespace nesoi
{

/// Runs a command with the text of a resource as its input, now and after each change. Without a command, prints the
/// text. Returns the exit code.
int watchResource(Nodes nodes, const std::string &path, const std::vector<std::string> &command);

} // namespace nesoi
