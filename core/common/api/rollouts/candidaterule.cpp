// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/rollouts/candidaterule.h"

#include "common/api/rollouts/rolloutstate.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace nesoi
{

namespace
{

// These limits only prevent an overflow.
constexpr std::size_t maxBatchesAhead = 1'000'000;
constexpr CandidateRule::Duration maxReturnDelay = std::chrono::years(10);

CandidateRule::Duration timeoutOfRollout(const RolloutPart &part)
{
    const double seconds = std::strtod((part.timeout.empty() ? part.startTimeout : part.timeout).c_str(), nullptr);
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
    auto seats = rollout.find("steps") ? std::make_unique<RolloutSeats>(rollout) : nullptr;
    if (seats)
        seats->setTurns(m_turns);
    RolloutPart part = seats ? seats->partOf(m_host) : RolloutPart::parse(rollout);
    const bool isFailure = part.hasFailed();
    Progress progress(part.version, isFailure, isFailure ? 0 : part.step);
    // An earlier step with the same meaning is as good as the known one, and no node would announce its end.
    if (progress < m_progress && (seats || part.meaning() != m_part.meaning())) {
        observeAbsence(now);
        return false;
    }
    if (awaitsNextCandidate())
        startReturnTimer(now);
    m_progress = std::move(progress);
    m_lossTime.reset();
    m_isLost = false;
    m_hasApplication = seats || rollout.find("application");
    m_seats = std::move(seats);
    const bool hasOtherBase = m_part.base != part.base;
    follow(std::move(part));

    if (isFailure && !m_candidate.empty())
        m_lastFailure = version();
    // No leader watches a host that is left out, or gives it a turn to return.
    const bool isLeftOut = m_candidate == version() && !m_part.seat;
    if (hasOtherBase || isLeftOut || (isFailure && m_part.returnsNow))
        dropCandidate();
    else if (isFailure || m_candidate != version() || (!m_candidateSeat.takesTurns && !m_part.mayTry))
        withdraw(now);
    else
        m_returnTime.reset();
    if (m_part.released > 0)
        observeTurns({.version = version(), .phase = RolloutTurns::Phase::Returning, .count = m_part.released}, now);
    decide();
    return true;
}

void CandidateRule::observeAbsence(Time now)
{
    if (!m_part.base.empty() && !m_isLost && !m_lossTime)
        m_lossTime = now + lossDelay;
}

void CandidateRule::observeTurns(const RolloutTurns &turns, Time now)
{
    if (turns.progress() <= m_turns.progress())
        return;
    m_turns = turns;
    if (m_seats) {
        m_seats->setTurns(turns);
        follow(m_seats->partOf(m_host));
    }
    if (isWithdrawn() && m_turns.isReturning(m_candidate) && !m_turns.isLost(m_candidateSeat.site))
        startReturnTimer(now);
    decide();
}

void CandidateRule::follow(RolloutPart part)
{
    m_part = std::move(part);
    if (m_candidate == m_part.version && m_part.seat)
        m_candidateSeat = *m_part.seat;
}

void CandidateRule::advanceTo(Time now)
{
    // Without its rollout, a candidate would be neither promoted nor rolled back.
    if (m_lossTime && now >= *m_lossTime) {
        m_lossTime.reset();
        m_isLost = true;
        m_seats.reset();
        withdraw(now);
    }
    if (m_returnTime && now >= *m_returnTime)
        awaitsNextCandidate() ? startReturnTimer(now) : dropCandidate();
}

void CandidateRule::skipQueue()
{
    if (isWithdrawn())
        dropCandidate();
}

bool CandidateRule::awaitsTurn() const
{
    if (!m_seats)
        return isWithdrawn() && (m_isLost || m_candidate != version());
    return isWithdrawn() || (isRunning() && m_candidate.empty() && m_part.seat && m_part.seat->takesTurns);
}

std::string CandidateRule::versionToReport() const
{
    if (isRunning() && m_part.seat && m_part.seat->takesTurns)
        return version();
    return isWithdrawn() ? m_candidate : std::string();
}

std::optional<CandidateRule::Duration> CandidateRule::timeout() const
{
    return m_candidateSeat.takesTurns ? std::optional(m_candidateTimeout) : std::nullopt;
}

std::optional<CandidateRule::Time> CandidateRule::dueTime() const
{
    if (m_lossTime && m_returnTime)
        return std::min(*m_lossTime, *m_returnTime);
    return m_lossTime ? m_lossTime : m_returnTime;
}

std::optional<CandidateRule::Time> CandidateRule::refreshTime() const
{
    return m_returnTime && !awaitsTurn() ? std::optional(*m_returnTime - refreshMargin) : std::nullopt;
}

bool CandidateRule::isRunning() const
{
    return !m_isLost && parseRolloutState(m_part.state) == RolloutState::Running;
}

bool CandidateRule::mayReturn() const
{
    // The leader has passed over a lost site, and later turns do not say so. Its hosts must not return together.
    if (!m_candidateSeat.site.empty() && (m_turns.version != m_candidate || m_turns.isLost(m_candidateSeat.site)))
        return m_part.mayReturn;
    // A new leader that has missed the rollback of m_candidate includes this host in the next one.
    return m_part.mayReturn || m_turns.hasReturned(m_candidate)
        || (m_turns.isReturning(m_candidate) && m_candidateSeat.index < m_turns.count);
}

/// The next rollout may begin before a site that was lost has returned. Its turns must not meet those of the timers.
bool CandidateRule::awaitsNextCandidate() const
{
    return isWithdrawn() && !m_candidateSeat.site.empty() && isRunning() && m_part.seat;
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
    const auto batches = static_cast<Duration::rep>(std::min(m_candidateSeat.batchesAhead, maxBatchesAhead)) + 1;
    m_returnTime = now + batches * std::min<Duration>(m_candidateTimeout + leaderMargin, maxReturnDelay / batches);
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
    if (m_candidate != version() && !m_isLost && m_hasApplication && m_part.mayTry && m_part.seat) {
        m_candidate = version();
        m_candidateSeat = *m_part.seat;
        m_candidateTimeout = timeoutOfRollout(m_part);
        m_returnTime.reset();
    }
}

} // namespace nesoi
