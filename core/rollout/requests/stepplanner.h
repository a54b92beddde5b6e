// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/instances.h"
#include "rollout/records/rollout.h"
#include "rollout/records/rolloutoptions.h"

#include <map>
#include <span>
#include <string>
#include <tuple>
#include <vector>

namespace nesoi
{

/// A host that takes part in a rollout.
struct PlannedHost {
    ResourcePath path;
    WaveLabels::Site site{};
    bool hasLabel = false;
    bool isChanged = false;
    bool isMaster = false;
    bool isReached = false; ///< PatchedChange::Effect
    bool isOwner = false; ///< The same
    bool isOldClient = false; ///< It takes no turns.
    bool isUnproven = false;
    qint64 startTimeout = 0; ///< Instance::startTimeout()
    double share = 0; ///< Of its service in its site, from 0 to 1, that comes before the middle of this host.

    [[nodiscard]] auto group() const { return std::tuple(!hasLabel, !isChanged, isMaster); }
};

/// Divides hosts into waves, and each wave into steps. A rollout without waves is like one wave.
class StepPlanner
{
public:
    /// The options must outlive it.
    explicit StepPlanner(const RolloutOptions &options);

    /// Call it for each instance, even if that takes no part. Returns its site.
    WaveLabels::Site addInstance(const Instance &instance);
    /// hosts: in the order of their paths. Returns a 400 Problem if there would be too many steps.
    [[nodiscard]] Result<RolloutSteps, Problem> divide(std::vector<PlannedHost> hosts);
    /// Valid after divide().
    [[nodiscard]] const RolloutWaves &waves() const { return m_waves; }

private:
    void addSite(const WaveLabels::Site &site, size_t wave, std::span<const PlannedHost> hosts);

    const RolloutOptions &m_options;
    WaveLabels m_labels;
    RolloutWaves m_waves;
    std::map<WaveLabels::Site, std::vector<QByteArray>> m_liveHosts;
};

} // namespace nesoi
