// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QString>

#include <optional>

namespace nesoi
{

/// The lowest limits of this process's control groups and their parents, with cgroup v1 or v2.
struct CgroupLimits {
    std::optional<qint64> memoryBytes{};
    std::optional<qint64> throttledAboveBytes{}; ///< `memory.high`: beyond it, the kernel slows the process down.
    std::optional<qint64> processors{}; ///< The quota of CPU time, rounded up to whole processors.

    /// Reads them from /proc and the mounted cgroup file systems. A file that cannot be read sets no limit.
    /// root: the folder that stands for "/".
    [[nodiscard]] static CgroupLimits read(const QString &root = {});
};

/// Returns how many connections a node accepts without --max-connections, given its memory and its limit on open files.
[[nodiscard]] int defaultMaxConnections(qint64 memoryBytes, qint64 files, bool hasTls);

} // namespace nesoi
