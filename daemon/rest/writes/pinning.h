// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/handlers/handlers.h"
#include "secrets/pins.h"
#include "store/writerequest.h"

// Gives the applications that clients send the pins of their secrets.

namespace nesoi
{

/// Returns why a feature around secrets must wait for an older member.
[[nodiscard]] std::optional<Problem> checkSecretsLevel(const NodeContext &node, QByteArrayView feature);

/// Returns false if each reference is ordinary text, because this node has neither a secrets key nor a secret.
[[nodiscard]] bool hasSecrets(const NodeContext &node);

/// Reads the parameters ?pin, and whether the request is an emergency.
[[nodiscard]] Result<PinChoice, Problem> parsePinChoice(const ApiCall &call);

/// Does pinSecrets(), and checks that all members and instances understand the pins. It sets PinChoice::hasSecrets.
[[nodiscard]] Result<Document, Problem> pinApplication(const NodeContext &node, Document application,
                                                       const RecordPointer &base, PinChoice choice);

/// The same with the choice of a request.
[[nodiscard]] Result<Document, Problem> pinApplication(const ApiCall &call, Result<Document, Problem> &&application,
                                                       const RecordPointer &base);

/// The same for a write of any kind, after it has got its derivation. The pins follow the version that it replaces.
[[nodiscard]] Result<WriteRequest, Problem> pinWrite(const ApiCall &call, Result<WriteRequest, Problem> &&write);

} // namespace nesoi
