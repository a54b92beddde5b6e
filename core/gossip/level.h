// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/member.h"
#include "resource/problem.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>
#include <span>

namespace nesoi
{

/// The level of this version. A level says what a member understands, and includes all lower ones:
///  0. Release 0.1.0. It speaks only wire format 2.
///  1. Speaks wire format 3. Stores unknown kinds of records and unknown fields, and passes them on.
///  2. Gives the instances of a rollout their turns, and reads their reports. Checks schemas of draft 2020-12.
///     Knows keep-alives, and tokens with `trust`, `quota` or previous secrets.
///  3. Keeps the floors of services. Knows health reports, acknowledgements and sites.
///  4. Knows the states of instances in health reports, and declared voters.
///  5. Counts only the `services` of a policy in rollouts and reverts. Orders turns by TurnOrder::LongestWait.
///     Passes on the calls of other members (Detours). Checks folders.
///     Knows web-hooks for prefixes, and their `nesoi_authorization`.
constexpr int currentLevel = 5;
constexpr int keepAliveLevel = 2;
constexpr int identityLevel = 2;
constexpr int siteLevel = 3; ///< Waves, and patches in all formats and in rollouts.
constexpr int safeguardLevel = 3; ///< Floors, reverts, retries, urgent rollouts, and the ban on untested changes.
constexpr int instanceStateLevel = 4;
constexpr int votersLevel = 4;
constexpr int turnOrderLevel = 5;
constexpr int detourLevel = 5;
constexpr int folderLevel = 5;
constexpr int hookAuthorizationLevel = 5;

/// How much of the cluster's data a node has.
enum class DataState : quint8 {
    Complete, ///< Its data file has been compared once, or has begun the cluster.
    None, ///< It has a new data file, and has seen no sign of a cluster with data.
    Partial, ///< It has found a cluster with data, and has not finished its first comparison.
};

/// What MemberDetails::version contains.
struct VersionAndLevel {
    QByteArray version; ///< Of the software.
    int level = 0; ///< 0…999.
    DataState data = DataState::Complete; ///< Level 0 cannot tell another one.

    /// Accepts any text. Without a suffix such as " L1", the level is 0.
    [[nodiscard]] static VersionAndLevel parse(const QByteArray &text);
    /// Returns a text of at most 32 bytes, such as "0.2.0 L1" or "0.2.0 new L1". The version is shortened if necessary.
    [[nodiscard]] QByteArray toText() const;

    bool operator==(const VersionAndLevel &) const = default;
};

/// Whether checkLevel() counts the members that have left.
enum class LeftMembers : quint8 { Ignore, Count };

/// Returns why a client cannot use a feature yet, or nothing if all members have the level that it needs. Dead members
/// count, because they may return. A member whose level is not known yet does not: it is just joining, and an old node
/// may also join a moment later.
/// feature: begins the sentence, such as "/app/shop/schema".
[[nodiscard]] std::optional<Problem> checkLevel(std::span<const Member> members, int level, QByteArrayView feature,
                                                LeftMembers left = LeftMembers::Ignore);
/// The same for keep-alives.
[[nodiscard]] std::optional<Problem> checkKeepAliveLevel(std::span<const Member> members);

} // namespace nesoi
