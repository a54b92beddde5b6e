// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/format.h"
#include "net/nodes.h"

namespace nesoi
{

struct EditOptions {
    std::string application;
    std::optional<ConfigFormat> format; ///< Nothing: the present one
    std::string keptFile; ///< The text of an earlier attempt; may be empty
    bool printsJson = false;
    bool isSchema = false; ///< The schema of the application is edited, not its configuration.
};

/// Opens the configuration of an application in the user's editor, and stores it unless the application has changed
/// meanwhile. An edited text that is not stored stays on disk. Returns the exit code.
int editApplication(Nodes nodes, const EditOptions &options);

} // namespace nesoi
