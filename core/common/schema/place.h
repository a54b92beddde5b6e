// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"

#include <string>
#include <string_view>

namespace nesoi::json_schema
{

/// A value, and the way from the root to it. It owns nothing.
struct Place {
    const ConfigValue *value = nullptr;
    const Place *parent = nullptr;

    /// Returns the JSON pointer (RFC 6901).
    [[nodiscard]] std::string pointer() const;
};

/// Returns an abbreviated text as a JSON string.
[[nodiscard]] std::string quote(std::string_view text);

} // namespace nesoi::json_schema
