// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "commands/common/command.h"
#include "net/outcome.h"

#include <functional>
#include <string>

namespace nesoi::client
{

/// Makes the new document of a policy or a token from the stored one, which is null if there is none.
using DocumentChange = std::function<Result<ConfigValue, Error>(const ConfigValue &)>;

struct ResourceUpdate {
    std::string path;
    ConfigValue before;
    WriteOutcome response; ///< The response to the write, or to a read that has failed
};

/// Reads, changes and writes a resource. Starts again if another write came first. An error is that of `change`.
Result<ResourceUpdate, Error> updateResource(Nodes &nodes, const std::string &path, const DocumentChange &change);

/// Prints what an update has changed, or why it was refused. Returns the exit code.
int reportUpdate(CommonOptions &common, const ResourceUpdate &update);

} // namespace nesoi::client
