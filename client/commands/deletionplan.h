// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"

#include <string>
#include <vector>

namespace nesoi::client
{

/// Returns the lines that say what would go with a resource, what would stay, and which instances use it. Returns none
/// if the resource cannot be read.
std::vector<std::string> describeDeletion(Nodes &nodes, const std::string &path);

} // namespace nesoi::client
