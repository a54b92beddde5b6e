// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/schema/pattern.h"

#include "common/schema/patternsyntax.h"

#define PCRE2_CODE_UNIT_WIDTH 8
#include <pcre2.h>

#include <algorithm>
#include <array>

namespace nesoi::json_schema
{

namespace
{

constexpr std::size_t maxPatternBytes = 8192;
constexpr std::uint32_t maxMatchKibibytes = 32 * 1024;

struct MatchMeter {
    SchemaBudget *budget = nullptr;
    PatternCosts costs;
    std::size_t position = 0;
};

/// Runs before each item of a pattern. It pays for the characters that the previous item read, and for those that the
/// next one can read before it fails. PCRE2's own match limit counts neither, and restarts at each position.
int payForItem(pcre2_callout_block *block, void *data)
{
    MatchMeter &meter = *static_cast<MatchMeter *>(data);
    const std::size_t position = block->current_position;
    const std::size_t behind = std::max(position, meter.position) - std::min(position, meter.position);
    const std::size_t ahead = std::min(meter.costs.maxRepeat, block->subject_length - position);
    meter.position = position;
    const std::size_t steps = meter.costs.perItem + meter.costs.classWeight * (2 + (behind + ahead) / 2);
    return meter.budget->spend(steps) ? 0 : PCRE2_ERROR_CALLOUT;
}

PCRE2_SPTR codeUnits(std::string_view text)
{
    return reinterpret_cast<PCRE2_SPTR>(text.empty() ? "" : text.data());
}

} // namespace

Result<Pattern, std::string> Pattern::compile(std::string_view source)
{
    if (source.size() > maxPatternBytes)
        return "is a pattern of more than " + std::to_string(maxPatternBytes) + " bytes: split it with anyOf";
    const auto translated = translatePattern(source);
    if (!translated)
        return "is not a supported pattern: " + translated.error();

    const std::shared_ptr<pcre2_compile_context> context(pcre2_compile_context_create(nullptr),
                                                         pcre2_compile_context_free);
    pcre2_set_compile_extra_options(context.get(), PCRE2_EXTRA_ALT_BSUX | PCRE2_EXTRA_ALLOW_SURROGATE_ESCAPES);
    constexpr std::uint32_t options
        = PCRE2_UTF | PCRE2_DOLLAR_ENDONLY | PCRE2_ALLOW_EMPTY_CLASS | PCRE2_NO_AUTO_CAPTURE | PCRE2_AUTO_CALLOUT;
    int error = 0;
    PCRE2_SIZE offset = 0;
    Pattern pattern;
    pattern.m_code.reset(
        pcre2_compile(codeUnits(translated->text), translated->text.size(), options, &error, &offset, context.get()),
        pcre2_code_free);
    if (!pattern.m_code) {
        std::array<PCRE2_UCHAR, 256> message{};
        pcre2_get_error_message(error, message.data(), message.size());
        return std::string("is not a supported pattern: ") + reinterpret_cast<const char *>(message.data());
    }
    std::uint32_t lookbehind = 0;
    pcre2_pattern_info(pattern.m_code.get(), PCRE2_INFO_MAXLOOKBEHIND, &lookbehind);
    pattern.m_costs = {.perItem = translated->alternatives * (1 + lookbehind) / 6,
                       .classWeight = 1 + translated->maxClassItems / 3,
                       .maxRepeat = translated->maxRepeat};
    return pattern;
}

std::size_t Pattern::compiledBytes() const
{
    std::size_t bytes = 0;
    pcre2_pattern_info(m_code.get(), PCRE2_INFO_SIZE, &bytes);
    return bytes;
}

std::optional<bool> PatternMatcher::search(const Pattern &pattern, std::string_view text, SchemaBudget &budget)
{
    if (!budget.spend(8 + text.size() / 4)) // PCRE2 validates the text, and looks for a place to start.
        return std::nullopt;
    // One item can read the whole text before it pays.
    if (pattern.m_costs.classWeight * text.size() / 2 > budget.steps) {
        budget.steps = 0;
        return std::nullopt;
    }
    if (!m_context) {
        m_context.reset(pcre2_match_context_create(nullptr), pcre2_match_context_free);
        m_data.reset(pcre2_match_data_create(1, nullptr), pcre2_match_data_free);
        pcre2_set_heap_limit(m_context.get(), maxMatchKibibytes);
    }
    MatchMeter meter{&budget, pattern.m_costs};
    pcre2_set_callout(m_context.get(), payForItem, &meter);
    const int result
        = pcre2_match(pattern.m_code.get(), codeUnits(text), text.size(), 0, 0, m_data.get(), m_context.get());
    if (result < 0 && result != PCRE2_ERROR_NOMATCH)
        return std::nullopt;
    return result >= 0;
}

} // namespace nesoi::json_schema
