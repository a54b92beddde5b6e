// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <chrono>
#include <optional>

namespace nesoi::client
{

/// What an instance has seen of one version in all its trials. It outlasts the changes of the version's state.
class Evidence
{
public:
    using Time = std::chrono::steady_clock::time_point;
    using Duration = std::chrono::steady_clock::duration;

    /// runTime: how long the program has had the version.
    void passedCheck(Duration runTime = {});
    /// The program has had the same content under another name.
    void inherit(const Evidence &sameContent);
    /// The program was already failing when it got the version.
    void arrivedInOutage() { m_hasArrivedInOutage = true; }
    /// The program was starting when it got the version, and no other instance served.
    void arrivedWhileOthersFailed() { m_haveOthersFailed = true; }
    void exited(Time now);
    /// The program was given up before its health check had passed. waited: since its start.
    void missedStart(Duration waited) { m_missedStart = waited; }
    /// The earlier version has worked after a failure of this one.
    void lostComparison() { m_hasLostComparison = true; }
    /// Something else may have caused all its failures so far, so they no longer count.
    void discardFailures();
    void beganSecondTrial() { ++m_secondTrials; }
    void retriedReload() { m_hasRetriedReload = true; }

    /// Returns whether it has been healthy, or has never had a fair trial.
    [[nodiscard]] bool mayBeGood() const { return m_healthyFor || m_hasDiscardedFailures; }
    /// Returns the longest time after which the program was still healthy with it.
    [[nodiscard]] Duration healthyFor() const { return m_healthyFor.value_or(Duration()); }
    /// Returns whether nothing speaks against it but a start that has taken too long.
    [[nodiscard]] bool mayBeSlow() const;
    [[nodiscard]] bool isProbablyBad() const { return (!mayBeGood() && !mayBeSlow()) || m_hasLostComparison; }
    /// Returns whether its failure proves nothing, although the earlier version works. startTime: of that one.
    [[nodiscard]] bool hadUnfairTrial(Duration startTime) const;
    /// Returns the value of missedStart(), or 0.
    [[nodiscard]] Duration missedStartTime() const { return m_missedStart; }
    [[nodiscard]] bool hasLostComparison() const { return m_hasLostComparison; }
    [[nodiscard]] bool hasExitedRepeatedly() const { return m_exits >= 2; }
    /// Returns whether no failing health check of the earlier version may bring this one back.
    [[nodiscard]] bool isResting(Time now) const { return now < m_restsUntil; }
    [[nodiscard]] int secondTrials() const { return m_secondTrials; }
    [[nodiscard]] bool hasRetriedReload() const { return m_hasRetriedReload; }

private:
    std::optional<Duration> m_healthyFor;
    Duration m_missedStart{};
    int m_exits = 0;
    int m_secondTrials = 0;
    bool m_hasArrivedInOutage = false;
    bool m_haveOthersFailed = false;
    bool m_hasLostComparison = false;
    bool m_hasDiscardedFailures = false;
    bool m_hasRetriedReload = false;
    Time m_restsUntil;
};

} // namespace nesoi::client
