// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/secretreferences.h"
#include "resource/document.h"
#include "store/store.h"

#include <array>
#include <map>
#include <vector>

// The versions of secrets that applications use (docs/reference/secrets.md).

namespace nesoi
{

/// How a write chooses the pins of its application.
struct PinChoice {
    SecretPins given{}; ///< Ids and marks. An empty one makes the reference ordinary text.
    bool takesLatest = false;
    bool isEmergency = false;
    bool hasSecrets = false; ///< The node has a secrets key, or a secret.
    bool isLenient = false; ///< A new reference to a secret that does not exist is ordinary text.
    bool ignoresOldInstances = false;
};

/// Returns false if the text of an application has neither a reference nor a pin. It does not parse it.
[[nodiscard]] bool mentionsSecrets(QByteArrayView text);

/// These return the pins and marks in the canonical text of an application, without parsing all of it.
[[nodiscard]] SecretPins secretPinsIn(QByteArrayView text);
[[nodiscard]] SecretNames secretMarksIn(QByteArrayView text);
/// Like secretsReferredBy(), but of a single file it parses only the lines that have a reference.
[[nodiscard]] SecretNames secretsReferredInText(QByteArrayView text);

/// Returns an application with one pin for each of its references, or why that is not possible.
/// base: the application that it replaces; null if there is none.
[[nodiscard]] Result<Document, Problem> pinSecrets(const Store &store, Document application, const RecordPointer &base,
                                                   const PinChoice &choice);

/// Returns the latest versions that PinChoice::takesLatest passes over, because they have failed for this application.
[[nodiscard]] SecretPins failedLatestVersions(const Store &store, const Record &application, bool isEmergency);

/// Returns whether the configuration in the text of an application has `nesoi-secret(` in a key, or without a name.
[[nodiscard]] bool hasMalformedReference(QByteArrayView text);

/// Returns whether the text of an application has a reference that is ordinary text.
[[nodiscard]] bool hasUnpinnedReference(QByteArrayView text);

/// A pin in an application, in the candidate of a rollout that has not ended, or in a proposal that waits.
struct SecretUse {
    enum class Kind : quint8 {
        Stored,
        Running, ///< The pin is in an earlier configuration, which live instances still run.
        Unconfirmed, ///< They have a later file, but nothing has told their programs.
        Fallback, ///< They return to that configuration if the present one fails its probation.
    };

    ResourcePath path; ///< Of the application, the rollout or the proposal.
    std::string version;
    Kind kind = Kind::Stored;
    qint64 instances = 0; ///< How many need it, unless it is Stored.
};

using SecretUses = std::map<std::string, std::vector<SecretUse>>; ///< By the names of the secrets.

inline constexpr std::array kindsWithPins{ResourceKind::Application, ResourceKind::Rollout, ResourceKind::Proposal};
/// Returns the pins of a record of these kinds that count as a SecretUse.
[[nodiscard]] SecretPins pinsInUse(const Record &record);
/// Returns the uses of one secret, without reading the applications that have no pin of it.
[[nodiscard]] std::vector<SecretUse> usesOfSecret(const Store &store, const ResourcePath &secret);

} // namespace nesoi
