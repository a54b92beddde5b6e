// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "config/rollout/rolloutpart.h"

#include "config/rollout/rolloutstate.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace nesoi
{

namespace
{

std::size_t countIn(const ConfigValue &object, std::string_view key)
{
    return std::strtoul(object.at(key).text.c_str(), nullptr, 10);
}

bool flagIn(const ConfigValue &object, std::string_view key)
{
    return object.at(key).text == "true";
}

ConfigValue countValue(std::size_t count)
{
    return {ConfigValue::Type::Number, std::to_string(count)};
}

ConfigValue flagValue(bool isTrue)
{
    return {ConfigValue::Type::Boolean, isTrue ? "true" : "false"};
}

std::string_view serviceOfHost(std::string_view host)
{
    return host.substr(0, host.rfind('/'));
}

bool isUnendedState(std::string_view name)
{
    return parseRolloutState(name).value_or(RolloutState::Aborted) <= RolloutState::Promoting;
}

/// Parses the keys that a part has in common with the record of its rollout.
RolloutPart parseCommonPart(const ConfigValue &object)
{
    const ConfigValue &timeout = object.at("timeout");
    return {.version = object.at("version").text,
            .base = object.at("base").text,
            .state = object.at("state").text,
            .step = countIn(object, "step"),
            .timeout = timeout.type == ConfigValue::Type::Number ? timeout.text : std::string(),
            .returnsNow = flagIn(object, "now")};
}

} // namespace

RolloutPart RolloutPart::parse(const ConfigValue &object)
{
    RolloutPart part = parseCommonPart(object);
    if (const ConfigValue *place = object.find("seat"))
        part.seat = Seat{countIn(*place, "index"), flagIn(*place, "takes_turns"), countIn(*place, "batches_ahead")};
    part.mayTry = flagIn(object, "may_try");
    part.mayReturn = flagIn(object, "may_return");
    part.released = countIn(object, "released");
    return part;
}

std::string RolloutPart::print(std::string_view candidate) const
{
    ConfigValue object{ConfigValue::Type::Object};
    object.set("version", ConfigValue::string(version));
    object.set("base", ConfigValue::string(base));
    object.set("state", ConfigValue::string(state));
    object.set("step", countValue(step));
    if (!timeout.empty())
        object.set("timeout", {ConfigValue::Type::Number, timeout});
    object.set("now", flagValue(returnsNow));
    if (seat) {
        ConfigValue place{ConfigValue::Type::Object};
        place.set("index", countValue(seat->index));
        place.set("takes_turns", flagValue(seat->takesTurns));
        place.set("batches_ahead", countValue(seat->batchesAhead));
        object.set("seat", std::move(place));
    }
    object.set("may_try", flagValue(mayTry));
    object.set("may_return", flagValue(mayReturn));
    object.set("released", countValue(released));
    std::string text = printCompact(object);
    if (mayTry && isUnendedState(state)) {
        text.back() = ',';
        text.append(R"("application":)").append(candidate).push_back('}');
    }
    return text;
}

/// An unknown state counts as a failure, because the good version is the safe one.
bool RolloutPart::hasFailed() const
{
    return !isUnendedState(state) && parseRolloutState(state) != RolloutState::Promoted;
}

std::string RolloutPart::meaning() const
{
    std::string text = version + ' ' + base + ' ' + (isUnendedState(state) ? "" : state) + ' ';
    for (const bool flag : {returnsNow, seat.has_value(), seat && seat->takesTurns, mayTry, mayReturn})
        text += flag ? '1' : '0';
    return text;
}

RolloutSeats::RolloutSeats(const ConfigValue &rollout)
    : m_common(parseCommonPart(rollout))
    , m_limit(turnLimitOf(rollout))
{
    std::size_t step = 0;
    for (const ConfigValue &hosts : rollout.at("steps").children) {
        ++step;
        for (const ConfigValue &host : hosts.children) {
            const std::size_t index = m_places.size();
            const Place &place = m_places.emplace_back(Place{host.text, step});
            m_indexOfHost.emplace(place.host, index);
            m_indexesOfService[serviceOfHost(place.host)].push_back(index);
        }
    }
    const auto mark = [this](const ConfigValue &host, bool Place::*flag) {
        if (const auto index = m_indexOfHost.find(host.text); index != m_indexOfHost.end())
            m_places[index->second].*flag = true;
    };
    for (const ConfigValue &entry : rollout.at("skipped").children)
        mark(entry.at("host"), &Place::isSkipped);
    // Compat(0.2.0): These hosts have run that release at the start.
    for (const ConfigValue &host : rollout.at("old_clients").children)
        mark(host, &Place::isOldClient);
}

void RolloutSeats::setTurns(RolloutTurns turns)
{
    m_turns = std::move(turns);
    std::ranges::sort(m_turns.absent);
}

RolloutPart RolloutSeats::partOf(std::string_view host) const
{
    RolloutPart part = m_common;
    const auto found = m_indexOfHost.find(host);
    if (found == m_indexOfHost.end())
        return part;
    const std::size_t index = found->second;
    const Place &place = m_places[index];
    part.released = m_turns.isReturning(part.version) ? m_turns.count : 0;

    const std::vector<std::size_t> &service = m_indexesOfService.at(serviceOfHost(host));
    const auto ahead
        = std::ranges::lower_bound(service, index) - std::ranges::lower_bound(service, std::min(part.released, index));
    const std::size_t batchSize = m_limit.value_or(InstanceShare()).batchOf(service.size());
    const RolloutPart::Seat seat{index, m_limit && !place.isOldClient, static_cast<std::size_t>(ahead) / batchSize};
    part.seat = seat;
    part.mayTry = !part.hasFailed() && !place.isSkipped && hasTurn(place, seat);
    part.mayReturn = index < part.released || m_turns.hasReturned(part.version);
    return part;
}

bool RolloutSeats::hasTurn(const Place &place, const RolloutPart::Seat &seat) const
{
    if (!seat.takesTurns || place.step < m_common.step)
        return place.step <= m_common.step;
    return m_turns.isTrying(m_common.version, m_common.step) && seat.index < m_turns.count
        && !std::ranges::binary_search(m_turns.absent, place.host);
}

} // namespace nesoi
