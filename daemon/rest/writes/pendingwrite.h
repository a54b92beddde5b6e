// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/hostreport.h"
#include "rest/nodecontext.h"
#include "store/writerequest.h"

#include <QByteArrayList>

#include <functional>
#include <optional>
#include <utility>

namespace nesoi
{

/// A write on its way through the ordered list of checks in pendingwrite.cpp.
///
/// Each check runs once. The WriteEntrance runs all that are left, so a handler calls check() only if it needs a result
/// early, such as the text with its pins.
class PendingWrite
{
public:
    /// How the write has come. The list says which checks apply to each way.
    enum class Way : quint8 {
        Request,
        Batch,
        Import,
        Restore,
        Candidate, ///< A client starts a rollout, or proposes one.
        Leader, ///< The leader starts a proposed rollout, or promotes a candidate.
    };
    enum class Stage : quint8 {
        Path, ///< Access, and all else that needs no text.
        Kind,
        Pins,
        Policy,
        Schema, ///< It may take long, so it is only for threads that serve no other clients.
    };

    PendingWrite(const NodeContext &context, Way cameBy, TokenPointer ofClient, WriteRequest &&write)
        : node(context)
        , way(cameBy)
        , access(std::move(ofClient))
        , request(std::move(write))
    {
    }

    /// Runs the remaining checks up to the end of a stage, and returns the first refusal. They may change `request`.
    [[nodiscard]] std::optional<Problem> check(Stage last);
    [[nodiscard]] const ResourcePath &path() const { return request.document.path; }
    [[nodiscard]] bool stores(ResourceKind kind) const { return path().kind() == kind && !request.isDeletion(); }
    [[nodiscard]] bool isBulk() const { return way == Way::Import || way == Way::Restore; }
    /// Returns whether the stored resource has other content.
    [[nodiscard]] bool changesContent() const;

    const NodeContext &node;
    Way way;
    TokenPointer access; ///< Null in open mode, and for the leader.
    WriteRequest request;
    QByteArrayList pins; ///< The values of ?pin.
    /// It may destroy a secret that is in use, go below a floor, or restore what live instances should not get.
    bool isForced = false;
    bool fitsSchema = false; ///< The state after all writes of its request has passed the check of schemas.
    RecordPointer restored; ///< A record of a backup that returns with its own version. `request` describes it.
    /// For a Candidate: makes the write of the rollout or the proposal, which replaces `request`.
    std::function<Result<WriteRequest, Problem>(Document &&candidate, ApiWarnings warnings)> plan;
    IsHostAlive isNewInstance; ///< For the Leader: as in CheckCandidate.

private:
    size_t m_passed = 0; ///< Rows of the list.
};

/// Returns why the leader must not use a candidate any more. The Problem is fit for all who can read the rollout.
[[nodiscard]] std::optional<Problem> checkCandidate(const NodeContext &node, const Document &candidate,
                                                    const IsHostAlive &isNewInstance);

/// Returns whether two stored texts of a resource differ only in what nodes have added.
[[nodiscard]] bool haveSameContent(const ResourcePath &path, QByteArrayView left, QByteArrayView right);
/// Returns WriteRequest::hasHiddenCounterpart for a client's write to any path.
[[nodiscard]] bool hasHiddenCounterpart(const TokenPointer &access, const ResourcePath &path);

} // namespace nesoi
