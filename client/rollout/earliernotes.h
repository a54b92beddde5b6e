// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"
#include "net/nodes.h"

#include <string>

namespace nesoi::client
{

/// Logs a note if a change undoes a recent emergency write, or repeats a change that was reverted or rolled back. Logs
/// nothing about versions that it cannot read. next: the document that the application at this path would get.
void pointOutEarlierChanges(EventLoop &loop, Nodes &nodes, const std::string &path, const ConfigValue &next);
void pointOutEarlierChanges(Nodes &nodes, const std::string &path, const ConfigValue &next);

} // namespace nesoi::client
