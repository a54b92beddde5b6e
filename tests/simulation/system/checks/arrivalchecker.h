// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "system/checks/episodechecker.h"

#include <map>

namespace nesoi::simulation
{

/// Checks that every good version arrives: in the last minutes of an episode, no instance has another one.
class ArrivalChecker final : public EpisodeChecker
{
public:
    using EpisodeChecker::EpisodeChecker;

    void happened(const Script::Event &event) override;
    void started(const Machine &machine) override;
    void exits(const Machine &machine) override { noteObstacles(machine); }
    void tick(Registry &registry) override;
    void finishEpisode();

private:
    /// The starts of one machine with one configuration since that was stored.
    struct Trials {
        int count = 0;
        int spoiled = 0; ///< Something other than the configuration has made the program fail in these.
        const char *obstacle = nullptr; ///< The last such cause
        bool isLastSpoiled = false;
    };
    struct Use {
        size_t config = 0;
        VirtualTime since = longAgo; ///< The machine has not started with another configuration since this time.
        bool hadGoodVersion = false;
    };

    void noteObstacles(const Machine &machine);
    void checkArrival(const Machine &machine, Script::Application application);
    [[nodiscard]] const char *obstacleOn(const Machine &machine) const;
    [[nodiscard]] bool isStuckWithFlaw(const Machine &machine, Script::Application application);
    [[nodiscard]] QByteArray excuseFor(const Machine &machine, size_t config);

    Machine::Configs m_wanted{Script::Shop, Script::Flags}; ///< What the operator has sent last
    Machine::Configs m_stored = m_wanted; ///< What the leader has
    std::map<size_t, std::map<size_t, Trials>> m_trials; ///< By configuration and machine
    std::map<std::pair<size_t, Script::Application>, Use> m_uses; ///< By machine and application
    std::map<size_t, const char *> m_rollouts; ///< By configuration, a reason to roll back, or null
    bool m_hasFault = false; ///< In this episode
    bool m_hasUnknownStartTime = false; ///< It has grown, and no program has started since.
};

} // namespace nesoi::simulation
