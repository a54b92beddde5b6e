// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/hostreport.h"
#include "resource/document.h"
#include "store/store.h"

#include <optional>

namespace nesoi
{

/// Compat(0.3.0): Returns the Problem `old-instances` if the `nesoi run` of a live instance would give its program a
/// reference in place of a pinned secret.
[[nodiscard]] std::optional<Problem> checkOldInstances(const Store &store, const IsHostAlive &isAlive,
                                                       const Document &application);

} // namespace nesoi
