// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/hostcause.h"
#include "store/store.h"

#include <QByteArrayList>

#include <optional>
#include <set>
#include <span>
#include <vector>

namespace nesoi
{

/// One line of a message for people: something that has happened to an application, or to some hosts of a service.
struct ChatNote {
    enum class Kind : quint8 {
        Unknown, ///< The single changes are not known. The notes that follow describe the present state.
        Created,
        Changed,
        Deleted,
        Reverted,
        Expired,
        Revived,
        TakenOut,
        PutBack,
        RolloutStarted,
        RolloutAborted,
        RolloutTakenBack,
        ProposalWaiting, ///< For approvals.
        ProposalRejected,
        ProposalFailed
    };

    Kind kind = Kind::Unknown;
    QByteArray client{}; ///< Empty: none, or several.
    QByteArray reason{};
    std::set<QByteArray> names{}; ///< Hosts; for an application, changed keys, or the host that has failed.
    qsizetype moreNames = 0; ///< Number of those that cutNames() has removed.
    HostCause cause{}; ///< Why that host has failed.
    bool isOfHosts = false;
    QByteArrayList approvers{};
    bool isEmergency = false;
    bool isUrgent = false; ///< The emergency has a rollout.
    bool isUntested = false;
    QByteArray proposal{}; ///< The id of the proposal that it is about, or from which its rollout comes.
    QByteArray rollout{}; ///< The version of the rollout that it is about.

    static constexpr qsizetype maxShownNames = 3;
    /// Keeps only the names that a message shows. Afterwards a host counts twice if it does the same again.
    void cutNames();

    [[nodiscard]] bool isAlarm() const
    {
        return kind == Kind::Expired || kind == Kind::RolloutTakenBack || kind == Kind::Reverted || isEmergency
            || isUntested;
    }
    /// Such notes are the last to be left out. Without Unknown, those of the present state would seem to be news.
    [[nodiscard]] bool hasPriority() const
    {
        return isAlarm() || kind == Kind::Unknown || kind == Kind::ProposalWaiting;
    }
    bool operator==(const ChatNote &) const = default;
};

/// What the next message says, the oldest note first.
struct ChatNotes {
    static constexpr size_t maxNotes = 20;

    std::vector<ChatNote> notes{};
    qsizetype omitted = 0; ///< Number of notes beyond maxNotes.

    /// Appends a note, or adds its hosts to one that says the same of others.
    void add(const ChatNote &note);
    void add(const ChatNotes &later);
    /// Omits all notes but the first one with priority, or else the newest one.
    void keepOne();
    bool operator==(const ChatNotes &) const = default;
};

/// Returns nothing if people need not know of the change, like a heartbeat or the next step of a rollout.
/// maxBytes: the note names no keys if finding them would need more memory.
[[nodiscard]] std::optional<ChatNote> noteOfChange(const Store &store, const Change &change, bool isRevived,
                                                   qint64 maxBytes);
[[nodiscard]] ChatNote noteOfExpiry(const Record &host);
/// Describes a subject whose changes are not known. dead: all dead hosts, or at least those of the subject.
[[nodiscard]] ChatNotes notesOfState(const Store &store, const ResourcePath &subject,
                                     std::span<const RecordPointer> dead, qint64 maxBytes);

/// Like subjectState(), but it changes only with what people are told.
[[nodiscard]] quint64 chatState(const Store &store, const ResourcePath &subject, std::span<const RecordPointer> dead);

} // namespace nesoi
