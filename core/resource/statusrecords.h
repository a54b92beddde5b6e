// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/instances/instancestate.h"
#include "resource/document.h"

// The records that clients write for the status (docs/reference/status.md).

namespace nesoi
{

KindTraits::Parse parseHealthDocument;
KindTraits::Parse parseAcknowledgementDocument;

/// Of the crashed instances of a service, the leader keeps this many reports, and as many of the stopped ones.
inline constexpr size_t maxExitReports = 100;

[[nodiscard]] InstanceState stateOfHealthReport(QByteArrayView text);
/// Returns whether an instance was stopped while it was unhealthy, or its program has exited without being asked to.
[[nodiscard]] bool isUnplannedStop(QByteArrayView text);
/// Returns whether an instance has served until a restart.
[[nodiscard]] bool isInterruptedInstance(QByteArrayView text);
/// Subtracts a field of a health report, such as "duration_ms", from a time in microseconds since 1970.
[[nodiscard]] qint64 timeBefore(qint64 time, QByteArrayView text, QByteArrayView key);
/// Returns how long a health report counts unless it is repeated, in microseconds.
[[nodiscard]] qint64 ttlOfHealthReport(QByteArrayView text);

} // namespace nesoi
