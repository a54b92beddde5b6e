// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/schema/jsonschema.h"
#include "http/workingmemory.h"
#include "rest/checkqueue.h"
#include "store/schemacheck.h"
#include "store/writerequest.h"

#include <QByteArray>
#include <QCache>
#include <QHash>

#include <functional>
#include <memory>
#include <mutex>
#include <optional>

namespace nesoi
{

class GossipService;

/// Checks documents against schemas (docs/reference/schemas.md). It writes nothing.
///
/// A write is checked before it goes to the Writer. Its WriteRequest::guard checks it again only if something has
/// changed meanwhile. So a schema and a configuration that violates it are never both accepted.
///
/// Threads: any. It must outlive the last batch of the Writer.
class SchemaChecker
{
public:
    enum class Effort : quint8 {
        Quick, ///< About as much as the write takes anyway. It compiles no schema.
        Full, ///< Only for threads that serve no other clients, or for a guard for which such a thread waits.
    };
    using Done = std::function<void(std::optional<Problem> problem)>;

    SchemaChecker(const Store &store, const GossipService &gossip, WorkingMemory &memory);

    /// Checks a write with full effort, and gives it the guard. The caller submits it.
    [[nodiscard]] std::optional<Problem> prepare(WriteRequest &write);
    /// Gives a write its guard. problem: the result of the check so far. effort: for another check, if something has
    /// changed.
    void addGuard(WriteRequest &write, const SchemaCheck &checked, const std::optional<Problem> &problem,
                  Effort effort);
    /// Returns whether a write was refused only because Effort::Quick was not enough for its guard.
    [[nodiscard]] static bool guardNeedsFullEffort(const Problem &problem);

    /// Returns why a write is refused.
    [[nodiscard]] std::optional<Problem> run(const SchemaCheck &check, Effort effort);
    /// Returns why a document cannot be written yet: it is a schema that some node does not understand. run() includes
    /// this check. It may take full effort.
    [[nodiscard]] std::optional<Problem> checkDialect(const ResourcePath &path, QByteArrayView text);
    /// Returns whether this result of run() only says that Effort::Quick is not enough.
    [[nodiscard]] static bool needsFullEffort(const std::optional<Problem> &result)
    {
        return result && result->status == 503;
    }
    /// Runs a check with full effort, as soon as there is memory for it. Only the threads of queue() may call it.
    [[nodiscard]] std::optional<Problem> runWithinMemory(const SchemaCheck &check);
    /// Runs a check with full effort on another thread, which calls `done`. Returns why it cannot.
    [[nodiscard]] std::optional<Problem> runLater(const QByteArray &lane, const SchemaCheck &check, Done done);
    [[nodiscard]] CheckQueue &queue() { return m_queue; } ///< The queue that runLater() uses.

private:
    /// A conditional write that has passed its guard. Other writes can come first while the leader decides it.
    struct Draft {
        RecordPointer record;
        RecordPointer replaces; ///< As long as this is current, the draft may still be stored.
    };

    [[nodiscard]] SchemaCheck checkInBatch(const Document &document, const Batch &batch,
                                           bool hasHiddenCounterpart) const;
    [[nodiscard]] std::optional<Problem> checkAgainstSchemas(const SchemaCheck &check, Effort effort);
    void noteDraft(const std::shared_ptr<Draft> &draft);
    [[nodiscard]] std::optional<Problem> findOldNodes(const ResourcePath &path, QByteArrayView text) const;
    [[nodiscard]] Result<JsonSchema, Problem> compile(QByteArrayView text, Effort effort);

    const Store &m_store;
    const GossipService &m_gossip;
    WorkingMemory &m_memory;
    std::mutex m_cacheMutex;
    QCache<QByteArray, JsonSchema> m_cache; ///< By the text of the schema.
    /// Their writes own them. Only guards use this, and batches run one at a time.
    QHash<ResourcePath, std::weak_ptr<const Draft>> m_drafts;
    qsizetype m_draftsAfterCleanup = 0;
    CheckQueue m_queue; ///< Last, because its tasks use the others.
};

} // namespace nesoi
