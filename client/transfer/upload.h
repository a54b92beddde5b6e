// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/uploadfile.h"
#include "common/values/value.h"
#include "net/nodes.h"

#include <functional>
#include <string>

namespace nesoi::client
{

/// What an import or a restore does to one resource.
struct Change {
    std::string path;
    std::string kind; ///< Such as "created"
};

/// A request to POST /import or POST /restore.
struct Upload {
    std::string target; ///< The path with its query
    bool isDryRun = false;
    bool printsJson = false; ///< Whether a refusal is also printed as the node has sent it
    std::function<void(const Change &)> changed; ///< Called for each change when the work is done
    std::function<void()> finished{}; ///< Called after the last change, unless the node has failed
    /// Asks for the documents that a restore would write. Called for each of them before its change.
    std::function<void(const std::string &path, const ConfigValue &document)> previewed{};
    bool previewsRollout = false; ///< The dry run prepares a rollout, so a policy must not refuse it.
};

/// Sends a file to a node, and shows the progress and warnings. Says why it has failed, and returns the exit code.
int sendUpload(Nodes &nodes, const UploadFile &file, const Upload &upload);

/// Like sendUpload(), and prints the changes: as lines, or as the JSON object of the REST API.
int sendAndPrintChanges(Nodes &nodes, const UploadFile &file, Upload upload);

/// Returns a line such as "created /app/shop\n".
std::string lineOf(const Change &change);

} // namespace nesoi::client
