// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "net/nodes.h"

#include <string>

// Finds out what a write would do. The write itself is never sent, because a node ignores unknown parameters.

namespace nesoi::client
{

inline constexpr char endOfDryRun[] = "Nothing is written, because this is a dry run.";

/// Lets a node check the content of a PUT or PATCH of an application, its file or its schema. A successful response has
/// the resulting document. The write of a file must name its format.
HttpResponse checkContent(Nodes &nodes, HttpRequest write);

/// Lets a node check whether it would accept these documents from this client: permissions, policies and limits.
/// documents: by their paths; only of the kinds that an export has.
HttpResponse checkWrites(Nodes &nodes, const JsonMembers &documents);

struct DryRunOptions {
    bool showsSecrets = false;
    bool printsJson = false; ///< Prints the resulting document instead of the differences.
    std::string patchName{}; ///< As for AffectedInstances
};

/// Prints what a PUT or PATCH would change, and why a node would refuse it. Returns the exit code.
/// Precondition: its path is that of a file, or hasOwnHistory().
int runDry(Nodes &nodes, HttpRequest write, const DryRunOptions &options);

} // namespace nesoi::client
