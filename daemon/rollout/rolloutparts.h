// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutpart.h"
#include "resource/resourcepath.h"
#include "store/store.h"

#include <QByteArray>

#include <cstddef>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace nesoi
{

/// Finds the part of a host in a stored rollout. It parses each record of a rollout and of its turns once, when the
/// first host asks.
///
/// Threads: any.
class RolloutParts
{
public:
    struct Found {
        RolloutPart part;
        std::shared_ptr<const std::string> candidate; ///< As compact JSON.
    };

    explicit RolloutParts(const Store &store);

    /// Returns nothing if there is no such rollout.
    [[nodiscard]] std::optional<Found> find(const ResourcePath &rollout, const QByteArray &host) const;
    /// Returns the hosts of the steps from the index `begin` up to, but without, `end`.
    [[nodiscard]] std::vector<QByteArray> hostsBetween(const ResourcePath &rollout, size_t begin, size_t end) const;

private:
    struct Parsed {
        RecordPointer record;
        RecordPointer turns;
        std::unique_ptr<RolloutSeats> seats;
        std::shared_ptr<const std::string> candidate;
    };

    /// Returns null if there is no such rollout. The caller holds the mutex.
    [[nodiscard]] const Parsed *parse(const ResourcePath &rollout) const;

    const Store &m_store;
    mutable std::mutex m_mutex; ///< Guards what follows.
    mutable std::map<ResourcePath, Parsed> m_parsed;
    mutable size_t m_sweepSize = 0; ///< Beyond this size, the entries of outdated records are removed.
};

} // namespace nesoi
