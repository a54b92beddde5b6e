// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/rolloutstate.h"
#include "resource/document.h"
#include "store/record.h"

#include <QByteArray>

#include <optional>
#include <vector>

namespace nesoi
{

[[nodiscard]] QByteArrayView rolloutStateName(RolloutState state); ///< Such as "taken-back".
/// Returns Rollout::base in the text of a rollout without parsing all of it, or nothing if it is unknown.
[[nodiscard]] std::optional<RecordVersion> rolloutBaseOf(QByteArrayView text);

/// A host that a rollout does not wait for, or the host that has ended it.
struct RolloutHost {
    QByteArray path;
    QByteArray cause;
    QByteArray detail{}; ///< Only of a failure.

    bool operator==(const RolloutHost &) const = default;
};

using RolloutSteps = std::vector<std::vector<ResourcePath>>; ///< The hosts that each step adds.

/// The record /app/NAME/rollout: a candidate for an application, and how far it has come (docs/internals/rollouts.md).
///
/// The time of each record is that of the start plus a rank, which grows with step and state. So "the newest write
/// wins" never takes a rollout backwards. All times are microseconds, and moments are cluster time.
struct Rollout {
    static constexpr int maxSteps = 100;
    static constexpr qint64 rankSpan = 1000; ///< All ranks are below this.
    static constexpr qint64 maxDuration = qint64(7) * 24 * 3600 * 1'000'000; ///< Of bake and timeout.
    static constexpr qint64 defaultTimeout = 60'000'000;

    Document candidate; ///< The application as it will be, without its time.
    qint64 startedAt = 0;
    RecordVersion base{}; ///< Of the application that the candidate replaces.
    RolloutState state = RolloutState::Running;
    int step = 1; ///< The hosts of this many steps try the candidate.
    RolloutSteps steps{};
    std::vector<RolloutHost> skipped{};
    qint64 bake = 0;
    std::optional<qint64> timeout{};
    QByteArray client{}; ///< Who has started it.
    QByteArray reason{};
    std::optional<RolloutHost> failure{};
    qint64 endedAt = 0; ///< Valid if hasEnded().
    CanonicalObject otherMembers{}; ///< What later releases have added.

    /// Returns nothing if the record is no rollout that this release can continue.
    [[nodiscard]] static std::optional<Rollout> parse(const Record &record);
    /// Returns the text of the record, and its time in Document::ticks.
    [[nodiscard]] Document print() const;

    [[nodiscard]] ResourcePath path() const { return candidate.path.part(ResourceKind::Rollout); }
    [[nodiscard]] QByteArray version() const; ///< The time of the start, written like updated_at.
    [[nodiscard]] bool hasEnded() const { return state > RolloutState::Promoting; }
    /// Returns whether this version of the application has the content of the candidate.
    [[nodiscard]] bool isCandidate(const Record &application) const;
};

} // namespace nesoi
