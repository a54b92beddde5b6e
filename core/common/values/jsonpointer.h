// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"

#include <string>
#include <string_view>

// JSON pointers (RFC 6901), such as "/hosts/0".

namespace nesoi
{

/// Removes the first step from a pointer that is not empty, and returns its key.
[[nodiscard]] std::string takePointerStep(std::string_view &pointer);

/// Returns the member or the element that one step names, or null.
[[nodiscard]] const ConfigValue *followPointerStep(const ConfigValue &parent, const std::string &key);

} // namespace nesoi
