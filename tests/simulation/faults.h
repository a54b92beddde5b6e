// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "timeline.h"

#include <QByteArrayView>
#include <QFlags>

#include <array>
#include <optional>
#include <utility>
#include <vector>

namespace nesoi::simulation
{

/// The kinds of faults in a run.
enum class Fault : quint32 {
    Loss = 1 << 0,
    Duplicate = 1 << 1,
    Reorder = 1 << 2,
    Delay = 1 << 3, ///< Everything is late by up to 2 s, for a while.
    Partition = 1 << 4, ///< Into two or more parts.
    OneWay = 1 << 5, ///< A link carries one way only, or all links between two sides do.
    Crash = 1 << 6, ///< A node crashes and stays down for a while. Unsynced data may be lost.
    Restart = 1 << 7, ///< A node crashes and restarts at once.
    Backup = 1 << 8, ///< A node comes back with an older state of its data file.
    Absence = 1 << 9, ///< A node is down or cut off for longer than the tombstone grace.
    Skew = 1 << 10, ///< Wall clocks are off for a while, some by years.
    Jump = 1 << 11, ///< Wall clocks jump either way.
    Join = 1 << 12, ///< New nodes come.
    Leave = 1 << 13, ///< Nodes shut down cleanly; some come back.
    WrongClock = 1 << 14, ///< One wall clock is always off, and jumps.
    Disk = 1 << 15, ///< A node's disk refuses all writes for a while.
    Replace = 1 << 16, ///< A node comes back with an empty data file.
    Blackout = 1 << 17, ///< All nodes crash at once.
    Copy = 1 << 18, ///< A new node starts with a copy of another one's data file.
    Remove = 1 << 19, ///< An administrator removes a member that a node considers dead. It may still run.
    Turnover = 1 << 20, ///< As Replace, and within seconds the new node or all nodes go down, or it is replaced again.
    BlockedTcp = 1 << 21, ///< The connections of a node time out for a while, but its datagrams pass.
    SlowDisk = 1 << 22, ///< Each sync of a node takes up to 3 s, for a while.
    Link = 1 << 23, ///< Some links break for a while, but all nodes stay connected through others.
};
Q_DECLARE_FLAGS(Faults, Fault)
Q_DECLARE_OPERATORS_FOR_FLAGS(Faults)

struct FaultName {
    QByteArrayView name;
    Fault fault;
};
extern const std::array<FaultName, 24> faultNames;

/// Parses "loss,crash", "all" or "none". Returns nothing if a name is unknown.
[[nodiscard]] std::optional<Faults> faultsFromText(QByteArrayView text);
[[nodiscard]] QByteArray toText(Faults faults);
/// Returns two to four kinds. A run with few kinds has many faults of each, and so reaches states that a run with all
/// kinds seldom does (Groce et al., "Swarm Testing", 2012).
[[nodiscard]] Faults chooseSwarm(quint64 seed);

/// One step of a schedule. Its effect does not depend on the random numbers that the rest of the run has used.
struct ScheduledFault {
    VirtualTime at = 0;
    std::optional<Fault> fault{}; ///< Nothing: the operator changes the voters.
    int node = 0; ///< The step is skipped if this node is down.
    quint64 seed = 0; ///< Chooses the details, such as the duration.
};
using Schedule = std::vector<ScheduledFault>;

} // namespace nesoi::simulation
