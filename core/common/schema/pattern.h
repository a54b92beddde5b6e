// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/schema/jsonschema.h"
#include "result.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

struct pcre2_real_code_8;
struct pcre2_real_match_context_8;
struct pcre2_real_match_data_8;

namespace nesoi::json_schema
{

/// The factors for the steps that one item of a pattern costs.
struct PatternCosts {
    std::size_t perItem = 0; ///< For skipping alternatives and looking behind.
    std::size_t classWeight = 1; ///< For reading a character. PCRE2 searches a class beyond ASCII linearly.
    std::size_t maxRepeat = 0; ///< Most characters that one item can read before it fails.
};

/// A regular expression of ECMA-262, compiled by PCRE2. It never changes, so threads can share it.
class Pattern
{
public:
    /// The error is a reason, as in a SchemaFinding.
    [[nodiscard]] static Result<Pattern, std::string> compile(std::string_view source);

    [[nodiscard]] std::size_t compiledBytes() const;

private:
    friend class PatternMatcher;

    std::shared_ptr<pcre2_real_code_8> m_code;
    PatternCosts m_costs;
};

/// Runs patterns with limited memory, and counts their work. It keeps its buffers, and belongs to one thread.
class PatternMatcher
{
public:
    /// Returns whether the pattern matches a part of the text. Returns nothing if the budget or the memory ends first.
    [[nodiscard]] std::optional<bool> search(const Pattern &pattern, std::string_view text, SchemaBudget &budget);

private:
    std::shared_ptr<pcre2_real_match_context_8> m_context;
    std::shared_ptr<pcre2_real_match_data_8> m_data;
};

} // namespace nesoi::json_schema
