// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/application.h"
#include "store/record.h"

#include <string>

namespace nesoi
{

/// Returns one file of an application that should be a folder, or a Problem that says what the application has.
[[nodiscard]] Result<ConfigFile, Problem> findFileInFolder(const Record &application, const std::string &path);

/// Returns limits within which a folder that does not grow always fits, although --max-body may have been higher.
/// current: may be null.
[[nodiscard]] DocumentLimits limitsOfFolder(DocumentLimits limits, const RecordPointer &current);

} // namespace nesoi
