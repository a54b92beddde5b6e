// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/reply.h"
#include "rest/access/tokenindex.h"
#include "rest/handlers/textsearch.h"
#include "store/store.h"

#include <QByteArray>
#include <QByteArrayList>

#include <chrono>
#include <deque>
#include <optional>
#include <vector>

namespace nesoi
{

/// The searches of a worker's clients. A search reads resources for some milliseconds, then the worker serves its other
/// clients, and so on. So nothing has to wait, however much there is to search.
class Searches
{
public:
    using Clock = std::chrono::steady_clock;

    /// A search reads one collection after the other.
    struct Search {
        TextSearch text;
        std::vector<QByteArray> paths; ///< Filter paths (pathfilter.h).
        TokenPointer access;
        qsizetype limit;
        Reply reply;
        Clock::time_point end; ///< When to respond with what was found.
        ResourcePath collection; ///< The current one.
        QByteArray after{}; ///< The name in this collection after which the search continues.
        QByteArray last{}; ///< The path of the last resource that was searched.
        QByteArrayList found{};
        qsizetype foundBytes = 0;

        [[nodiscard]] bool hasEnough() const;
    };

    explicit Searches(const Store &store)
        : m_store(store)
    {
    }

    void begin(Search &&search);

private:
    void continueSoon();
    void continueFirst();
    [[nodiscard]] bool read(Search &search, Clock::time_point end) const;
    [[nodiscard]] std::optional<ResourcePath> collectionAfter(const ResourcePath &collection) const;

    const Store &m_store;
    std::deque<Search> m_searches; ///< Only the first one has begun.
};

} // namespace nesoi
