// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/schema/pattern.h"

#include <string>
#include <string_view>

namespace nesoi::json_schema
{

/// What `pattern` or `format` demands of a string.
struct StringRule {
    Pattern pattern;
    std::string reason;
};

/// Returns the rule for a value of the keyword `format`. Returns null if this format is not checked.
[[nodiscard]] const StringRule *findStringFormat(std::string_view name);

} // namespace nesoi::json_schema
