// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/text/duration.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

namespace nesoi
{

namespace
{

struct DurationUnit {
    std::string_view name;
    int milliseconds;
};

constexpr std::array<DurationUnit, 5> durationUnits{
    {{"d", 86'400'000}, {"h", 3'600'000}, {"m", 60'000}, {"s", 1000}, {"ms", 1}}};

} // namespace

std::optional<std::chrono::milliseconds> parseDuration(std::string_view text)
{
    constexpr std::string_view numberCharacters = "0123456789.";
    constexpr double maxMilliseconds = 1e15; // A double has each whole number up to this.
    double total = 0;
    const auto *unit = durationUnits.begin();
    do {
        const std::string_view digits = text.substr(0, text.find_first_not_of(numberCharacters));
        text.remove_prefix(digits.size());
        const std::string_view name = text.substr(0, text.find_first_of(numberCharacters));
        text.remove_prefix(name.size());

        double number = 0;
        const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
        unit = std::ranges::find(unit, durationUnits.end(), name, &DurationUnit::name);
        if (error != std::errc() || end != digits.data() + digits.size() || unit == durationUnits.end())
            return std::nullopt;
        total += number * unit->milliseconds;
        ++unit;
    } while (!text.empty());
    return total <= maxMilliseconds ? std::optional(std::chrono::milliseconds(std::llround(total))) : std::nullopt;
}

std::string formatDuration(std::chrono::milliseconds duration)
{
    if (duration.count() == 0)
        return "0s";
    const auto *unit = std::ranges::find_if(
        durationUnits, [&](const DurationUnit &one) { return duration.count() % one.milliseconds == 0; });
    return std::to_string(duration.count() / unit->milliseconds).append(unit->name);
}

} // namespace nesoi
