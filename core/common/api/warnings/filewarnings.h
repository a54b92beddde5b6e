// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/warnings/apiwarning.h"
#include "common/files/advice/warnings.h"

namespace nesoi
{

[[nodiscard]] ApiWarnings toApiWarnings(std::span<const FileWarning> warnings);
/// Returns those warnings of a node about one application that the program has not found or received already.
[[nodiscard]] ApiWarnings withoutKnownWarnings(ApiWarnings received, const ApiWarnings &known);

} // namespace nesoi
