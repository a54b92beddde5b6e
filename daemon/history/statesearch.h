// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/networkaddress.h"
#include "history/versionsource.h"
#include "resource/problem.h"
#include "resource/rules.h"
#include "storage/historybounds.h"
#include "store/exportdocument.h"

#include <QByteArray>
#include <QByteArrayList>

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace nesoi
{

class HistoryAccess;

/// Selects applications, hosts and web-hooks as they were at a time.
struct StateQuery {
    std::vector<QByteArray> paths; ///< Filter paths (pathfilter.h), sorted.
    AccessRules access; ///< Of the client.
    HybridTime at;
    bool isPartial = false; ///< The client accepts gaps.

    /// Removes the first of these records. Returns null in its place if it is not selected.
    [[nodiscard]] RecordPointer takeFirst(ExportRecords &records) const;
};

/// Where the text of a resource at a time is. There may be millions, so it is small.
struct TextPlace {
    enum Kind : quint8 { Absent, Missing, InRow, Named };

    quint64 kind : 2 = Absent; ///< Absent: the resource did not exist.
    quint64 source : 12 = 0; ///< Index in StatePlan::sources.
    quint64 number : 50 = 0; ///< InRow: VersionRow::sequence. Named: index in StatePlan::named.
};

/// Resources below a path may be missing, and their names are not known.
struct GeneralGap {
    QByteArray path;
    QByteArray reason; ///< For programs.
    QByteArray sentence; ///< For people.
};

/// How to print a state of the past.
struct StatePlan {
    ExportRecords records; ///< The current records and tombstones at one moment.
    /// One for each selected record that has changed since the time, in the same order.
    std::deque<TextPlace> places{};
    std::deque<VersionSource> sources{}; ///< This node first.
    std::deque<VersionRow> named{}; ///< Versions of members that only find texts by name.
    std::vector<GeneralGap> gaps{};
};

/// Finds out which version each resource had at a time, which node has its text, and what is missing.
///
/// The version at a time is the newest one up to this time that any node has. Each version names the one that it has
/// replaced. So there is a gap if a later version names a newer one up to this time. There is also a gap if the first
/// known version after this time names another one after it, because it is unknown what that one replaced.
///
/// Data files have no index of paths. So each node scans its file once for a batch of changed resources. This bounds
/// the memory.
///
/// Threads: "history". A shared pointer must own it.
class StateSearch : public std::enable_shared_from_this<StateSearch>
{
public:
    /// Returns about how much memory a search and the printing of its plan need. records: in the store.
    [[nodiscard]] static qint64 memoryFor(qint64 records);

    /// Called once, with the plan or with the reason why the client cannot get what it has asked for.
    using Done = std::function<void(Result<std::shared_ptr<StatePlan>, Problem> &&)>;
    StateSearch(HistoryAccess &access, StateQuery query, Done done);
    void start();

private:
    /// What is known about a resource that has changed since the time.
    struct Changed {
        RecordPointer current;
        RecordVersion found{}; ///< The newest known version up to the time.
        TextPlace place{}; ///< Of that version.
        HybridTime named{}; ///< The newest time up to the time that a later version has replaced.
        HybridTime next; ///< Of the first known version after the time.
        bool isNextKnown = false; ///< Otherwise only a refresh has named that version.
        bool isNextAfterGap = false; ///< That version has replaced one after the time.

        void noteLater(HybridTime time, HybridTime replaces, HybridTime at);
        [[nodiscard]] bool hasGap() const { return !isNextKnown || isNextAfterGap || named > found.time; }
    };

    void collectBatch();
    [[nodiscard]] RowFilter filterOfBatch() const;
    [[nodiscard]] std::vector<QByteArray> pathsOfBatch() const;
    void askMoreSources();
    void scan(size_t source, int timeoutMs);
    void note(size_t source, VersionRow &&row);
    void endBatch();
    void finish();
    [[nodiscard]] bool isBeforeFirstWrite() const;
    [[nodiscard]] std::vector<GeneralGap> generalGaps() const;
    [[nodiscard]] Problem refusal() const;

    HistoryAccess &m_access;
    const StateQuery m_query;
    const Done m_done;
    const bool m_isReady; ///< This node was ready before it took the records.
    const std::shared_ptr<StatePlan> m_plan;
    ExportRecords m_rest; ///< The records after this batch.
    std::vector<Changed> m_batch; ///< In the order of the paths.
    size_t m_askedSources = 0; ///< For this batch.
    size_t m_scansInFlight = 0;
    std::vector<bool> m_hasFailed; ///< For each source. It is not asked again.
    QByteArrayList m_silent; ///< Addresses of the members that are dead or have failed.
    HistoryBounds m_bounds;
    qint64 m_missing = 0; ///< Number of resources with a gap.
    QByteArrayList m_firstMissing; ///< Some of their paths.
};

} // namespace nesoi
