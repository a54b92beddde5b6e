// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "apply/finding.h"
#include "apply/folder.h"
#include "common/files/patches/referencecheck.h"
#include "common/schema/jsonschema.h"

#include <string>
#include <vector>

// A node names places in the merged document. These functions find the file and the line that the user has written.

namespace nesoi::client
{

/// Returns all files that were read for an application. None of them is a merged one.
[[nodiscard]] std::vector<const FolderFile *> writtenFilesOf(const FolderApplication &files);

/// About the configuration as a whole.
[[nodiscard]] Finding findingInConfig(const FolderApplication &files, const std::string &text);
[[nodiscard]] Finding findingInPatch(const FolderApplication &files, const std::string &label, const std::string &text);

/// error: of JsonSchema::compile().
[[nodiscard]] Finding findingInSchema(const FolderFile &schema, const SchemaFinding &error);
/// violation: of checkApplication().
[[nodiscard]] Finding findingInValues(const FolderApplication &files, const SchemaFinding &violation);

[[nodiscard]] Finding findingAtReference(const FolderApplication &files, const ReferenceRefusal &refusal);
[[nodiscard]] Finding findingAtMalformedReference(const FolderApplication &files);

} // namespace nesoi::client
