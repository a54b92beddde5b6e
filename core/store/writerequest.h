// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/document.h"
#include "result.h"
#include "store/entitytag.h"
#include "store/record.h"

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace nesoi
{

class Batch;
class WriteListener;

/// Who has checked the condition of a write.
enum class DecidedBy : quint8 { None, Leader, Node };

/// A write that a client requests.
struct WriteRequest {
    enum class Operation : quint8 {
        Put, ///< Create or replace.
        Create, ///< Create only; a 409 Problem if it exists.
        Delete, ///< A 404 Problem if it does not exist.
        Reap, ///< The same, for a dead host. A refresh that another node has accepted meanwhile wins.
    };
    [[nodiscard]] bool isDeletion() const { return operation == Operation::Delete || operation == Operation::Reap; }
    [[nodiscard]] bool isConditional() const
    {
        return precondition.ifMatch || precondition.ifNoneMatch || buildsOnLatest || asksLeader;
    }

    Operation operation = Operation::Put;
    Document document; ///< For deletions only its path is used.
    Precondition precondition{};
    WriteListener *listener = nullptr; ///< Receives the outcome; must outlive the Writer.
    quint64 token = 0; ///< Chosen by the listener and returned to it.
    QByteArray client{}; ///< Record::client.
    QByteArray fields{}; ///< Record::fields.

    /// How the document was made from the resource that it replaces.
    struct Derivation {
        RecordPointer base; ///< Null if the resource did not exist.
        /// Makes the document again, on the thread that writes, if another write has replaced the base meanwhile.
        std::function<Result<Document, Problem>(const RecordPointer &base)> derive;
    };
    std::shared_ptr<const Derivation> derivation{}; ///< Null if the client has sent the whole document.

    /// Has the last word on the document, on the thread that writes.
    using Guard = std::function<std::optional<Problem>(const Document &document, const Batch &batch)>;
    Guard guard{}; ///< Null if there is nothing to check.
    /// Adds a guard that runs if the earlier ones have found nothing.
    void addGuard(Guard later)
    {
        if (!guard) {
            guard = std::move(later);
            return;
        }
        guard = [earlier = std::move(guard), next = std::move(later)](const Document &written, const Batch &batch) {
            auto problem = earlier(written, batch);
            return problem ? problem : next(written, batch);
        };
    }

    bool buildsOnLatest = false; ///< The leader confirms the base of the derivation, as it does for a condition.
    bool asksLeader = false; ///< The leader confirms that the guard has seen the latest version of the resource.
    /// Makes the write a rotation: the token gets the secret of the document, and its previous ones stay valid for this
    /// many microseconds.
    std::optional<qint64> overlap{};
    int copies = 0; ///< How many disks must have it before the response; 0: the client has not asked.
    bool needsVoters = false; ///< These disks must include a majority of the declared voters.
    bool isHeartbeat = false;
    bool isDryRun = false; ///< It gets the outcome that it would have, but is not stored.
    bool isExemptFromLimits = false; ///< It finishes what has begun, so a full storage or quota must not refuse it.
    bool asksForKeepAlives = false; ///< If the write is a refresh, its record accepts them (store/keepalive.h).
    /// The client may not read what the schema check compares the document with: the rollout if the document is a
    /// schema, otherwise the schema.
    bool hasHiddenCounterpart = false;
    DecidedBy decidedBy = DecidedBy::None; ///< For the outcome of Batch::decide().
    ApiWarnings warnings{}; ///< For the outcome, if the write succeeds.
};

/// The outcome of a write.
struct WriteOutcome {
    quint64 token = 0;
    bool created = false; ///< The resource did not exist before.
    RecordPointer record{}; ///< The current record (a tombstone after a deletion); null if there is a problem.
    std::optional<Problem> problem{};
    QByteArray newSecret{}; ///< Document::newSecret if the write created a token, otherwise empty.
    RecordPointer replaced{}; ///< The record or tombstone that the write has found; null if there was none.
    DecidedBy decidedBy = DecidedBy::None;
    int copies = 0; ///< How many disks have the write or a later one; 0: the client has not asked.
    ApiWarnings warnings{};
};

/// Receives the outcomes of writes, once per batch. It is called on the Writer's thread or on the thread of another
/// submit(), and must not block.
class WriteListener
{
public:
    virtual void written(std::vector<WriteOutcome> &&outcomes) = 0;

protected:
    ~WriteListener() = default;
};

} // namespace nesoi
