// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/patches/instanceconfig.h"
#include "common/files/patches/patches.h"
#include "instances/instances.h"

#include <array>
#include <map>
#include <optional>
#include <utility>

namespace nesoi
{

/// The member of a rollout that lists PatchedChange::untriedPatches().
inline constexpr char untestedPatchesMember[] = "untested_patches";
/// Likewise, the services whose live instances were all out of service.
inline constexpr char untestedServicesMember[] = "untested_services";

/// Finds out which instances a change of an application reaches after their patches.
class PatchedChange
{
public:
    struct Effect {
        bool isReached = false;
        bool isOwner = false; ///< The instance has a changed patch.
    };

    PatchedChange(QByteArrayView base, QByteArrayView candidate);

    [[nodiscard]] bool changesPatches() const { return !m_changed.empty(); }
    /// Returns true if the instance gets other values, or if it would take too long to find out. If patches change,
    /// any difference in its file counts.
    bool reaches(const Instance &instance);
    /// Like reaches(), and notes that the instance can try the candidate.
    [[nodiscard]] Effect addInstance(const Instance &instance);

    /// Returns the changed patches that none of the added instances would try.
    [[nodiscard]] std::vector<QByteArray> untriedPatches();
    /// Returns whether, instead of the instances that a change of patches reaches, those take part that have one.
    [[nodiscard]] bool isTriedByOwners();

private:
    using Names = std::vector<std::string>;

    struct Side {
        InstanceConfig config;
        std::map<std::string, ConfigValue> patches;

        [[nodiscard]] InstancePatches find(const Names &names, bool isOld) const;
        /// Returns the values of an instance, followed by the versions of its secrets.
        [[nodiscard]] std::string printValues(const InstancePatches &own) const;
    };

    /// isOld: Compat(0.3.0): The instance patches only JSON.
    bool reaches(Names names, bool isOld);
    bool compare(const InstancePatches &before, const InstancePatches &after);
    /// Returns whether the files differ in more than their values. This is the estimate once editing takes too long.
    bool changesLayout();

    std::array<Side, 2> m_sides; ///< The base and the candidate.
    PatchNames m_changed;
    bool m_changesOnlyPatches = false;
    qint64 m_cost = 0; ///< Of copying the values of both sides.
    qint64 m_budget = qint64(32) << 20;
    qint64 m_editingBudget = 512 << 10; ///< In bytes of files. The leader must not pause for long.
    std::optional<bool> m_changesLayout;
    std::map<std::pair<Names, bool>, bool> m_results;
    std::map<std::string, bool> m_isTried; ///< For each changed patch that an added instance has.
    bool m_hasReached = false; ///< It reaches an added instance.
};

} // namespace nesoi
