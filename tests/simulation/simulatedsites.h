// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "sitechecker.h"
#include "turns/latecomers.h"

#include <array>
#include <map>
#include <memory>
#include <optional>

namespace nesoi::simulation
{

/// Three sites whose links fail and return. Each has a node of its own, or uses those of the others.
class SimulatedSites
{
public:
    /// The first letter of a host's name is its site.
    static constexpr std::array hosts{"/srv/web/a1", "/srv/web/a2", "/srv/web/a3", "/srv/jobs/a4", "/srv/web/b1",
                                      "/srv/web/b2", "/srv/web/b3", "/srv/web/c1", "/srv/web/c2",  "/srv/jobs/c3"};

    /// isHealthy: the run has no other faults.
    SimulatedSites(Cluster &cluster, RolloutChecker &rollouts, bool isHealthy);
    Q_DISABLE_COPY_MOVE(SimulatedSites)

    void heal() { m_isHealed = true; }
    /// Returns the node that an instance reaches, or null. wanted: may be null.
    [[nodiscard]] SimulatedNode *nodeOf(const ResourcePath &host, SimulatedNode *wanted);
    /// Returns whether a node is cut off with its site, or may still lack records after that.
    [[nodiscard]] bool isBehind(const SimulatedNode &node) const;
    [[nodiscard]] std::optional<TurnPlace> placeOf(const SimulatedNode &node, const ResourcePath &host);

    void addWaves(SimulatedConfig &config);
    void addWaves(const SimulatedConfig &config, RolloutOptions::Parameters &parameters) const;
    void mutate(RolloutMove &move) const;
    [[nodiscard]] SiteChecker &checker() { return m_checker; }

private:
    struct Site {
        std::optional<int> node{};
        VirtualTime cutUntil = -minute;
    };
    struct Places {
        quint64 life = 0;
        std::unique_ptr<Latecomers> latecomers{};
    };

    void scheduleCut(char label);
    [[nodiscard]] bool has(Mutant mutant) const { return m_cluster.world().mutant == mutant; }
    [[nodiscard]] VirtualTime now() const { return m_cluster.timeline().now(); }

    Cluster &m_cluster;
    Random m_random;
    SiteChecker m_checker;
    std::map<char, Site> m_sites;
    std::map<int, Places> m_places; ///< By the number of the node.
    bool m_isHealed = false;
};

} // namespace nesoi::simulation
