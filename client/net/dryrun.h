// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "net/nodes.h"

#include <string>
#include <string_view>

// Finds out what a write would do. It is never sent to its own path, because a node ignores unknown parameters.

namespace nesoi::client
{

/// Prints the last line that scripts know from a dry run. CommandLine::run() logs the same for each dry run, so a
/// terminal does not get it.
void printEndOfDryRun();

/// Returns what a node would respond to a write, or to the start of a rollout, with --copies. It stores nothing.
/// result: the document that the write would store, from which an old node can tell most refusals; may be null.
HttpResponse checkWrite(Nodes &nodes, HttpRequest write, const ConfigValue &result = {});

/// Logs the warnings or the refusal in a response from checkWrite(), and returns the exit code of the real command.
/// advice: as for logRefusal().
int reportCheck(const HttpResponse &response, bool printsJson, std::string_view advice = {});

/// Returns the exit code that confirmUnchangedCopies() would have.
int checkUnchangedCopies(Nodes &nodes);

/// Warns if the successful dry run of an import or a restore has ignored --copies.
void warnOfUncheckedCopies(Nodes &nodes, const HttpResponse &response);

/// Lets a node check the content of a PUT or PATCH of an application, its file or its schema. A successful response has
/// the resulting document. The write of a file must name its format.
HttpResponse checkContent(Nodes &nodes, HttpRequest write);

/// Lets a node check whether it would accept these documents from this client: permissions, policies, limits and
/// --copies.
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
