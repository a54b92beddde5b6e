// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rollout/records/rollout.h"
#include "store/store.h"

#include <set>
#include <string>

// A version of a secret has failed for an application if a rollout that changed only pins was rolled back, or undone.
// Only the last rollout is in memory, so each one passes these versions on to the next (docs/reference/secrets.md).

namespace nesoi
{

using PinSet = std::set<std::string>; ///< Each has the form NAME:VERSION.

/// Returns the pins that have failed for an application, and that it does not have.
[[nodiscard]] PinSet failedPinsOf(const Store &store, const Record &application);

/// Returns the pins of changes that were rolled back or reverted, perhaps for another cause, and that would replace
/// those of the application.
[[nodiscard]] PinSet suspectedPinsOf(const Store &store, const Record &application);

/// Returns the last part of Record::fields() for a revert. If the two versions differ only in their pins, those of the
/// refused one have failed, too. Otherwise they are suspected. A Batch passes this field on to later versions.
[[nodiscard]] QByteArray printRevertedPins(const Record &refused, const Record &previous);

/// Gives a new rollout the fields `rotated_pins`, `failed_pins` and `suspected_pins`.
/// base: the application that it changes.
void notePinsInRollout(const Store &store, const Record &base, Rollout &rollout);

} // namespace nesoi
