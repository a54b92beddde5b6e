// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutstate.h"
#include "resource/document.h"
#include "resource/person.h"
#include "rollout/records/rolloutoptions.h"
#include "store/record.h"

#include <QByteArrayList>

#include <optional>

namespace nesoi
{

[[nodiscard]] QByteArrayView proposalStateName(ProposalState state);
/// Returns the state in the text of a proposal without parsing all of it, or nothing if it is unknown.
[[nodiscard]] std::optional<ProposalState> proposalStateOf(QByteArrayView text);

/// The record /app/NAME/rollout/proposal: a rollout that the leader starts once it may (docs/internals/rollouts.md).
///
/// As for a Rollout, the time of each record is that of its creation plus a rank.
struct RolloutProposal {
    Document candidate;
    RecordVersion base{}; ///< Of the application that the candidate replaces.
    RolloutOptions::Parameters options{};
    QByteArray client{}; ///< Its author.
    Person person{}; ///< Of the author. It is in Record::fields(), and not in the text.
    QByteArray reason{};
    QByteArray policy{}; ///< The name of the one that covered the application then; empty if there was none.
    int approvals = 0; ///< How many it needs.
    qint64 createdAt = 0; ///< In microseconds since 1970.
    /// Stands for this candidate with this base and these options. That of a later proposal is greater.
    QByteArray id{};
    /// Those that its author got, except for those that depend on the permissions of a client. Compat(0.4.0): As the
    /// leader, such a node drops them when it rewrites the record.
    ApiWarnings warnings{};

    // The leader writes these:
    ProposalState state = ProposalState::Waiting;
    QByteArrayList approvedBy{};
    QByteArray rejectedBy{};
    QByteArray detail{}; ///< Why it was rejected, or has failed.
    QByteArray rollout{}; ///< Rollout::version(), once it has started.

    /// Returns nothing if the record is no proposal that this release can continue.
    [[nodiscard]] static std::optional<RolloutProposal> parse(const Record &record);
    /// Returns the text of the record, and its time in Document::ticks.
    [[nodiscard]] Document print() const;

    /// Sets createdAt, and the id that follows from it and from all that was set before.
    void create(qint64 moment);
    [[nodiscard]] ResourcePath path() const { return candidate.path.part(ResourceKind::Proposal); }
};

} // namespace nesoi
