// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QList>
#include <QString>

#include <algorithm>
#include <optional>

namespace nesoi
{

/// A member, as the entry node sees it (GET /cluster, docs/reference/rest-api.md).
struct MemberStatus {
    enum class State : quint8 {
        Alive,
        Suspect,
        Dead,
        Left,
        InMinority, ///< It is alive, but on the side of an entry node that is cut off.
        CutOff, ///< It is dead for the entry node, but responds to the console, and sees no majority.
        OutOfReach, ///< The same, but it sees a majority.
    };

    QByteArray id; ///< 16 hexadecimal digits.
    QString address; ///< "10.2.2.2:6553", "[::1]:6553"
    State state = State::Alive;
    double phi = 0; ///< Suspicion that the member has failed, 0…300. From 8 on, it has almost certainly failed.
    /// Seconds since its last finished comparison with another member began. Nothing: unknown, or none since its start.
    std::optional<double> comparedAgoS{};
    std::optional<double> clockOffsetMs{}; ///< The clock of this member minus that of the responding node.
    qint64 heartbeat = 0;
    qint64 generation = 0; ///< Number of its starts.
    int priority = 0;
    QString version{};
    int level = 0; ///< Which features it understands. 3: those of release 0.4.0.

    [[nodiscard]] bool isAlive() const { return state == State::Alive || state == State::InMinority; }
    /// Returns whether it takes part in the cluster, as far as the entry node knows: it is alive or suspect.
    [[nodiscard]] bool isLive() const { return isAlive() || state == State::Suspect; }
    [[nodiscard]] bool isBeyondPartition() const { return state == State::CutOff || state == State::OutOfReach; }
    bool operator==(const MemberStatus &) const = default;
};

/// What a member's last comparison with another member says about its data.
enum class Comparison : quint8 {
    Recent, ///< The member is up to date.
    Old, ///< The member lags.
    Unknown, ///< It is not known whether the member is up to date.
    NotNeeded, ///< The member is the only live one, is dead, or has left.
};

/// The cluster as one node sees it.
struct ClusterStatus {
    static constexpr double maxComparedAgoS = 60; ///< A member with an older comparison lags.

    QString cluster; ///< Name of the cluster.
    QByteArray self; ///< Id of the node that sent this status.
    QByteArray leader; ///< Id of the leader. Empty: there is none at present, or the node is cut off.
    QList<MemberStatus> members{}; ///< Ordered by id.
    bool isOpen = false; ///< The node has no cluster key, so everybody may read and change everything.
    bool isCutOff = false; ///< The node sees no majority of the members, or has never met its seeds.
    bool isStale = false; ///< The disk of the node refuses writes, or the node is catching up with the others.
    /// Ids of the declared voters. Empty: none are declared. Nothing: the node is too old to say.
    std::optional<QList<QByteArray>> voters{};
    QList<QByteArray> outgoingVoters{}; ///< They count until the change that takes their vote is complete.
    bool areVotersChanging = false;

    [[nodiscard]] bool mayBeOutdated() const { return isCutOff || isStale; }

    /// Compat(0.3.0): returns whether a live node lacks waves, urgent rollouts and the reports of health checks.
    [[nodiscard]] bool hasOldNodes() const
    {
        return std::ranges::any_of(members, [](const MemberStatus &node) { return node.isLive() && node.level < 3; });
    }

    /// Returns whether there is nothing to compare with.
    [[nodiscard]] bool hasSingleMember() const { return std::ranges::count_if(members, &MemberStatus::isLive) <= 1; }

    [[nodiscard]] Comparison comparisonOf(const MemberStatus &member) const
    {
        if (member.isBeyondPartition() || (member.isLive() && isCutOff) || (member.id == self && isStale))
            return Comparison::Unknown;
        if (!member.isLive() || hasSingleMember())
            return Comparison::NotNeeded;
        if (!member.comparedAgoS)
            return Comparison::Unknown;
        return *member.comparedAgoS > maxComparedAgoS ? Comparison::Old : Comparison::Recent;
    }

    /// Returns whether the member lags, or that is unknown.
    [[nodiscard]] bool mayLag(const MemberStatus &member) const
    {
        const Comparison comparison = comparisonOf(member);
        return comparison == Comparison::Old || comparison == Comparison::Unknown;
    }

    bool operator==(const ClusterStatus &) const = default;
};

} // namespace nesoi
