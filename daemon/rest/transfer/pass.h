// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/spool.h"
#include "resource/somenames.h"
#include "rest/nodecontext.h"
#include "rest/writes/bulkwriter.h"
#include "store/recordfields.h"
#include "store/storagelimits.h"

#include <QByteArrayList>

#include <functional>
#include <memory>
#include <optional>

namespace nesoi
{

/// What an import or a restore has done, or would do.
struct TransferReport {
    std::shared_ptr<Spool> changes; ///< One line for each resource: its path, a space, and a word such as "created".
                                    ///< A tab and a document may follow.
    QByteArray warning{};
    int copies = 0; ///< WriteOutcome::copies.
};

/// The first few paths for a warning.
using SomePaths = SomeNames<5>;

/// Returns whether two stored texts of a resource differ only in what nodes have added.
[[nodiscard]] bool haveSameContent(const ResourcePath &path, QByteArrayView left, QByteArrayView right);

/// One reading of the file of an import or a restore. The first pass only checks the file and counts; if that finds no
/// fault, the second one writes. Both run the same code, so nothing but the file has to be kept in between.
///
/// Threads: one that may block.
class Pass
{
public:
    /// Takes the progress. Returns whether the work should go on.
    using Progress = std::function<bool(bool isWriting, qint64 done, qint64 total)>;
    /// Reads a file, and tells the pass what to do. It stops at the first Problem, also at one of the pass.
    using Read = std::function<std::optional<Problem>(Spool &file, Pass &pass)>;

    /// Runs both passes, or for a dry run the first. client, fields: for the records of its writes.
    [[nodiscard]] static Result<TransferReport, Problem> run(const NodeContext &node, const QByteArray &client,
                                                             const QByteArray &fields, bool isDryRun, Spool &file,
                                                             const Read &read, const Progress &progress);

    [[nodiscard]] bool isWriting() const { return m_writer != nullptr; }
    [[nodiscard]] bool isEmergency() const { return nesoi::isEmergency(m_fields); }
    /// Reports the progress. total: 0 if it is not known; the second pass then takes that of the first.
    [[nodiscard]] std::optional<Problem> advance(qint64 done, qint64 total = 0);
    /// Like advance(), if there is no progress.
    [[nodiscard]] std::optional<Problem> checkCancelled() { return advance(m_done); }
    /// Adds a resource to the report. document: its new text, for a client that shows the differences.
    [[nodiscard]] std::optional<Problem> list(QByteArrayView path, QByteArrayView change, QByteArrayView document = {});
    void warn(const QByteArray &sentence);

    // As in BulkWriter:
    [[nodiscard]] std::optional<Problem> write(WriteRequest &&request);
    [[nodiscard]] std::optional<Problem> merge(const RecordPointer &record);
    [[nodiscard]] std::optional<Problem> addHistory(const RecordPointer &record);
    [[nodiscard]] std::optional<Problem> mergeBounds(const HistoryBounds &bounds);
    [[nodiscard]] std::optional<Problem> flush() { return m_writer ? m_writer->flush() : std::nullopt; }

private:
    Pass(const NodeContext &node, const QByteArray &client, const QByteArray &fields, const Progress &progress);
    [[nodiscard]] std::optional<Problem> count(const ResourcePath &path, QByteArrayView body, QByteArrayView fields);

    const NodeContext &m_node;
    const QByteArray &m_client;
    const QByteArray &m_fields;
    const Progress &m_progress;
    TransferReport m_report;
    BulkWriter *m_writer = nullptr; ///< Null in the first pass.
    qint64 m_done = 0;
    qint64 m_total = 0;
    bool m_hasWrites = false;
    StorageGrowth m_growth;
    qint64 m_size = 0; ///< Of what is written.
};

} // namespace nesoi
