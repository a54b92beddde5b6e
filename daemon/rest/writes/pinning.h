// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/writes/pendingwrite.h"
#include "secrets/pins.h"

// Gives the applications that clients send the pins of their secrets.

namespace nesoi
{

/// Returns why a feature around secrets must wait for an older member.
[[nodiscard]] std::optional<Problem> checkSecretsLevel(const NodeContext &node, QByteArrayView feature);

/// Returns false if each reference is ordinary text, because this node has neither a secrets key nor a secret.
[[nodiscard]] bool hasSecrets(const NodeContext &node);
/// Returns the memory that it takes to write values for the references into the files of an application.
[[nodiscard]] qint64 memoryToTrySecrets(QByteArrayView application);

/// values: those of ?pin.
[[nodiscard]] Result<PinChoice, Problem> parsePinChoice(const QByteArrayList &values);

/// Returns a warning for each secret whose latest version ?pin=latest does not give to this application.
[[nodiscard]] ApiWarnings warnOfFailedPins(const Store &store, const Document &application,
                                           const QByteArrayList &values, bool isEmergency);

/// Compat(0.3.0): Refuses the dry run of its `secret rotate` if each reference to the secret has an encoding. That
/// client would see no change, and report the rotation as done. values: those of ?pin.
[[nodiscard]] std::optional<Problem> checkOldRotation(const Record &application, const QByteArrayList &values);

/// Gives an application its pins, which follow the version that it replaces, and checks that all members and instances
/// understand them.
[[nodiscard]] std::optional<Problem> choosePins(PendingWrite &write);
/// Checks an application whose pins were chosen earlier.
[[nodiscard]] std::optional<Problem> checkKeptPins(PendingWrite &write);

/// Returns whether a write is an emergency that `old-instances` must not stop.
[[nodiscard]] bool ignoresOldInstances(const PendingWrite &write);

} // namespace nesoi
