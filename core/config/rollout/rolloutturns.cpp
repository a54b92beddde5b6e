// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "config/rollout/rolloutturns.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdlib>
#include <utility>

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

std::optional<InstanceShare> turnLimitOf(const ConfigValue &rollout)
{
    return turnLimitOf(rollout.at("max_unavailable").text, rollout.at("step").text, rollout.at("turns_step").text);
}

RolloutTurns RolloutTurns::parse(const ConfigValue &record)
{
    const auto phase = std::ranges::find(turnPhaseNames, record.at("phase").text) - turnPhaseNames.begin();
    if (phase == std::ssize(turnPhaseNames))
        return {};
    RolloutTurns turns{.version = record.at("version").text,
                       .phase = static_cast<Phase>(phase),
                       .step = std::strtoul(record.at("step").text.c_str(), nullptr, 10),
                       .count = std::strtoul(record.at("count").text.c_str(), nullptr, 10)};
    for (const ConfigValue &host : record.at("absent").children)
        turns.absent.push_back(host.text);
    return turns;
}

std::string RolloutTurns::print() const
{
    ConfigValue record{ConfigValue::Type::Object};
    record.set("version", ConfigValue::string(version));
    record.set("phase", ConfigValue::string(std::string(turnPhaseNames.at(static_cast<std::size_t>(phase)))));
    if (phase != Phase::Returned)
        record.set("count", {ConfigValue::Type::Number, std::to_string(count)});
    if (phase == Phase::Trying) {
        ConfigValue hosts{ConfigValue::Type::Array};
        for (const std::string &host : absent)
            hosts.children.push_back(ConfigValue::string(host));
        record.set("absent", std::move(hosts));
        record.set("step", {ConfigValue::Type::Number, std::to_string(step)});
    }
    return printCompact(record);
}

} // namespace nesoi
