// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/readings.h"
#include "base/document.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>
#include <cstdlib>

namespace nesoi
{

namespace
{

std::string formatReading(double value)
{
    const bool isLarge = std::abs(value) >= 1000 && std::abs(value) < 1e12;
    std::array<char, 32> text{};
    std::snprintf(text.data(), text.size(), isLarge ? "%.0f" : "%.4g", value);
    return text.data();
}

} // namespace

void RolloutReadings::update(std::string_view text, const std::string &version)
{
    const ConfigValue json = parseResponse(text);
    if (stringMember(json, "version") != version)
        return;
    m_readings.clear();
    for (const ConfigValue &reading : memberOf(json, "readings").children) {
        m_readings.push_back({.step = std::strtoul(memberOf(reading, "step").text.c_str(), nullptr, 10),
                              .name = stringMember(reading, "name").substr(0, 100),
                              .limit = memberOf(reading, "limit").text.substr(0, 30),
                              .verdict = stringMember(reading, "verdict"),
                              .value = std::strtod(memberOf(reading, "value").text.c_str(), nullptr),
                              .problem = stringMember(reading, "problem").substr(0, 1000)});
    }
}

std::vector<RolloutReadings::Reading> RolloutReadings::lastOf(std::size_t step, bool hasPassed) const
{
    std::vector<Reading> last;
    for (const Reading &reading : m_readings) {
        if (reading.step != step || (hasPassed && reading.verdict != "good"))
            continue;
        const auto earlier = std::ranges::find_if(
            last, [&](const Reading &other) { return other.name == reading.name && other.limit == reading.limit; });
        (earlier != last.end() ? *earlier : last.emplace_back()) = reading;
    }
    return last;
}

std::string RolloutReadings::describe(std::size_t step, bool hasPassed) const
{
    std::string text;
    for (const Reading &reading : lastOf(step, hasPassed)) {
        text.append(text.empty() ? "" : "; ").append(reading.name);
        text += reading.verdict == "missing" ? " has no value"
                                             : ' ' + formatReading(reading.value) + ", limit " + reading.limit;
    }
    return text;
}

std::string RolloutReadings::explainHold(std::size_t step) const
{
    for (const Reading &reading : lastOf(step, false)) {
        const auto isAlsoMissing = [&reading](const Reading &other) {
            return other.step == reading.step && other.name == reading.name && other.verdict == "missing";
        };
        // The first readings of a bake often come before Prometheus has enough samples.
        if (reading.verdict == "missing" && std::ranges::count_if(m_readings, isAlsoMissing) > 3)
            return "Step " + std::to_string(step) + " cannot pass while " + reading.name + " has no value. "
                + reading.problem;
    }
    return {};
}

} // namespace nesoi
