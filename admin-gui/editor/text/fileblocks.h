// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editor/text/changeset.h"
#include "editor/text/versionpair.h"

namespace nesoi
{

/// Returns the blocks of lines in which the files of two versions differ. A line that gives its key another value is a
/// block of its own, and so is each secret.
[[nodiscard]] QList<ChangeSet::Change> findChangedBlocks(const VersionPair &versions);

} // namespace nesoi
