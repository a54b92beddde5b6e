// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/configuration.h"
#include "net/nodes.h"

#include <string>

namespace nesoi
{

/// `nesoi render`: prints what `nesoi run --template` would write now. Returns the exit code.
int printRendered(Nodes nodes, const std::string &file, const Instance &instance);

} // namespace nesoi
