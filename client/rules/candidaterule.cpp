// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/candidaterule.h"

#include "base/document.h"
#include "config/rolloutstate.h"

#include <algorithm>
#include <cstdlib>
#include <vector>

namespace nesoi
{

namespace
{

/// An unknown state counts as a failure, because the good version is the safe one.
bool countsAsFailure(std::optional<RolloutState> state)
{
    return state != RolloutState::Running && state != RolloutState::Promoting && state != RolloutState::Promoted;
}

bool isHostInSteps(const std::string &host, const ConfigValue &steps, std::size_t count)
{
    for (std::size_t step = 0; step < std::min(count, steps.children.size()); ++step) {
        const std::vector<ConfigValue> &hosts = steps.children[step].children;
        if (std::ranges::find(hosts, host, &ConfigValue::text) != hosts.end())
            return true;
    }
    return false;
}

} // namespace

CandidateRule::CandidateRule(std::string host, std::string lastFailure)
    : m_host(std::move(host))
    , m_progress(std::move(lastFailure), true, 0)
{
}

CandidateRule::Action CandidateRule::observe(const ConfigValue &rollout, Time now)
{
    const std::string &version = memberOf(rollout, "version").text;
    const bool isFailure = countsAsFailure(parseRolloutState(memberOf(rollout, "state").text));
    const std::size_t step = std::strtoul(memberOf(rollout, "step").text.c_str(), nullptr, 10);
    Progress progress(version, isFailure, isFailure ? 0 : step);
    if (progress < m_progress) {
        observeAbsence(now);
        return Action::Ignore;
    }
    m_lossTime.reset();
    m_progress = std::move(progress);
    m_base = memberOf(rollout, "base").text;
    if (isFailure)
        return std::exchange(m_candidate, nullptr) ? Action::StoreFailure : Action::Continue;
    if (m_candidate && m_candidate->version() != version)
        m_candidate.reset();
    if (isHostInSteps(m_host, memberOf(rollout, "steps"), step))
        return m_candidate ? Action::Continue : Action::ParseCandidate;
    m_candidate.reset();
    return Action::Continue;
}

void CandidateRule::observeAbsence(Time now)
{
    if (!m_base.empty() && !m_lossTime)
        m_lossTime = now + lossDelay;
}

void CandidateRule::advanceTo(Time now)
{
    if (!m_lossTime || now < *m_lossTime)
        return;
    m_lossTime.reset();
    m_candidate.reset(); // Without its rollout, it would be neither promoted nor rolled back.
    m_base.clear();
}

} // namespace nesoi
