// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/uploadfile.h"
#include "net/nodes.h"

namespace nesoi::client
{

struct ImportOptions {
    bool isDryRun = false;
    bool isPartial = false; ///< Leaves out Consul's keys that cannot be imported, instead of writing nothing.
    bool replaces = false; ///< Consul's keys may replace a configuration that has more than they have.
};

/// Imports the file of `consul kv export`, and says where its keys go. Returns the exit code.
int importConsulExport(Nodes &nodes, const UploadFile &file, const ImportOptions &options, bool printsJson);

} // namespace nesoi::client
