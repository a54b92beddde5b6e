// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "system/checks/episodechecker.h"

#include <map>
#include <set>

namespace nesoi::simulation
{

/// Checks that every good version arrives: in the last minutes of an episode, no instance has another one.
class ArrivalChecker final : public EpisodeChecker
{
public:
    using EpisodeChecker::EpisodeChecker;

    void happened(const Script::Event &event) override;
    void reverted(size_t config) override;
    void started(const Machine &machine) override;
    void exits(const Machine &machine) override { noteObstacles(machine); }
    void tick(Registry &registry) override;
    void finishEpisode();

private:
    /// What has happened on one machine with one configuration since that was stored.
    struct Trials {
        const char *obstacle = nullptr; ///< What else has made the program fail since its last start with it
        const char *excuse = nullptr; ///< The obstacle at the last fallback
        bool hasUnexplainedFallback = false;
    };
    struct Use {
        size_t config = 0;
        VirtualTime since = longAgo; ///< The machine has not started with another configuration since this time.
    };

    void noteFallback(const Machine &machine, Script::Application application, size_t config);
    void noteObstacles(const Machine &machine);
    void checkArrival(const Machine &machine, Script::Application application);
    [[nodiscard]] const char *obstacleOn(const Machine &machine) const;
    [[nodiscard]] bool isStuckWithFlaw(const Machine &machine, Script::Application application) const;
    [[nodiscard]] QByteArray excuseFor(const Machine &machine, size_t config);

    Machine::Configs m_wanted{Script::Shop, Script::Flags}; ///< What the operator has sent last
    Machine::Configs m_stored = m_wanted; ///< What the leader has
    std::map<size_t, std::map<size_t, Trials>> m_trials; ///< By configuration and machine
    std::map<std::pair<size_t, Script::Application>, Use> m_uses; ///< By machine and application
    std::map<size_t, const char *> m_rollouts; ///< By configuration, a reason to roll back, or null
    bool m_hasFault = false; ///< In this episode
    std::set<size_t> m_unknownStartTimes; ///< The machines that have not started since their start time has grown
};

} // namespace nesoi::simulation
