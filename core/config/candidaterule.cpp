// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "config/candidaterule.h"

#include "config/rolloutstate.h"

#include <algorithm>
#include <cstdlib>
#include <string_view>
#include <utility>

namespace nesoi
{

namespace
{

/// An unknown state counts as a failure, because the good version is the safe one.
bool countsAsFailure(std::optional<RolloutState> state)
{
    return state != RolloutState::Running && state != RolloutState::Promoting && state != RolloutState::Promoted;
}

CandidateRule::Duration timeoutOfRollout(const ConfigValue &rollout)
{
    const double seconds = std::strtod(rollout.at("timeout").text.c_str(), nullptr);
    const std::chrono::duration<double> timeout(seconds > 0 ? std::min(seconds, 1e6) : defaultRolloutTimeout);
    return std::chrono::duration_cast<CandidateRule::Duration>(timeout);
}

} // namespace

CandidateRule::CandidateRule(std::string host, std::string lastFailure)
    : m_host(std::move(host))
    , m_lastFailure(std::move(lastFailure))
    , m_progress(m_lastFailure, true, 0)
{
}

bool CandidateRule::observe(const ConfigValue &rollout, Time now)
{
    const std::optional<RolloutState> state = parseRolloutState(rollout.at("state").text);
    const bool isFailure = countsAsFailure(state);
    const std::size_t step = std::strtoul(rollout.at("step").text.c_str(), nullptr, 10);
    Progress progress(rollout.at("version").text, isFailure, isFailure ? 0 : step);
    if (progress < m_progress) {
        observeAbsence(now);
        return false;
    }
    m_progress = std::move(progress);
    m_lossTime.reset();
    m_isLost = false;
    m_isRunning = state == RolloutState::Running;
    m_seat = seatIn(rollout);
    const bool hasOtherBase = std::exchange(m_base, rollout.at("base").text) != rollout.at("base").text;

    if (isFailure && !m_candidate.empty())
        m_lastFailure = version();
    if (m_candidate == version() && m_seat)
        m_candidateSeat = *m_seat;
    const bool isLeftOut = m_candidate == version() && !m_seat; // No leader watches it, or gives it a turn to return.
    if (hasOtherBase || isLeftOut || (isFailure && rollout.at("now").text == "true"))
        dropCandidate();
    else if (isFailure || m_candidate != version() || (!m_candidateSeat.takesTurns && !mayTry()))
        withdraw(now);
    else
        m_returnTime.reset();
    decide();
    return true;
}

void CandidateRule::observeAbsence(Time now)
{
    if (!m_base.empty() && !m_isLost && !m_lossTime)
        m_lossTime = now + lossDelay;
}

void CandidateRule::observeTurns(const RolloutTurns &turns, Time now)
{
    if (turns.progress() <= m_turns.progress())
        return;
    m_turns = turns;
    if (isWithdrawn() && m_turns.isReturning(m_candidate))
        startReturnTimer(now);
    decide();
}

void CandidateRule::advanceTo(Time now)
{
    // Without its rollout, a candidate would be neither promoted nor rolled back.
    if (m_lossTime && now >= *m_lossTime) {
        m_lossTime.reset();
        m_isLost = true;
        m_isRunning = false;
        m_seat.reset();
        withdraw(now);
    }
    if (m_returnTime && now >= *m_returnTime)
        dropCandidate();
}

void CandidateRule::skipQueue()
{
    if (isWithdrawn())
        dropCandidate();
}

bool CandidateRule::awaitsTurn() const
{
    return isWithdrawn() || (m_isRunning && m_candidate.empty() && m_seat && m_seat->takesTurns && !m_seat->isSkipped);
}

std::string CandidateRule::versionToReport() const
{
    if (m_isRunning && m_seat && m_seat->takesTurns)
        return version();
    return isWithdrawn() ? m_candidate : std::string();
}

std::optional<CandidateRule::Duration> CandidateRule::timeout() const
{
    return m_candidateSeat.takesTurns ? std::optional(m_candidateSeat.timeout) : std::nullopt;
}

std::optional<CandidateRule::Time> CandidateRule::dueTime() const
{
    if (m_lossTime && m_returnTime)
        return std::min(*m_lossTime, *m_returnTime);
    return m_lossTime ? m_lossTime : m_returnTime;
}

std::optional<CandidateRule::Seat> CandidateRule::seatIn(const ConfigValue &rollout) const
{
    const std::string_view service = std::string_view(m_host).substr(0, m_host.rfind('/') + 1);
    Seat seat{.timeout = timeoutOfRollout(rollout)};
    std::size_t step = 0;
    std::size_t index = 0;
    std::size_t serviceSize = 0;
    for (const ConfigValue &hosts : rollout.at("steps").children) {
        ++step;
        for (const ConfigValue &host : hosts.children) {
            const bool isOfService = host.text.starts_with(service);
            if (host.text == m_host) {
                seat.step = step;
                seat.index = index;
            } else if (isOfService && seat.step == 0) {
                seat.ahead.push_back(index);
            }
            serviceSize += isOfService ? 1 : 0;
            ++index;
        }
    }
    if (seat.step == 0)
        return std::nullopt;
    const auto isThisHost = [this](const ConfigValue &entry) { return entry.at("host").text == m_host; };
    seat.isSkipped = std::ranges::any_of(rollout.at("skipped").children, isThisHost);
    const std::optional<InstanceShare> limit = turnLimitOf(rollout);
    // Compat(0.2.0): This host may have run that release at the start.
    seat.takesTurns = limit && std::ranges::count(rollout.at("old_clients").children, m_host, &ConfigValue::text) == 0;
    seat.batchSize = limit.value_or(InstanceShare()).batchOf(serviceSize);
    return seat;
}

bool CandidateRule::mayTry() const
{
    const auto &[rollout, isFailure, step] = m_progress;
    if (isFailure || !m_seat || m_seat->isSkipped)
        return false;
    if (!m_seat->takesTurns || m_seat->step < step)
        return m_seat->step <= step;
    return m_turns.isTrying(rollout, step) && m_seat->index < m_turns.count
        && std::ranges::count(m_turns.absent, m_host) == 0;
}

bool CandidateRule::mayReturn() const
{
    if (m_turns.isReturning(m_candidate))
        return m_candidateSeat.index < m_turns.count;
    // A new leader that has missed the rollback of m_candidate includes this host in the next one.
    return m_turns.hasReturned(m_candidate)
        || (m_turns.isReturning(version()) && m_seat && m_seat->index < m_turns.count);
}

void CandidateRule::withdraw(Time now)
{
    if (m_candidate.empty() || !m_candidateSeat.takesTurns)
        dropCandidate();
    else if (!isWithdrawn())
        startReturnTimer(now);
}

/// All hosts of a service give each batch before them the same time, so they keep their order without a leader.
void CandidateRule::startReturnTimer(Time now)
{
    const Seat &seat = m_candidateSeat;
    const std::size_t released = m_turns.isReturning(m_candidate) ? m_turns.count : 0;
    const auto waiting = seat.ahead.end() - std::ranges::lower_bound(seat.ahead, released);
    m_returnTime = now + (waiting / static_cast<std::ptrdiff_t>(seat.batchSize) + 1) * (seat.timeout + leaderMargin);
}

void CandidateRule::dropCandidate()
{
    m_candidate.clear();
    m_returnTime.reset();
}

void CandidateRule::decide()
{
    if (isWithdrawn() && mayReturn())
        dropCandidate();
    if (m_candidate != version() && mayTry()) {
        m_candidate = version();
        m_candidateSeat = *m_seat;
        m_returnTime.reset();
    }
}

} // namespace nesoi
