// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "apply/folder.h"
#include "net/nodes.h"

#include <string>
#include <vector>

// Notes on patches that probably do not do what their author expects. They go to the standard error output, and change
// no exit code, not even with --strict.

namespace nesoi::client
{

/// The labels of the patches that an application has after `nesoi apply`.
struct PatchLabels {
    std::string path; ///< Of the application
    std::vector<std::string> all{};
    std::vector<std::string> withoutFile{};

    [[nodiscard]] static PatchLabels of(const std::string &path, const ConfigValue &document,
                                        const FolderApplication &files = {});
};

/// Logs the patches without a file, and how to remove them. isPruned: --prune has kept them.
void notePatchesWithoutFile(const PatchLabels &patches, bool isPruned, bool needsRollout);

/// Logs those of these labels that no instance has, or that differ only in case from that of an instance or a patch.
void noteDoubtfulLabels(Nodes &nodes, const PatchLabels &patches, const std::vector<std::string> &labels);

} // namespace nesoi::client
