// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"
#include "transfer/consulimport.h"

#include <string>

namespace nesoi
{

/// Imports an export of Nesoi or of Consul's keys. "-" is the standard input. Returns the exit code.
int importResources(Nodes &nodes, const std::string &path, const ImportOptions &options, bool printsJson);

} // namespace nesoi
