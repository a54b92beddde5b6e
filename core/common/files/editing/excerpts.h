// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/configfile.h"
#include "common/values/value.h"

#include <functional>
#include <optional>
#include <span>

// Editing a file takes time in proportion to its size. An *excerpt* lacks the entries that have no bearing on some
// patches. So it tells much sooner whether they fit the file, and how their values get written. No program gets one.

namespace nesoi
{

/// Returns nothing if the file's layout allows no excerpt.
[[nodiscard]] std::optional<ConfigFile> excerptFor(const ConfigFile &file, std::span<const ConfigValue> patches);

using VisitExcerpt = std::function<void(const ConfigValue &patch, const ConfigFile &excerpt)>;
/// Visits the patches in their order, each with an excerpt or the whole file. Only the whole file proves a misfit.
void forEachExcerpt(const ConfigFile &file, std::span<const ConfigValue> patches, const VisitExcerpt &visit);

} // namespace nesoi
