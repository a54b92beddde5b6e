// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "net/eventloop.h"

#include <bitset>
#include <functional>
#include <optional>

namespace nesoi
{

/// Decides from the results of --check when a candidate has failed, and how often to check meanwhile.
class TrialCheck
{
public:
    /// ttl: that of the host in seconds. failed: called from the event loop.
    TrialCheck(EventLoop &loop, int ttl, std::function<void()> failed);

    void programStarted();
    /// candidate: what the program tries from now on, or null.
    void setCandidate(const SharedOffer &candidate);

    /// Returns an upper limit for the time until the next check.
    Clock::duration processCheck(bool isHealthy);

private:
    [[nodiscard]] Clock::time_point deadline() const;

    Clock::duration m_ttl;
    Timer m_failureTimer;
    SharedOffer m_candidate;
    int m_failures = 0; ///< Checks with the candidate since the last success
    std::bitset<60> m_lapses; ///< Which of the last checks with the candidate have failed right after a success
    Clock::time_point m_startedAt;
    std::optional<Clock::time_point> m_healthyAt; ///< The last success since the start
    std::optional<Clock::duration> m_startTime; ///< From a start to its first success, the last time there was one
    Clock::time_point m_recoveryEnd; ///< Until then, the program may be on its way back from a candidate.
};

} // namespace nesoi
