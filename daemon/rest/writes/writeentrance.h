// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/schemas/schemachecker.h"
#include "rest/writes/pendingwrite.h"
#include "storage/writer.h"

#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <vector>

namespace nesoi
{

class WriteService;

/// The one way from a client's request to the Writer. Handlers have no other: NodeContext::writer is const, and
/// WriteService takes writes only from this class.
///
/// It passes a write on only after all checks of PendingWrite. The schema is checked with little effort on the calling
/// thread, and if that is not enough, in the CheckQueue.
///
/// Threads: any. It must outlive the last batch of the Writer, and the CheckQueue must stop before it is destroyed.
class WriteEntrance final : private WriteListener
{
public:
    using Done = std::function<void(bool isOnDisk)>;

    WriteEntrance(const Store &store, SchemaChecker &checker, WriteService &service, Writer &writer);

    /// Returns the outcome if it is already known. Otherwise returns nothing, and WriteRequest::listener receives it.
    /// For an import or a restore, this node decides a condition alone, and the caller waits for copies.
    [[nodiscard]] std::optional<WriteOutcome> submit(PendingWrite &&write,
                                                     Writer::SubmitMode mode = Writer::SubmitMode::Queued);

    /// See Writer::keepAlive(). It changes no text, so no rule applies.
    [[nodiscard]] Result<RecordPointer, Problem> keepAlive(const ResourcePath &host, const RecordVersion &known,
                                                           QByteArrayView token)
    {
        return m_writer.keepAlive(host, known, token);
    }

    // The parts of a backup that keep their own versions:
    /// See Writer::merge(). If it returns a Problem, it stores nothing and does not call `done`.
    [[nodiscard]] std::optional<Problem> restoreRecords(std::vector<PendingWrite> &&writes, Done done);
    void restoreHistory(std::vector<RecordPointer> &&records, Done done); ///< See Writer::addHistory().
    void restoreHistoryBounds(const HistoryBounds &bounds, Done done); ///< See Writer::mergeHistoryBounds().

private:
    using Effort = SchemaChecker::Effort;

    [[nodiscard]] std::optional<WriteOutcome> checkAndSubmit(WriteRequest &&write, Writer::SubmitMode mode);
    [[nodiscard]] std::optional<WriteOutcome> submitWithGuard(WriteRequest &&write, const SchemaCheck &check,
                                                              const std::optional<Problem> &problem,
                                                              Writer::SubmitMode mode, Effort ofGuard);
    void written(std::vector<WriteOutcome> &&outcomes) override; ///< Receives the outcomes of m_patches.
    [[nodiscard]] WriteRequest takePatch(quint64 token);
    [[nodiscard]] std::optional<WriteOutcome> finishOrEnqueue(const WriteRequest &patch, WriteOutcome &&outcome);
    [[nodiscard]] std::optional<WriteOutcome> enqueue(const WriteRequest &write);
    void submitSlowly(WriteRequest write);

    const Store &m_store;
    SchemaChecker &m_checker;
    WriteService &m_service;
    Writer &m_writer;
    std::mutex m_patchesMutex; ///< Guards what follows.
    std::map<quint64, WriteRequest> m_patches; ///< Those that were submitted after a quick check, as they came.
    quint64 m_lastToken = 0;
};

} // namespace nesoi
