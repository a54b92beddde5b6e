// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/spool.h"
#include "rest/nodecontext.h"
#include "rest/transfer/resultingstate.h"
#include "rest/transfer/transfermemory.h"
#include "rest/writes/bulkwriter.h"
#include "rollout/requests/lostprotection.h"
#include "store/storagelimits.h"

#include <functional>
#include <memory>
#include <optional>

namespace nesoi
{

/// What an import or a restore has done, or would do.
struct TransferReport {
    std::shared_ptr<Spool> changes; ///< One line for each resource: its path, a space, and a word such as "created".
                                    ///< A tab and a document may follow.
    ApiWarnings warnings{};
    int copies = 0; ///< WriteOutcome::copies.
};

/// One reading of the file of an import or a restore. The first pass only checks the file and counts; if that finds no
/// fault, the last one writes. If schemas apply to its applications, a pass in between checks those. All run the same
/// code, so little but the file has to be kept.
///
/// Threads: one that may block.
class Pass
{
public:
    enum class Phase : quint8 { Checking, Schemas, Writing };

    /// Takes the progress. Returns whether the work should go on.
    using Progress = std::function<bool(bool isWriting, qint64 done, qint64 total)>;
    /// Reads a file, and tells the pass what to do. It stops at the first Problem, also at one of the pass.
    using Read = std::function<std::optional<Problem>(Spool &file, Pass &pass)>;

    /// What all writes of a file have in common.
    struct Origin {
        PendingWrite::Way way;
        TokenPointer access;
        QByteArray client; ///< WriteRequest::client.
        QByteArray fields; ///< WriteRequest::fields.
    };

    /// Runs all passes, or for a dry run those that do not write.
    [[nodiscard]] static Result<TransferReport, Problem> run(const NodeContext &node, const Origin &origin,
                                                             bool isDryRun, Spool &file, const Read &read,
                                                             const Progress &progress);

    [[nodiscard]] Phase phase() const { return m_phase; }
    [[nodiscard]] bool isWriting() const { return m_phase == Phase::Writing; }
    [[nodiscard]] TransferMemory &memory() { return m_memory; }
    /// Reports the progress. total: 0 if it is not known; the last pass then takes that of the first.
    [[nodiscard]] std::optional<Problem> advance(qint64 done, qint64 total = 0);
    /// Like advance(), if there is no progress.
    [[nodiscard]] std::optional<Problem> checkCancelled() { return advance(m_done); }
    /// Adds a resource to the report. document: its new text, for a client that shows the differences.
    [[nodiscard]] std::optional<Problem> list(QByteArrayView path, QByteArrayView change, QByteArrayView document = {});
    void warn(WarningKind kind, const QByteArray &sentence);

    [[nodiscard]] PendingWrite begin(WriteRequest &&request) const;
    [[nodiscard]] std::optional<Problem> write(PendingWrite &&change);
    /// Stores a record with its own version, as if another node had sent it.
    [[nodiscard]] std::optional<Problem> merge(const RecordPointer &record);
    /// Returns whether the file has a schema for this application, as far as it has been read.
    [[nodiscard]] bool hasSchemaFor(const ResourcePath &path) const;
    void noteUnchanged(const ResourcePath &path) { m_state.noteUnchanged(path); }

    // As in BulkWriter:
    [[nodiscard]] std::optional<Problem> addHistory(const RecordPointer &record);
    [[nodiscard]] std::optional<Problem> mergeBounds(const HistoryBounds &bounds);
    [[nodiscard]] std::optional<Problem> flush() { return m_writer ? m_writer->flush() : std::nullopt; }

private:
    Pass(Phase phase, const NodeContext &node, const Origin &origin, ResultingState &state, TransferMemory &memory,
         const Progress &progress);
    [[nodiscard]] std::optional<Problem> count(const PendingWrite &change);
    [[nodiscard]] std::optional<Problem> submit(PendingWrite &&change);
    [[nodiscard]] std::optional<Problem> finishSchemas();

    const Phase m_phase;
    const NodeContext &m_node;
    const Origin &m_origin;
    ResultingState &m_state;
    TransferMemory &m_memory;
    const Progress &m_progress;
    TransferReport m_report;
    BulkWriter *m_writer = nullptr; ///< Only in the last pass.
    qint64 m_done = 0;
    qint64 m_total = 0;
    bool m_hasWrites = false;
    ProtectionChanges m_protection;
    StorageGrowth m_growth;
    qint64 m_size = 0; ///< Of what is written.
    qint64 m_historySize = 0; ///< The same for old versions.
};

} // namespace nesoi
