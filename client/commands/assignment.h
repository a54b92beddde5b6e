// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"

#include <optional>
#include <string>
#include <vector>

namespace nesoi
{

/// An argument of `nesoi set`: KEY=VALUE, or KEY:=JSON.
struct Assignment {
    std::vector<std::string> keys; ///< The names of the members that lead to the value; at least one
    std::string value;
    bool isJson = false;

    static Result<Assignment, Error> parse(const std::string &argument);

    /// Adds the assignment to a JSON merge patch (RFC 7396) of `current`. Returns why a patch cannot express it.
    [[nodiscard]] std::optional<Error> addTo(ConfigValue &patch, const ConfigValue &current) const;
};

} // namespace nesoi
