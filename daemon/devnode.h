// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "access/clusterkeys.h"
#include "endpoint.h"
#include "options.h"
#include "setting.h"

#include <QString>

// A development node (`nesoid --dev`) is an open node on loopback that also stores secrets. It has no file, and no
// other node can talk to it.

namespace nesoi
{

[[nodiscard]] Options defaultsOfDevNode();
[[nodiscard]] bool suitsDevNode(const Setting &setting);

/// Returns a key that ends with the process.
[[nodiscard]] ClusterKeys makeThrowawayKey();

/// Returns the lines that tell the user what to try with a development node.
[[nodiscard]] QString describeFirstSteps(const Endpoint &node, bool hasWebPage);

} // namespace nesoi
