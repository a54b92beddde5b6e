// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthandler.h"
#include "http/target.h"
#include "live/eventbuffer.h"
#include "resource/problem.h"
#include "rest/access/tokenindex.h"
#include "result.h"

#include <QByteArray>

#include <tuple>
#include <vector>

namespace nesoi
{

/// The changes that a client of GET /events wants to receive.
struct EventFilter {
    static constexpr size_t maxPaths = 16;

    std::vector<QByteArray> paths; ///< Filter paths (pathfilter.h): sorted, unique, never empty.
    bool refreshes = false; ///< Include hosts that were merely refreshed.
    TokenPointer access{}; ///< The client's token: only what it may read.

    /// Reads ?path= and ?refreshes=. Returns a 400 Problem if one is invalid.
    [[nodiscard]] static Result<EventFilter, Problem> of(const Target &target);

    [[nodiscard]] bool wants(const LiveEvent &event) const;
    /// Returns the same for an event at one of the paths.
    [[nodiscard]] bool wantsAtPath(const LiveEvent &event) const
    {
        return (refreshes || !event.isRefresh) && mayRead(access, event.record->pathText());
    }

    /// An arbitrary order, for maps.
    bool operator<(const EventFilter &other) const
    {
        return std::tie(paths, refreshes, access) < std::tie(other.paths, other.refreshes, other.access);
    }
};

} // namespace nesoi
