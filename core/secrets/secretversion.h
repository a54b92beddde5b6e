// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/document.h"
#include "secrets/secretkeys.h"
#include "store/store.h"

#include <string_view>
#include <vector>

// The records /secrets/NAME/ID (docs/reference/secrets.md).
//
// The value of such a record never changes. A re-encryption is one tick later than the record that it replaces, and a
// destruction at least 65,536 ticks. So "the newest write wins" never brings a destroyed version back.

namespace nesoi
{

/// What may be shown of a record. The texts point into it.
struct SecretVersion {
    static constexpr qsizetype maxValueBytes = 64 * 1024;

    RecordPointer record;
    QByteArrayView createdAt; ///< Written like updated_at.
    QByteArrayView key; ///< One of SecretKeys::ids().

    [[nodiscard]] static SecretVersion of(const RecordPointer &record);
};

/// Returns the live versions of a secret, the latest one first. Returns none if the name is invalid.
[[nodiscard]] std::vector<SecretVersion> secretVersionsOf(const Store &store, std::string_view name);

/// Returns the id of the latest version of a secret, or an empty text.
[[nodiscard]] std::string latestSecretVersion(const Store &store, std::string_view name);

/// Returns the 404 Problem of a secret without a live version.
[[nodiscard]] Problem noSecret(std::string_view name);

/// Returns the live record of a version, or the Problem `no-secret` (404) or `secret-destroyed` (410).
[[nodiscard]] Result<RecordPointer, Problem> findSecretVersion(const Store &store, std::string_view name,
                                                               std::string_view id);

/// Returns the document of a new version, which is later than all that the store has.
/// id: random. now: in microseconds since 1970.
[[nodiscard]] Result<Document, Problem> newSecretVersion(const Store &store, const SecretKeys &keys,
                                                         const ResourcePath &secret, QByteArrayView value, quint64 id,
                                                         qint64 now);

/// Returns the value of a live record, or the 503 Problem `no-secrets-key` or `secret-unreadable`.
[[nodiscard]] Result<QByteArray, Problem> decryptSecret(const SecretKeys &keys, const RecordPointer &record);

/// Returns the record that replaces a live one, encrypted with the first key. author: random, and not 0.
[[nodiscard]] Result<RecordPointer, Problem> reencryptSecret(const SecretKeys &keys, const RecordPointer &record,
                                                             NodeId author);

/// Returns the document for the deletion of a live record. now: in microseconds since 1970.
[[nodiscard]] Document destroySecret(const Record &record, qint64 now);

} // namespace nesoi
