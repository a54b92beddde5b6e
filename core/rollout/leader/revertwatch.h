// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/refusals.h"
#include "rollout/leader/leaderwrites.h"

#include <array>
#include <functional>
#include <future>
#include <map>
#include <optional>
#include <vector>

namespace nesoi
{

/// Searches the history for the version that a record has replaced. The result is null if it is missing.
using FindReplaced = std::function<std::future<RecordPointer>(const Record &record)>;

/// Why a version is not reverted although most instances have refused it.
enum class RevertObstacle : quint8 { Revert, OtherVersion, Change, History, Secret, Schema, OtherApplication };
inline constexpr std::array revertObstacleNames{"revert", "other-version", "change",           "history",
                                                "secret", "schema",        "other-application"};

struct BlockedRevert {
    RecordPointer application;
    RevertObstacle obstacle;
};

/// The leader's work for Policy::autoRevert: it stores the previous version of an application again when most instances
/// have returned to it (docs/internals/rollouts.md).
///
/// It acts on a finding when it makes it for the second time, after it has heard from a majority. Times are
/// microseconds. Not thread-safe.
class RevertWatch
{
public:
    /// Between the two findings. Instances that are only restarting have no host, and get this time to come back.
    static constexpr qint64 settleTime = 5'000'000;

    struct Step {
        std::vector<LeaderWrites> reverts{};
        bool needsHorizon = false;
    };

    RevertWatch(const Store &store, IsHostAlive isAlive, CheckCandidate check, FindReplaced findReplaced);

    void noticeHost(const Record &host); ///< Call it after a change of a host that mayHaveRefusals().
    void noticeAll(); ///< Call it when the node begins to lead, and after a change of a policy.
    void clear() { m_watches.clear(); }
    [[nodiscard]] bool isBusy() const { return !m_watches.empty(); }
    /// Call it regularly while it isBusy(). now, heardMajorityAt: by a steady clock.
    [[nodiscard]] Step advance(qint64 now, qint64 heardMajorityAt, qint64 clusterNow);
    [[nodiscard]] std::vector<BlockedRevert> blocked() const;

private:
    struct Finding {
        std::vector<RecordPointer> refused{}; ///< The application, then those that are reverted with it.
        std::optional<RevertObstacle> obstacle{};

        bool operator==(const Finding &) const = default;
    };
    struct Search {
        RecordPointer stored{};
        std::future<RecordPointer> pending{};
        std::optional<RecordPointer> replaced{}; ///< The last result.
        qint64 repeatAt = 0;
    };
    struct Watch {
        qint64 dueAt = 0;
        std::optional<Finding> finding{};
        bool isConfirmed = false;
        Search search{};
    };
    /// One application, judged without its companions.
    struct Case {
        RecordPointer stored{};
        RefusalTally tally{};
        std::vector<ResourcePath> companions{};
        std::optional<RevertObstacle> obstacle{};
        LeaderWrites revert{}; ///< Without a write unless the revert is due and possible.
    };
    struct Pass {
        qint64 now;
        qint64 clusterNow;
        std::map<ResourcePath, Case> cases{};
        RefusalRule::Cache rules{};
    };

    [[nodiscard]] RecordPointer findCovered(const ResourcePath &application) const;
    [[nodiscard]] std::optional<Finding> examine(const ResourcePath &application, Pass &pass, LeaderWrites &reverts);
    [[nodiscard]] const Case &caseOf(const ResourcePath &application, Pass &pass);
    [[nodiscard]] std::optional<RevertObstacle> prepareRevert(Case &refused, Pass &pass);
    [[nodiscard]] std::optional<RecordPointer> replacedBy(const RecordPointer &stored, qint64 now);

    const Store &m_store;
    const IsHostAlive m_isAlive;
    const CheckCandidate m_check; ///< May be null.
    const FindReplaced m_findReplaced;
    std::map<ResourcePath, Watch> m_watches; ///< The applications whose RefusalTally is open.
};

} // namespace nesoi
