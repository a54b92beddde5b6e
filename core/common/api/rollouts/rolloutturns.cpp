// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/rollouts/rolloutturns.h"

#include "common/text/names.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace nesoi
{

namespace
{

constexpr std::array<std::string_view, 3> turnPhaseNames{"trying", "returning", "returned"};

} // namespace

std::optional<InstanceShare> InstanceShare::parse(std::string_view text)
{
    InstanceShare share{.isPercentage = text.ends_with('%')};
    text.remove_suffix(share.isPercentage ? 1 : 0);
    const char *end = text.data() + text.size();
    const std::from_chars_result result = std::from_chars(text.data(), end, share.number);
    const bool isNumber = result.ec == std::errc() && result.ptr == end && !text.starts_with('-');
    return isNumber && (!share.isPercentage || share.number <= 100) ? std::optional(share) : std::nullopt;
}

std::string InstanceShare::toText() const
{
    return std::to_string(number) + (isPercentage ? "%" : "");
}

std::size_t InstanceShare::of(std::size_t instances) const
{
    const auto size = static_cast<std::size_t>(number);
    return isPercentage ? instances * size / 100 : size;
}

std::size_t InstanceShare::batchOf(std::size_t instances) const
{
    return std::max<std::size_t>(of(instances), 1);
}

// Compat(0.2.0): A rollout has no limit if such a node was a member at its start. If such a node begins a step as the
// leader, it gives no turns, and leaves `turns_step` behind.
std::optional<InstanceShare> turnLimitOf(std::string_view maxUnavailable, std::string_view step,
                                         std::string_view turnsStep)
{
    return turnsStep.empty() || turnsStep == step ? InstanceShare::parse(maxUnavailable) : std::nullopt;
}

RolloutTurns RolloutTurns::parse(const ConfigValue &record)
{
    const std::optional<Phase> phase = parseEnumName<Phase>(turnPhaseNames, record.at("phase").text);
    if (!phase)
        return {};
    return {.version = record.at("version").text,
            .phase = *phase,
            .step = countMember(record, "step"),
            .count = countMember(record, "count"),
            .absent = elementTexts(record.at("absent")),
            .lost = elementTexts(record.at("lost")),
            .repairs = elementTexts(record.at("repairs")),
            .awaitedService = stringMember(record, "awaited_service")};
}

std::string RolloutTurns::print() const
{
    ConfigValue record{ConfigValue::Type::Object};
    record.set("version", ConfigValue::string(version));
    record.set("phase", ConfigValue::string(std::string(turnPhaseNames.at(static_cast<std::size_t>(phase)))));
    if (phase != Phase::Returned)
        record.set("count", jsonNumber(count));
    if (phase == Phase::Trying) {
        record.set("absent", arrayOfTexts(absent));
        record.set("step", jsonNumber(step));
    }
    if (!lost.empty())
        record.set("lost", arrayOfTexts(lost));
    if (!repairs.empty())
        record.set("repairs", arrayOfTexts(repairs));
    if (!awaitedService.empty())
        record.set("awaited_service", ConfigValue::string(awaitedService));
    return printCompact(record);
}

} // namespace nesoi
