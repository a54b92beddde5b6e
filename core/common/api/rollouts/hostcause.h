// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace nesoi
{

/// Why a host has failed with a version, or why a rollout skips it (docs/reference/rollouts.md).
class HostCause
{
public:
    /// Each one has a row in the table of hostcause.cpp.
    enum Kind : std::uint8_t {
        Other, ///< None, or one of a later release or of a user's own client. It keeps its name.
        Verify,
        Exit,
        Check,
        Write,
        Template,
        Secret,
        Patch,
        Reload,
        Expired,
        Silent,
        Restarts,
        Ended,
        Metric,
        NoData,
        Invalid, ///< The candidate no longer passes the checks of a write.
        SiteLost,
        Dead,
        CutOff, ///< The rollout has left out its lost site.
        Stopped,
        Maintenance,
        NoPermission,
        OtherService, ///< It is not among the `services` of the policy.
        NoReload,
        OldClient, ///< Compat(0.1.0): Its `nesoi run` tries no candidates.
    };
    /// FailedChange is about all hosts with the change, although its failure names one.
    enum class Group : std::uint8_t { FailedHost, FailedChange, Skipped };

    struct Row {
        Kind kind;
        Group group;
        std::string_view name;
        std::string_view predicate{}; ///< Follows the host or "because" in the messages of a node.
        std::string_view clause{}; ///< For the client. If it is empty, the client shows the detail.
        std::string_view subcause{};
    };

    HostCause(Kind kind = Other);
    explicit HostCause(std::string name, std::string_view subcause = {});

    [[nodiscard]] const Row &row() const { return *m_row; }
    [[nodiscard]] const std::string &name() const { return m_name; }
    [[nodiscard]] bool isOfChange() const { return m_row->group == Group::FailedChange; }
    /// Returns whether such a host does not count as an instance in a rollout.
    [[nodiscard]] bool isOfOutsider() const { return m_row->kind == NoPermission || m_row->kind == OtherService; }
    /// Returns whether a program that only starts slowly can fail with this cause.
    [[nodiscard]] bool mayBeSlowStart() const
    {
        return m_row->kind == Check || m_row->kind == Silent || m_row->kind == Ended;
    }
    bool operator==(const HostCause &) const = default;

private:
    const Row *m_row;
    std::string m_name;
};

/// A host that a rollout does not wait for, or one that has failed.
struct RolloutHost {
    std::string path{}; ///< Such as "/srv/shop/web1".
    HostCause cause{};
    std::string detail{}; ///< A sentence for people; only of a failure.
    std::optional<int> exitCode{}; ///< Of the program, or of a command such as that of --verify.

    /// Also reads an entry of the attribute `refused`, which has no path.
    [[nodiscard]] static RolloutHost parse(const ConfigValue &object);
    [[nodiscard]] ConfigValue toJson() const; ///< Its keys are sorted.
    /// Returns an empty path if the change itself has failed. Then `path` names a host only for older clients.
    [[nodiscard]] std::string blamedPath() const { return cause.isOfChange() ? "" : path; }
    bool operator==(const RolloutHost &) const = default;
};

/// An entry of the attribute `refused`: why an instance does not use a version. Readers of the service see this, so it
/// has nothing of the configuration and no output of a program.
struct RefusedVersion {
    HostCause cause;
    std::string detail; ///< A fixed sentence.
    std::string version{};
    std::optional<int> exitCode{};

    [[nodiscard]] static RefusedVersion parse(const ConfigValue &object);
    bool operator==(const RefusedVersion &) const = default;
};

} // namespace nesoi
