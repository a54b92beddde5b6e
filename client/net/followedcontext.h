// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "common/api/signin/contextfile.h"

#include <string>
#include <vector>

namespace nesoi::client
{

struct Nodes;

/// The file of --context-file, which may be replaced while the client runs.
struct FollowedContext {
    std::string path{}; ///< Absolute. Empty if there is no file that can be read again.
    std::vector<std::string> nodes{}; ///< As the file last listed them
    bool givesToken = false; ///< False if an option or a variable has replaced it
    bool givesCertificates = false; ///< The same
    std::string bytes{}; ///< What followContextFile() has last read
};

/// path: "-" is the standard input.
Result<ContextFile, Error> readContextFile(const std::string &path);

/// Takes the nodes, the CA and the token from the file if it has changed. Keeps all of them if it is not valid.
void followContextFile(Nodes &nodes);

} // namespace nesoi::client
