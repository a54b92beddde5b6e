// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/person.h"
#include "store/record.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QByteArrayView>

#include <optional>

namespace nesoi
{

// The fields of a record that this version knows (docs/internals/wire-format.md).

/// The tags of all fields. They are stored and sent to other nodes, so a number never gets another meaning.
enum class RecordTag : char {
    Reason = 1, ///< The lowest tag, so this field is the first one.
    Expired = 2,
    Owner = 3,
    PreviousSecrets = 4,
    FinalRevocation = 5,
    Approvers = 6,
    Emergency = 7,
    Revert = 8,
    Urgent = 9,
    Untested = 10,
    Recreated = 11,
    RevertedPins = 12,
    Waves = 13,
    PersonId = 15,
    UnprovenName = 16,
    NoTurns = 17, ///< An emergency write of an application without a policy.
    Bypass = 18,
    Proposal = 19, ///< The id of the proposal that the leader has stored without a rollout.
};

constexpr qsizetype maxReasonSize = 1000; ///< In bytes.

/// Returns one field. Tags must rise from field to field. value: less than 16 KiB.
[[nodiscard]] QByteArray printRecordField(RecordTag tag, QByteArrayView value);
/// Returns fields with a further one, in the place of its tag. An empty value adds nothing.
[[nodiscard]] QByteArray withRecordField(QByteArray fields, RecordTag tag, QByteArrayView value);
/// Returns the value of a field; empty if it is missing. fields: may be any bytes.
[[nodiscard]] QByteArrayView recordFieldIn(QByteArrayView fields, RecordTag tag);

/// Returns whether a text is one line of UTF-8 within maxReasonSize, without control characters except tabs.
[[nodiscard]] bool isValidReason(QByteArrayView text);

/// Returns Record::fields() for the reason of a change; empty if the reason is empty or not valid.
[[nodiscard]] QByteArray fieldsWithReason(QByteArrayView reason);

/// Returns the reason in Record::fields(); empty if there is no valid one. fields: may be any bytes.
[[nodiscard]] QByteArray reasonIn(QByteArrayView fields);

/// Returns the same fields without the reason.
[[nodiscard]] QByteArray withoutReason(const QByteArray &fields);

/// Returns fields with the name of the account for which their record counts (ownerOf()). An empty name adds nothing.
/// fields: those of a client's write.
[[nodiscard]] QByteArray withOwner(const QByteArray &fields, QByteArrayView owner);
/// Returns that name; empty if there is none.
[[nodiscard]] QByteArrayView ownerIn(QByteArrayView fields);

/// Returns fields with the clients that have approved the change. fields: empty, or only a reason.
[[nodiscard]] QByteArray withApprovers(const QByteArray &fields, const QByteArrayList &approvers);
[[nodiscard]] QByteArrayList approversIn(QByteArrayView fields);

/// Returns fields with the mark of a write that goes around its application's policy. fields: empty, or only a reason.
[[nodiscard]] QByteArray withEmergency(const QByteArray &fields);
[[nodiscard]] bool isEmergency(QByteArrayView fields);

/// Returns fields with the mark of an urgent rollout, which includes that of an emergency.
[[nodiscard]] QByteArray withUrgent(const QByteArray &fields);
[[nodiscard]] bool isUrgent(QByteArrayView fields);

/// Returns fields with the mark of a protected application that no instance has tried. Add it after the other marks.
[[nodiscard]] QByteArray withUntested(const QByteArray &fields);
[[nodiscard]] bool isUntested(QByteArrayView fields);

/// Returns fields with the mark of an automatic revert. fields: only a reason. moment: in microseconds since 1970.
[[nodiscard]] QByteArray withRevertTime(const QByteArray &fields, qint64 moment);
/// Returns when a revert was really written, which is later than the time of its record. Nothing: it is no revert.
[[nodiscard]] std::optional<qint64> revertTimeIn(QByteArrayView fields);

/// Returns whether running instances take turns for this version of an application.
[[nodiscard]] bool hasLatecomerRules(const Record &application);

/// Returns fields with the author of a proposal or a review. fields: empty, or only a reason.
[[nodiscard]] QByteArray withPerson(QByteArray fields, const Person &person);
[[nodiscard]] Person personIn(QByteArrayView fields);

[[nodiscard]] inline QByteArray reasonOf(const Record &record)
{
    return reasonIn(record.fields());
}

} // namespace nesoi
