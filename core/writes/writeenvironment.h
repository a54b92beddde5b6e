// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/member.h"
#include "store/batch.h"
#include "writes/writeroster.h"

#include <functional>

namespace nesoi
{

/// What WriteCoordinator and its parts need from their node. None of the functions calls back before it returns.
struct WriteEnvironment {
    using Done = std::function<void(bool isOnDisk)>;

    quint64 cluster = 0; ///< clusterHash().
    qsizetype mtu = 0; ///< GossipSettings::mtu.
    quint64 firstNumber = 0; ///< Of calls. Random, so that no other process uses the same numbers.
    std::function<MonotonicMs()> now;
    std::function<qint64()> clusterTime; ///< In microseconds since 1970.
    std::function<void()> measureClocks; ///< GossipNode::measureClocks().
    std::function<const WriteRoster &()> roster;
    /// Runs a job, perhaps on another thread. Jobs and their done run in the order of the calls.
    std::function<void(Batch::Job job, Done done)> addToBatch;
    /// For a job: runs a task on the thread of WriteCoordinator, before the job's done.
    std::function<void(std::function<void()> task)> post;
    std::function<Problem()> storageProblem; ///< Why the last batch is not on disk.
    std::function<void(const RecordPointer &record)> push; ///< GossipNode::push().
    /// Stores a version that was replaced before this node could store it.
    std::function<void(const RecordPointer &record)> keepInHistory;
};

} // namespace nesoi
