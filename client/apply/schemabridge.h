// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"

namespace nesoi::client
{

/// Returns a JSON Schema that accepts what one of these two accepts. It guards an application while its schema and its
/// configuration change together, and neither new one fits the old other one.
ConfigValue bridgeSchemas(const ConfigValue &before, const ConfigValue &after);

bool isSchemaBridge(const ConfigValue &schema);

} // namespace nesoi::client
