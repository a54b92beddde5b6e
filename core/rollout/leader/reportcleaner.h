// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rollout/leader/leaderwrites.h"
#include "store/store.h"

#include <functional>
#include <map>
#include <vector>

namespace nesoi
{

/// The leader's work of deleting the reports of hosts. A report stays while a rollout or a rollback that it names is
/// running, even if its host is gone. If it names no rollout that the leader knows, it stays as long as its host.
/// A health report stays for its ttl, or until its service has maxExitReports newer ones of the same kind.
///
/// Like the RolloutDriver, it acts only after it has heard from a majority. Times are microseconds of a steady clock.
/// Not thread-safe.
class ReportCleaner
{
public:
    /// The delay after notice(), because a report may reach the leader before its rollout or its host.
    static constexpr qint64 grace = 10'000'000;

    /// Returns whether the leader still works on a rollout or on its rollback.
    using IsWatched = std::function<bool(const ResourcePath &rollout)>;
    struct Step {
        std::vector<LeaderWrites> deletions{};
        bool needsHorizon = false;
    };

    ReportCleaner(const Store &store, IsWatched isWatched);

    /// Adds deletions to the leader's own last write for a rollout: those of its reports that no other rollout needs.
    void deleteReportsOf(const ResourcePath &rollout, LeaderWrites &move) const;

    void notice(const ResourcePath &report, qint64 now); ///< Call it after a change of a report or of its host.
    void noticeEnd(const ResourcePath &rollout, qint64 now); ///< Call it when a rollout is no longer watched.
    void clear();
    [[nodiscard]] bool isBusy() const { return !m_dueAt.empty(); }
    /// Call it regularly while it isBusy().
    [[nodiscard]] Step advance(qint64 now, qint64 heardMajorityAt);

private:
    enum class Need : quint8 { Over, Unknown, Needed }; ///< Of several rollouts, the highest value counts.

    /// ended: the path of an application whose rollout counts as over; may be empty.
    [[nodiscard]] Need needFor(const Record &report, std::string_view ended = {}) const;
    [[nodiscard]] Need needOfRollout(std::string_view application, std::string_view version) const;
    [[nodiscard]] bool isObsolete(const Record &report) const;
    void limitExitReports(const ResourcePath &service, qint64 now);

    const Store &m_store;
    const IsWatched m_isWatched;
    std::map<ResourcePath, qint64> m_dueAt; ///< When to examine each report that may have become obsolete.
    std::set<ResourcePath> m_servicesWithExits; ///< They have got such reports since the last advance().
};

} // namespace nesoi
