// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/writes/pendingwrite.h"

// Warns a client that a program would not get the value of a secret exactly. A warning tells a little about the value,
// so only a client that has sent the value, or may read it, gets one.

namespace nesoi
{

inline constexpr char adviceWithoutSecrets[]
    = "Start the nodes with a cluster key and a secrets key, or use nesoid --dev for development.";

/// Returns the warnings for a client that writes an application. The application has its pins. On a node without
/// secrets, the warning is that its references stay text.
/// isCheck: those about what may be intended are advisory or left out, so that they do not fail --strict.
[[nodiscard]] ApiWarnings warnOfPinnedSecrets(const NodeContext &node, const TokenPointer &access,
                                              const Document &application, bool isCheck = false);

/// Returns the warnings for a client that stores a value, about the applications that pin a version of its secret.
[[nodiscard]] ApiWarnings warnOfNewValue(const Store &store, const TokenPointer &access, const ResourcePath &secret,
                                         QByteArrayView value);

} // namespace nesoi
