// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"
#include "racingclients.h"

namespace nesoi::simulation
{

/// Breaks one link, or among up to five nodes also leaves only a bridge, a ring, a star or a random tree. Each live
/// node still reaches each other one, over links that work in both directions.
void breakSomeLinks(Cluster &cluster, Random &random);
void mendLinks(Cluster &cluster);

/// Breaks and mends links at random moments, while RacingClients expect everything that a healthy cluster promises.
class BrokenLinks
{
public:
    explicit BrokenLinks(Cluster &cluster);

    void runOne(); ///< Runs the cluster through one fault.
    void stop() { m_racers.stop(); }

private:
    Cluster &m_cluster;
    Random m_random;
    RacingClients m_racers;
};

} // namespace nesoi::simulation
