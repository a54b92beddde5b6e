// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArrayView>

// The dry run of a write is the same request with a prefix before its path. It takes the route, the handler and the
// checks of the write, and only the Batch leaves out its record. Unlike a parameter or a header, the prefix cannot be
// ignored by an older node.

namespace nesoi
{

inline constexpr QByteArrayView dryRunPrefix("/dry-run");

/// path: Target::path of a request that has a route.
[[nodiscard]] inline bool isDryRunPath(QByteArrayView path)
{
    return path.startsWith(dryRunPrefix);
}

/// Returns the path of the write that a dry run stands for. Any other path stays as it is.
[[nodiscard]] inline QByteArrayView withoutDryRunPrefix(QByteArrayView path)
{
    return isDryRunPath(path) ? path.sliced(dryRunPrefix.size()) : path;
}

} // namespace nesoi
