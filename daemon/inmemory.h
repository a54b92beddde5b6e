// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QLatin1StringView>

namespace nesoi
{

/// Stands for the data file of a development node. Its database and its spools are in the memory of the process, so
/// that not even SIGKILL leaves a file behind.
inline constexpr QLatin1StringView inMemoryFile(":memory:");

/// The limit for that database, which is SQLite's default, and for each spool.
inline constexpr qint64 maxInMemoryBytes = qint64(1) << 30;

} // namespace nesoi
