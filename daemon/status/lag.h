// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "status/instanceindex.h"

#include <map>
#include <optional>

namespace nesoi
{

/// Measures how long the outdated instances of one application have gone without progress. A new write does not start
/// that time again. Times and versions are microseconds since 1970.
///
/// Threads: one.
class Lag
{
public:
    /// The oldest write that has not reached the instances with some version.
    struct Backlog {
        qint64 version = 0;
        qint64 noticedAt = 0;
    };

    /// Returns whether an outdated instance waits for its turn, or has it.
    [[nodiscard]] static bool isInTurns(const ReportedVersions &versions, const Record &application);

    /// candidate: the version of the running rollout, or 0.
    void update(const Record &application, qint64 candidate, const InstanceIndex::Groups &groups, qint64 now);

    [[nodiscard]] bool isEmpty() const { return m_backlogs.empty(); }
    /// Returns when another instance last got the stored version.
    [[nodiscard]] qint64 progressAt() const { return m_progressAt; }
    /// Returns nothing unless the instances with this version have missed more writes than the last one.
    [[nodiscard]] std::optional<Backlog> backlogOf(qint64 used) const;

private:
    qint64 m_version = 0; ///< The stored one
    qint64 m_passed = 0; ///< The highest number of instances that have run it
    qint64 m_progressAt = 0;
    std::map<qint64, Backlog> m_backlogs; ///< By the versions that outdated instances use
};

} // namespace nesoi
