// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutturns.h"
#include "resource/resourcepath.h"
#include "rest/read.h"
#include "store/record.h"

#include <QByteArray>

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace nesoi
{

/// The long polls that wait for a host's part of a rollout (Read::rolloutHost). It finds those that a change concerns,
/// so that a batch costs no more than its own hosts.
///
/// Threads: the worker's.
class RolloutWaits
{
public:
    /// See RolloutParts::hostsBetween().
    using HostsBetween = std::function<std::vector<QByteArray>(const ResourcePath &rollout, size_t begin, size_t end)>;

    explicit RolloutWaits(HostsBetween hostsBetween);

    /// Both ignore other reads.
    void add(quint64 token, const Read &read);
    void remove(quint64 token, const Read &read);
    /// Adds the reads whose part this record may have changed. Call it for all changes, in their order.
    void findConcerned(const RecordPointer &record, std::set<quint64> &tokens);

private:
    struct Waits {
        std::set<std::pair<QByteArray, quint64>> byHost;
        std::optional<RolloutTurns> turns; ///< The last ones that have come while there were reads.
    };

    HostsBetween m_hostsBetween;
    std::map<ResourcePath, Waits> m_byApplication;
};

} // namespace nesoi
