// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"

#include <string>

namespace nesoi
{

struct HistoryOptions {
    std::string path; ///< Of one resource, or of all below it
    int limit = 20; ///< Upper limit for the number of versions
    bool showsDifferences = false;
    bool showsSecrets = false;
    bool printsJson = false;
};

/// Prints the latest changes, the newest first. Returns the exit code.
int showHistory(Nodes &nodes, const HistoryOptions &options);

} // namespace nesoi
