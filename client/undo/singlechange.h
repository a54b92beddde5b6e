// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"
#include "result.h"

#include <string>

namespace nesoi::client
{

/// What a resource becomes if one of its changes is taken back.
struct SingleUndo {
    HttpResponse version; ///< Has the new document as its body, and the ETag of the version before the change.
    std::string firstKept{}; ///< The versionName() of the next change; empty if there is none
};

struct SingleUndoOptions {
    std::string path;
    std::string change; ///< The version that the change has stored, as for LaterChanges::read()
    bool showsSecrets = false;
    bool printsJson = false;
};

/// Reads the versions around a change, and merges them. Otherwise it logs why that is not possible, and returns the
/// exit code. current: the resource, or its 404.
[[nodiscard]] Result<SingleUndo, int> planSingleUndo(Nodes &nodes, const SingleUndoOptions &options,
                                                     const HttpResponse &current);

} // namespace nesoi::client
