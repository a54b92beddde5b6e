// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "commands/assignment.h"
#include "net/nodes.h"

#include <string>
#include <vector>

namespace nesoi
{

struct SetOptions {
    std::string path; ///< Of an application or a host
    std::vector<Assignment> assignments;
    bool showsSecrets = false;
    bool printsJson = false;
};

/// Changes single values of a configuration, or attributes of a host, with PATCH. Returns the exit code.
int setValues(Nodes &nodes, const SetOptions &options);

} // namespace nesoi
