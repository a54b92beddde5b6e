// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/version.h"

#include <functional>
#include <span>
#include <vector>

namespace nesoi
{

class HistoryAccess;

/// This node has gone from one version of an application to another one that has not replaced it. Either the node has
/// missed the versions between them, or the first one was overwritten.
struct VersionJump {
    enum class Outcome : quint8 { NothingLost, ChangeLost, Unknown };

    ResourcePath application;
    RecordVersion from;
    RecordVersion to;

    /// Returns whether two successive versions are a jump, and too far apart for writers in a healthy cluster.
    /// replaces: Record::replaces of the later one.
    [[nodiscard]] static bool isBetween(HybridTime earlier, HybridTime later, HybridTime replaces);

    /// versions: of the application, the newest first, after relateVersions(). Unknown: some of them are missing.
    [[nodiscard]] Outcome outcomeIn(std::span<const Version> versions) const;
};
using VersionJumps = std::vector<VersionJump>;

/// Finds the jumps to the current versions in this node's data file. It reads the file in pieces, between other work.
void scanForVersionJumps(HistoryAccess &access, const std::function<void(VersionJumps &&)> &done);

} // namespace nesoi
