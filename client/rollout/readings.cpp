// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/readings.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>
#include <utility>

namespace nesoi::client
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
    if (auto readings = RolloutReading::parseAll(text, version))
        m_readings = *std::move(readings);
}

std::vector<RolloutReading> RolloutReadings::lastOf(std::size_t step, bool hasPassed) const
{
    std::vector<RolloutReading> last;
    for (const RolloutReading &reading : m_readings) {
        if (reading.step != step || (hasPassed && !reading.isGood))
            continue;
        const auto earlier = std::ranges::find_if(last, [&](const RolloutReading &other) {
            return other.name == reading.name && other.limit == reading.limit;
        });
        (earlier != last.end() ? *earlier : last.emplace_back()) = reading;
    }
    return last;
}

std::string RolloutReadings::describe(std::size_t step, bool hasPassed) const
{
    std::string text;
    for (const RolloutReading &reading : lastOf(step, hasPassed)) {
        text.append(text.empty() ? "" : "; ").append(reading.name);
        text += reading.value ? ' ' + formatReading(*reading.value) + ", limit " + reading.limit : " has no value";
    }
    return text;
}

std::string RolloutReadings::explainHold(std::size_t step) const
{
    for (const RolloutReading &reading : lastOf(step, false)) {
        const auto isAlsoMissing = [&reading](const RolloutReading &other) {
            return other.step == reading.step && other.name == reading.name && !other.value;
        };
        // The first readings of a bake often come before Prometheus has enough samples.
        if (!reading.value && std::ranges::count_if(m_readings, isAlsoMissing) > 3)
            return "Step " + std::to_string(step) + " cannot pass while " + reading.name + " has no value. "
                + reading.problem;
    }
    return {};
}

} // namespace nesoi::client
