// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/schema/checkrun.h"

#include "common/schema/equalitykey.h"

#include <algorithm>

namespace nesoi::json_schema
{

bool CheckRun::search(const StringRule &rule, std::string_view text, const char *keyword, const Place &place)
{
    const auto isMatch = m_matcher.search(rule.pattern, text, m_budget);
    if (isMatch)
        return *isMatch;
    if (m_budget.steps == 0 && std::string_view(keyword) == "format") // The schema has no pattern to mend.
        return giveUp(place, keyword, "the check takes too many steps; simplify the schema");
    return giveUp(place, keyword,
                  m_budget.steps == 0
                      ? "the pattern takes too many steps; begin it with ^, and avoid nested repetitions such as (a+)+"
                      : "the pattern needs too much memory; repeat a class instead of a group");
}

std::optional<Decimal> CheckRun::parseNumber(const Place &place)
{
    if (!spend(3 + place.value->text.size() / 2, place))
        return std::nullopt;
    auto number = Decimal::parse(place.value->text);
    if (!number)
        giveUp(place, {}, "the exponent of a number is too long");
    return number;
}

bool CheckRun::appendKey(std::string &key, const Place &place)
{
    return appendEqualityKey(key, *place.value, m_budget)
        || (spend(1, place) && giveUp(place, {}, "the exponent of a number is too long"));
}

[[gnu::noinline]] bool CheckRun::giveUp(const Place &place, std::string_view keyword, const char *cause)
{
    if (!m_report.unfinished)
        m_report.unfinished = {place.pointer(), std::string(keyword), std::string("could not be checked: ") + cause};
    return false;
}

bool CheckRun::record(SchemaFinding finding, const Place &place)
{
    constexpr std::size_t maxReportBytes = std::size_t{256} * 1024;
    const std::size_t bytes = finding.pointer.size() + finding.reason.size();
    if (!spend(100 + bytes, place))
        return false;
    if (m_mode == Mode::Explain) {
        m_explanation = std::move(finding);
        return false;
    }
    auto &violations = m_report.violations;
    if (std::ranges::find(violations, finding) != violations.end())
        return true;
    m_report.hasMore = violations.size() == SchemaReport::maxViolations || m_reportBytes > maxReportBytes;
    if (!m_report.hasMore)
        violations.push_back(std::move(finding));
    m_reportBytes += bytes;
    return !m_report.hasMore;
}

} // namespace nesoi::json_schema
