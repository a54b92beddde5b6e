// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/hybridclock.h"
#include "store/storagelimits.h"
#include "store/store.h"
#include "store/writerequest.h"

#include <QHash>

#include <functional>
#include <span>
#include <vector>

namespace nesoi
{

/// The outcome of a write and the listener that receives it.
struct WriteReply {
    WriteListener *listener;
    WriteOutcome outcome;
};

/// Calls each listener once, with all its outcomes.
void sendReplies(std::vector<WriteReply> &&replies);

/// What a client has asked for with a condition that does not hold.
enum class RefusedRequest : quint8 {
    Write,
    Check, ///< It only asks whether a write would be accepted.
    DependentWrite, ///< The condition belongs to another write of the same batch request.
};
/// Returns the 412 Problem for a condition about this path.
[[nodiscard]] Problem preconditionFailed(const ResourcePath &path, RefusedRequest request = RefusedRequest::Write);

/// Returns whether the request repeats what a host is.
[[nodiscard]] bool isHeartbeat(const WriteRequest &request, const Store &store);
/// Returns whether the request only refreshes a host with a ttl.
[[nodiscard]] bool onlyRefreshes(const WriteRequest &request, const Store &store);

/// Returns what a disk needs to have a write: its record, and with the deletion of a token also the revocation.
[[nodiscard]] std::vector<RecordPointer> recordsOf(const WriteOutcome &outcome);

/// Returns the time of the record that reverts a version of an application: the next one with another `updated_at`. A
/// Batch keeps it free, so each write that follows the version wins against the revert, whatever its clock says.
[[nodiscard]] HybridTime timeOfRevert(const Record &application);

/// Writes that go to disk in one transaction. Each of them sees those before it.
class Batch
{
public:
    struct Context {
        const Store &store;
        HybridClock &clock;
        qint64 now; ///< The cluster's time, in microseconds since 1970.
        NodeId author; ///< Of clients' writes.
        qint64 maxStorage; ///< See StorageLimits.
        MemoryUse memory{};
        bool acceptsTokens = false; ///< The node has a cluster key.
        bool acceptsOpenSecrets = false; ///< It stores secrets even without one.
        bool isDiskFailing = false;
        std::vector<RecordPointer> owed{}; ///< promised() of the previous batch if it has failed. They are added first.
    };
    using Job = std::function<void(Batch &)>;

    explicit Batch(const Context &context);

    /// Adds a client's write, or refuses it.
    void add(WriteRequest &&request);
    /// Adds another node's record if it is newer than the local one.
    void add(const RecordPointer &record);

    /// Like add(), but returns the outcome. It is valid only if the batch is committed.
    [[nodiscard]] WriteOutcome decide(WriteRequest &request);
    /// Like decide(), but only makes the record, and adds nothing. No other write gets its version.
    [[nodiscard]] WriteOutcome draft(WriteRequest &request);
    /// Adds the records of an earlier draft() that are newer than the local ones.
    void addDraft(const WriteOutcome &draft);

    /// Adds the records that follow from the versions of tokens in the batch, also from outdated ones
    /// (deriveRevocations()). Call it last. others: further versions, such as those in the data file.
    void addRevocations(std::span<const RecordPointer> others = {});
    /// The records that addRevocations() has added. They are the last ones of records().
    [[nodiscard]] const std::vector<RecordPointer> &derived() const { return m_derived; }

    /// Returns whether other members may be told of these added records before the commit, so that their disks work
    /// at the same time. If so, no later batch is without them, even if this one fails.
    [[nodiscard]] bool promise(std::span<const RecordPointer> records);
    [[nodiscard]] const std::vector<RecordPointer> &promised() const { return m_promised; }

    /// Returns the record or tombstone that a path has after the writes so far.
    [[nodiscard]] RecordPointer current(const ResourcePath &path) const;

    [[nodiscard]] bool isEmpty() const { return m_records.empty(); }
    [[nodiscard]] size_t requests() const { return m_replies.size(); } ///< Of add(), refused ones included.
    [[nodiscard]] size_t writes() const { return m_writes; } ///< Writes of clients that were not refused.
    [[nodiscard]] size_t refused() const { return m_refused; }
    [[nodiscard]] size_t merged() const { return m_merged; } ///< Records of other nodes that were newer.
    [[nodiscard]] quint64 stale() const { return m_stale; } ///< Records of other nodes that were not newer.
    [[nodiscard]] StorageLimits::Shortage shortage() const { return m_limits.shortage(); }

    /// The records to write, in order; not shared with any other thread yet.
    [[nodiscard]] const std::vector<Record *> &records() const { return m_records; }

    /// Answers all requests with this problem, because writing the batch failed.
    void fail(const Problem &problem);

    [[nodiscard]] std::vector<WriteReply> takeReplies() { return std::move(m_replies); }

private:
    [[nodiscard]] WriteOutcome check(WriteRequest &request, QByteArray &fields);
    [[nodiscard]] std::optional<Problem> refusal(const WriteRequest &request, const RecordPointer &live) const;
    [[nodiscard]] Result<QByteArray, Problem> fitIntoLimits(const WriteRequest &request, const RecordPointer &current);
    [[nodiscard]] Record *makeRecord(WriteRequest &request, const RecordPointer &current, QByteArray fields);
    bool appendIfNewer(const RecordPointer &record);
    RecordPointer append(Record *record);

    const Context m_context;
    StorageLimits m_limits; ///< Counts the writes and drafts of clients.
    size_t m_writes = 0;
    size_t m_refused = 0;
    size_t m_merged = 0;
    quint64 m_stale = 0;
    std::vector<WriteReply> m_replies;
    std::vector<Record *> m_records;
    std::vector<RecordPointer> m_owned; ///< Owns the records of m_records.
    std::vector<RecordPointer> m_seenBelowTokens; ///< Added records, and those that were not newer.
    std::vector<RecordPointer> m_derived;
    std::vector<RecordPointer> m_promised;
    QHash<ResourcePath, RecordPointer> m_pending; ///< The current record of a path once the batch is committed.
};

} // namespace nesoi
