// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"

#include <optional>
#include <string>

// What `nesoi undo --emergency` does about a stored version that has not reached all instances. path: that of an
// application. stored, previous: the responses with these versions.

namespace nesoi::client
{

inline constexpr const char *undoReasonPrefix = "Undo: back to "; ///< Of an undo without --reason
inline constexpr const char *singleUndoReasonPrefix = "Undo: change "; ///< Of such an undo with --change

/// Returns whether an emergency write of the stored version may give it to further instances.
bool canBeHurried(Nodes &nodes, const std::string &path, const HttpResponse &stored);

/// Returns the version that the user means by naming none. This is the stored one if it is an undo that still takes
/// turns, because the previous one is then the bad one. Logs why, and returns nothing if the user must choose.
std::optional<HttpResponse> chooseEmergencyUndo(Nodes &nodes, const std::string &path, const HttpResponse &stored,
                                                const HttpResponse &previous);

} // namespace nesoi::client
