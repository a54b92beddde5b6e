// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "system/scripts/script.h"
#include "system/systemrun.h"

#include <span>

namespace nesoi::simulation
{

/// One episode that reproduces a fault which was seen with real programs.
struct NamedScript {
    const char *name;
    Setup setup;
    Check check; ///< The one that finds the fault
    Script (*make)();
};

[[nodiscard]] std::span<const NamedScript> namedScripts();
/// Returns null if no script has this name.
[[nodiscard]] const NamedScript *findNamedScript(QByteArrayView name);

} // namespace nesoi::simulation
