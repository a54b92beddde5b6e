// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"

#include <chrono>
#include <string>
#include <vector>

namespace nesoi::client
{

inline constexpr std::chrono::milliseconds completionTimeout{1500}; ///< For all nodes together

/// Returns the paths that continue a typed one to the end of its last segment. One that needs a further segment ends
/// with a slash. patterns: as in Completion::words. nodes: null if none can be asked.
///
/// The result has only slashes and the characters of names, whatever a node sends. If there are too many names or the
/// time is up, it has the first ones and the typed path itself. So the shell inserts nothing that only these share.
std::vector<std::string> completePath(Nodes *nodes, const std::vector<std::string> &patterns, const std::string &typed);

/// Returns "Did you mean /app/shop?" for an application, a service or a host that does not exist, or an empty text.
std::string suggestSimilarPath(Nodes &nodes, const std::string &path);

/// Returns a sentence if a refusal suggests that the user has meant another path or command, or else an empty text.
std::string adviceForPath(Nodes &nodes, const std::string &path, const HttpResponse &refusal);

} // namespace nesoi::client
