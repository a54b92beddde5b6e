// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/rollouts/rolloutpart.h"

#include "common/api/rollouts/candidaterule.h"
#include "common/api/rollouts/rolloutrecord.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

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
    return {.version = object.at("version").text,
            .base = object.at("base").text,
            .state = object.at("state").text,
            .step = countMember(object, "step"),
            .timeout = numberMember(object, "timeout"),
            .startTimeout = numberMember(object, "start_timeout"),
            .returnsNow = flagMember(object, "now")};
}

} // namespace

RolloutPart RolloutPart::parse(const ConfigValue &object)
{
    RolloutPart part = parseCommonPart(object);
    if (const ConfigValue *place = object.find("seat"))
        part.seat = Seat{countMember(*place, "index"), flagMember(*place, "takes_turns"),
                         countMember(*place, "batches_ahead"), stringMember(*place, "site")};
    part.mayTry = flagMember(object, "may_try");
    part.mayReturn = flagMember(object, "may_return");
    part.released = countMember(object, "released");
    return part;
}

std::string RolloutPart::print(std::string_view candidate) const
{
    ConfigValue object{ConfigValue::Type::Object};
    object.set("version", ConfigValue::string(version));
    object.set("base", ConfigValue::string(base));
    object.set("state", ConfigValue::string(state));
    object.set("step", jsonNumber(step));
    if (!timeout.empty())
        object.set("timeout", {ConfigValue::Type::Number, timeout});
    if (!startTimeout.empty())
        object.set("start_timeout", {ConfigValue::Type::Number, startTimeout});
    object.set("now", jsonBoolean(returnsNow));
    if (seat) {
        ConfigValue place{ConfigValue::Type::Object};
        place.set("index", jsonNumber(seat->index));
        place.set("takes_turns", jsonBoolean(seat->takesTurns));
        place.set("batches_ahead", jsonNumber(seat->batchesAhead));
        if (!seat->site.empty())
            place.set("site", ConfigValue::string(seat->site));
        object.set("seat", std::move(place));
    }
    object.set("may_try", jsonBoolean(mayTry));
    object.set("may_return", jsonBoolean(mayReturn));
    object.set("released", jsonNumber(released));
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
    // It falls when an earlier host leaves the steps. A host that misses the end of the rollout returns by this index.
    if (mayTry && seat)
        text += ' ' + std::to_string(seat->index);
    return text;
}

RolloutSeats::RolloutSeats(const ConfigValue &rollout)
    : m_common(parseCommonPart(rollout))
{
    const RolloutRecord record = RolloutRecord::read(rollout);
    const SiteIndex sites(record.waves);
    for (std::size_t step = 1; step <= record.steps.size(); ++step) {
        for (const std::string &host : record.steps[step - 1]) {
            const std::size_t index = m_places.size();
            const Place &place = m_places.emplace_back(Place{host, step, sites.of(host).label});
            m_indexOfHost.emplace(place.host, index);
            m_indexesOfServiceAndSite[{serviceOfHost(place.host), place.site}].push_back(index);
        }
    }
    const auto mark = [this](const std::string &host, bool Place::*flag) {
        if (const auto index = m_indexOfHost.find(host); index != m_indexOfHost.end())
            m_places[index->second].*flag = true;
    };
    for (const RolloutHost &entry : record.skipped)
        mark(entry.path, &Place::isSkipped);
    // Compat(0.2.0): These hosts have run that release at the start.
    for (const std::string &host : record.oldClients)
        mark(host, &Place::isOldClient);
    if (flagMember(rollout, firstReturnsMember))
        m_firstToReturn = std::ranges::find(m_places, false, &Place::isSkipped) - m_places.begin();
    m_limit = record.maxUnavailable;
    if (!record.restartBudgets.empty())
        planBatches(record);
}

