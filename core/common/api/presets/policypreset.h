// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"

namespace nesoi
{

/// Raises the rules of a policy to those for production, and keeps stricter ones. Its field `covers` decides whether it
/// gets the rules for applications or for services.
void applyProductionPreset(ConfigValue &policy);

} // namespace nesoi
