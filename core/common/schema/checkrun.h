// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/schema/decimal.h"
#include "common/schema/jsonschema.h"
#include "common/schema/place.h"
#include "common/schema/stringformats.h"

#include <bit>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace nesoi::json_schema
{

/// Pays for the work of one check from its budget, and collects its findings. After a limit, it records nothing more.
///
/// Its functions return whether the check continues: false after a limit, or if no more violations are wanted.
class CheckRun
{
public:
    enum class Mode : std::uint8_t {
        Report, ///< Lists all violations.
        Explain, ///< Stops at the first violation, and keeps it in explanation().
        Test, ///< Stops at the first violation, and builds no text.
    };

    explicit CheckRun(SchemaBudget &budget)
        : m_budget(budget)
    {
    }

    [[nodiscard]] Mode mode() const { return m_mode; }
    /// Returns the previous mode.
    Mode exchangeMode(Mode mode) { return std::exchange(m_mode, mode); }
    [[nodiscard]] bool isUnfinished() const { return m_report.unfinished.has_value(); }
    [[nodiscard]] const SchemaFinding &explanation() const { return m_explanation; }
    [[nodiscard]] SchemaReport takeReport() { return std::move(m_report); }

    /// Pays for finding a key among sorted ones.
    bool spendOnSearch(std::string_view key, std::size_t count, const Place &place)
    {
        return spend(std::size_t(1 + std::bit_width(count)) * (1 + key.size() / 64), place);
    }

    bool spend(std::uint64_t steps, const Place &place)
    {
        return !m_report.unfinished
            && (m_budget.spend(steps) || giveUp(place, {}, "the check takes too many steps; simplify the schema"));
    }

    bool giveUp(const Place &place, std::string_view keyword, const char *cause);

    /// Builds the reason only if it is wanted.
    template <typename MakeReason>
    [[gnu::noinline]] bool violate(const Place &place, std::string_view keyword, MakeReason makeReason)
    {
        if (m_mode == Mode::Test || m_report.unfinished)
            return false;
        return record({place.pointer(), std::string(keyword), makeReason()}, place);
    }

    /// Returns whether a text matches a rule, or false after a limit.
    bool search(const StringRule &rule, std::string_view text, const char *keyword, const Place &place);
    /// Returns nothing after a limit.
    std::optional<Decimal> parseNumber(const Place &place);
    /// Appends the result of appendEqualityKey().
    bool appendKey(std::string &key, const Place &place);

private:
    bool record(SchemaFinding finding, const Place &place);

    SchemaBudget &m_budget;
    PatternMatcher m_matcher;
    Mode m_mode = Mode::Report;
    SchemaReport m_report;
    std::size_t m_reportBytes = 0;
    SchemaFinding m_explanation;
};

} // namespace nesoi::json_schema