/// Fills the batches as the leader would, so that the timers of the instances keep to both limits.
void RolloutSeats::planBatches(const RolloutRecord &rollout)
{
    const std::chrono::seconds batchTime = rollout.healthTimeout() + CandidateRule::leaderMargin;
    m_spareBatches = static_cast<std::size_t>(rollout.budgetPatience() / batchTime) + 1;
    for (std::size_t index = 0; index < m_places.size(); ++index) {
        if (const auto service = serviceOfHost(m_places[index].host);
            rollout.restartBudgets.contains(std::string(service)))
            m_batchesOfService[service][index] = 0;
    }
    for (auto &[service, batches] : m_batchesOfService) {
        const std::size_t budget = rollout.restartBudgets.at(std::string(service)).batchOf(batches.size());
        std::map<std::string_view, std::size_t> inSite;
        std::size_t inAllSites = 0;
        std::size_t number = 0;
        for (auto &[index, batch] : batches) {
            const std::string &site = m_places[index].site;
            const std::size_t size = m_indexesOfServiceAndSite.at({service, site}).size();
            if (inAllSites == budget || inSite[site] == m_limit.value_or(InstanceShare()).batchOf(size)) {
                inSite.clear();
                inAllSites = 0;
                ++number;
            }
            ++inSite[site];
            ++inAllSites;
            batch = number;
        }
    }
}

std::size_t RolloutSeats::batchesAheadOf(std::size_t index, std::size_t released) const
{
    const Place &place = m_places[index];
    const std::size_t next = std::min(released, index);
    if (const auto batches = m_batchesOfService.find(serviceOfHost(place.host)); batches != m_batchesOfService.end())
        return m_spareBatches + batches->second.at(index) - batches->second.lower_bound(next)->second;
    const std::vector<std::size_t> &service = m_indexesOfServiceAndSite.at({serviceOfHost(place.host), place.site});
    const auto ahead = std::ranges::lower_bound(service, index) - std::ranges::lower_bound(service, next);
    return static_cast<std::size_t>(ahead) / m_limit.value_or(InstanceShare()).batchOf(service.size());
}

void RolloutSeats::setTurns(RolloutTurns turns)
{
    m_turns = std::move(turns);
    std::ranges::sort(m_turns.absent);
    m_extraHosts.clear();
    m_indexOfRepair.clear();
    if (m_turns.version != m_common.version || m_places.empty())
        return;
    for (const std::string &host : m_turns.repairs) {
        const auto seat = m_indexOfHost.find(host);
        m_indexOfRepair.emplace(host, seat == m_indexOfHost.end() ? size() : seat->second);
        if (seat == m_indexOfHost.end())
            m_extraHosts.push_back(host);
    }
}

const std::string &RolloutSeats::hostAt(std::size_t index) const
{
    return index < m_places.size() ? m_places[index].host : m_extraHosts[index - m_places.size()];
}

/// Without a leader, these hosts return one at a time after the others.
RolloutPart RolloutSeats::partOfExtraHost(std::size_t index) const
{
    RolloutPart part = m_common;
    part.released = m_turns.isReturning(part.version) ? m_turns.count : 0;
    const std::size_t last = m_places.size() - 1;
    part.seat = {index, true, batchesAheadOf(last, part.released) + index - std::clamp(part.released, last, index)};
    part.mayTry = !part.hasFailed();
    part.mayReturn = index < part.released;
    return part;
}

RolloutPart RolloutSeats::partOf(std::string_view host) const
{
    RolloutPart part = m_common;
    const auto found = m_indexOfHost.find(host);
    const auto repair = m_indexOfRepair.find(host);
    const bool isRepair = repair != m_indexOfRepair.end();
    if (found == m_indexOfHost.end())
        return isRepair ? partOfExtraHost(repair->second) : part;
    const std::size_t index = found->second;
    const Place &place = m_places[index];
    const bool isLost = m_turns.isLost(place.site);
    part.released = m_turns.isReturning(part.version) && !isLost ? m_turns.count : 0;

    const RolloutPart::Seat seat{index, m_limit && !place.isOldClient, batchesAheadOf(index, part.released),
                                 place.site};
    part.seat = seat;
    part.mayTry = !part.hasFailed() && (isRepair || (!place.isSkipped && hasTurn(place, seat)));
    part.mayReturn
        = index < part.released || index == m_firstToReturn || (m_turns.hasReturned(part.version) && !isLost);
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
