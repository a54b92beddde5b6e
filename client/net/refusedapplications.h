// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/instances/hostattributes.h"
#include "net/nodes.h"

#include <set>
#include <string>

namespace nesoi::client
{

/// Returns the paths of the applications whose stored version live instances have refused, or the response that has
/// failed. path: an application, or "/app".
Result<std::set<std::string>, HttpResponse> findRefusedApplications(Nodes &nodes, const std::string &path);

/// Returns whether --emergency must store an unchanged application again, because a restart budget holds it back.
bool overridesHold(Nodes &nodes, const std::string &path);

} // namespace nesoi::client
