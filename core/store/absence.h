// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/store.h"

// What the store knows about why a host has no heartbeats.

namespace nesoi
{

/// Returns what is wrong with the token of an expired host, or null. What has happened after the expiry is no cause.
[[nodiscard]] const char *findTokenRefusal(const Store &store, const Record &host);

/// An instance that was killed leaves its report behind, and the next one may have served since. host: may be null or a
/// tombstone.
[[nodiscard]] bool isNewerThanHost(const Record &report, const RecordPointer &host);

} // namespace nesoi
