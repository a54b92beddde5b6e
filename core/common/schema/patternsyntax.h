// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "result.h"

#include <cstddef>
#include <string>
#include <string_view>

namespace nesoi::json_schema
{

/// A pattern in the syntax of PCRE2, and the properties that decide how much work one of its items can be.
struct TranslatedPattern {
    std::string text;
    std::size_t maxRepeat = 0; ///< Greatest n of the quantifiers {n} and {n,m}.
    std::size_t maxClassItems = 0; ///< Most escapes and characters beyond ASCII in one class.
    std::size_t alternatives = 1;
};

/// Rewrites a pattern of ECMA-262 so that it means the same to PCRE2. Refuses backreferences, and the extensions of
/// PCRE2 that change its options or limits. PCRE2 finds all other errors.
[[nodiscard]] Result<TranslatedPattern, std::string> translatePattern(std::string_view source);

/// Replaces the long names of Unicode's general categories, which PCRE2 lacks: `\p{Letter}` becomes `\p{L}`.
[[nodiscard]] std::string shortenCategoryNames(std::string_view source);

} // namespace nesoi::json_schema
