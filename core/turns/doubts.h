// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/turns/turnplace.h"
#include "instances/instances.h"

namespace nesoi
{

/// An instance that has begun to fail much later than another one probably has another cause.
[[nodiscard]] constexpr bool isSameOutage(qint64 failsSince, qint64 otherFailsSince)
{
    return failsSince < otherFailsSince + 15'000'000;
}

/// What the instances of one application in one service and site have found out about failing health checks. One of
/// them tries the earlier version for all (docs/internals/turns.md).
class Doubts
{
public:
    /// Call it for each instance.
    void count(const Instance &instance, const ReportedVersions &versions, std::optional<DoubtState> doubt);
    /// Then call this for each one with a doubt, in the order of their names.
    void nominate(const Instance &instance, DoubtState doubt);

    [[nodiscard]] DoubtAdvice adviceFor(const Instance &instance, const ReportedVersions &versions,
                                        std::optional<DoubtState> doubt) const;
    /// Returns whether instances may be about to fall back.
    [[nodiscard]] bool isOpen() const { return m_isComparing || m_scout; }

private:
    [[nodiscard]] bool isExcused(const Instance &instance) const;

    size_t m_instances = 0;
    bool m_isComparing = false;
    std::optional<qint64> m_working; ///< The oldest version with which an instance serves after a refusal.
    std::optional<qint64> m_excusedSince; ///< The start of the last failure that the earlier version has not ended.
    std::optional<std::pair<DoubtState, ResourcePath>> m_scout; ///< The next one to compare.
};

} // namespace nesoi
