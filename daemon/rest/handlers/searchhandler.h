// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthandler.h"
#include "rest/access/tokenindex.h"
#include "rest/handlers/textsearch.h"
#include "rest/target.h"
#include "store/store.h"

#include <QByteArray>
#include <QByteArrayList>

#include <chrono>
#include <deque>
#include <optional>
#include <vector>

namespace nesoi
{

class HttpWorker;

/// Handles GET /search. A search reads resources for some milliseconds, then the worker serves its other clients, and
/// so on. So nothing has to wait, however much there is to search.
class SearchHandler
{
public:
    SearchHandler(const Store &store, HttpWorker &worker);

    /// Returns a response if the request is invalid. Otherwise the response follows later. fields: its header fields.
    [[nodiscard]] std::optional<Response> begin(const Request &request, const Target &target,
                                                const TokenPointer &access, const QByteArray &fields);
    /// Continues the oldest search for some milliseconds. Wakes the worker if there is more to do.
    void continueFirst();
    void clientDisconnected(quint64 token);

private:
    using Clock = std::chrono::steady_clock;

    /// A search reads one collection after the other.
    struct Search {
        TextSearch text;
        std::vector<QByteArray> paths; ///< Filter paths (pathfilter.h).
        TokenPointer access;
        qsizetype limit;
        quint64 token; ///< Request::token.
        QByteArray fields;
        Clock::time_point end; ///< When to respond with what was found.
        ResourcePath collection; ///< The current one.
        QByteArray after{}; ///< The name in this collection after which the search continues.
        QByteArray last{}; ///< The path of the last resource that was searched.
        QByteArrayList found{};
    };
    [[nodiscard]] bool read(Search &search, Clock::time_point end) const;
    [[nodiscard]] std::optional<ResourcePath> collectionAfter(const ResourcePath &collection) const;

    const Store &m_store;
    HttpWorker &m_worker;
    std::deque<Search> m_searches; ///< Only the first one has begun.
};

} // namespace nesoi
