// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/schemas/checkqueue.h"
#include "schema/jsonschema.h"
#include "storage/writer.h"
#include "store/schemacheck.h"

#include <QByteArray>
#include <QCache>
#include <QHash>

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

namespace nesoi
{

class WriteService;

/// Checks the writes of this node's clients against schemas (docs/schemas.md).
///
/// A write is checked before it goes to the Writer: with little effort on the calling thread, and if that is not
/// enough, in a CheckQueue. Its WriteRequest::guard checks it again only if something has changed meanwhile. So a
/// schema and a configuration that violates it are never both accepted.
///
/// Threads: any. It must outlive the last batch of the Writer.
class SchemaChecker final : private WriteListener
{
public:
    enum class Effort : quint8 {
        Quick, ///< About as much as the write takes anyway. It compiles no schema.
        Full, ///< Only for threads that serve no other clients, or for a guard for which such a thread waits.
    };
    using Done = std::function<void(std::optional<Problem> problem)>;

    SchemaChecker(const Store &store, WriteService &writes);

    /// Like WriteService::submit(), but checks the write if it needs that.
    [[nodiscard]] std::optional<WriteOutcome> submit(WriteRequest &&write, Writer::SubmitMode mode);
    /// Checks a write with full effort, and gives it the guard. The caller submits it.
    [[nodiscard]] std::optional<Problem> prepare(WriteRequest &write);

    /// Returns why a write is refused.
    [[nodiscard]] std::optional<Problem> run(const SchemaCheck &check, Effort effort);
    /// Returns whether this result of run() only says that Effort::Quick is not enough.
    [[nodiscard]] static bool needsFullEffort(const std::optional<Problem> &result)
    {
        return result && result->status == 503;
    }
    /// Runs a check with full effort on another thread, which calls `done`. Returns why it cannot.
    [[nodiscard]] std::optional<Problem> runLater(const QByteArray &lane, const SchemaCheck &check, Done done);
    /// Ends all checks. Afterwards it calls no `done` and no WriteListener any more.
    void stop() { m_queue.stop(); }

private:
    /// A conditional write that has passed its guard. Other writes can come first while the leader decides it.
    struct Draft {
        RecordPointer record;
        RecordPointer replaces; ///< As long as this is current, the draft may still be stored.
    };

    [[nodiscard]] std::optional<WriteOutcome> submitChecked(WriteRequest &&write, const SchemaCheck &check,
                                                            const std::optional<Problem> &problem,
                                                            Writer::SubmitMode mode, Effort ofGuard);
    void written(std::vector<WriteOutcome> &&outcomes) override; ///< Of m_patches.
    [[nodiscard]] WriteRequest takePatch(quint64 token);
    [[nodiscard]] std::optional<WriteOutcome> finishOrEnqueue(const WriteRequest &patch, WriteOutcome &&outcome);
    [[nodiscard]] std::optional<WriteOutcome> enqueue(const WriteRequest &write);
    void submitSlowly(WriteRequest write);
    void addGuard(WriteRequest &write, const SchemaCheck &checked, const std::optional<Problem> &problem,
                  Effort effort);
    [[nodiscard]] SchemaCheck checkInBatch(const Document &document, const Batch &batch) const;
    void noteDraft(const std::shared_ptr<Draft> &draft);
    [[nodiscard]] Result<JsonSchema, Problem> compile(QByteArrayView text, Effort effort);

    const Store &m_store;
    WriteService &m_writes;
    std::mutex m_cacheMutex;
    QCache<QByteArray, JsonSchema> m_cache; ///< By the text of the schema.
    /// Their writes own them. Only guards use this, and batches run one at a time.
    QHash<ResourcePath, std::weak_ptr<const Draft>> m_drafts;
    qsizetype m_draftsAfterCleanup = 0;
    std::mutex m_patchesMutex; ///< Guards the next two.
    std::map<quint64, WriteRequest> m_patches; ///< Those that were submitted after a quick check, as they came.
    quint64 m_lastToken = 0;
    CheckQueue m_queue; ///< Last, because its tasks use the others.
};

} // namespace nesoi
