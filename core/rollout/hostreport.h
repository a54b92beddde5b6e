// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rollout/rollout.h"

#include <QByteArray>

#include <functional>
#include <optional>
#include <vector>

namespace nesoi
{

/// Returns whether a host has not expired (Liveness::isAlive()).
using IsHostAlive = std::function<bool(const ResourcePath &host)>;

/// What the attributes of a host say about one application. `nesoi run` writes them, but any client may.
struct HostReport {
    /// Compat(0.1.0): OldClient stands for a `nesoi run` of that release.
    enum class Support : quint8 { OldClient, NoReload, TriesCandidates }; ///< From `nesoi_rollout`.

    Support support = Support::OldClient;
    QByteArray usedVersion{};
    QByteArray trialId{}; ///< From `nesoi_trial`. It changes if `nesoi run` is started again.
    std::vector<QByteArray> labels{};
    QByteArray refusedVersion{}; ///< Empty if the host has refused nothing.
    RolloutHost refusal{};

    /// Returns nothing if the host neither uses the application nor has refused a version of it.
    [[nodiscard]] static std::optional<HostReport> parse(const Record &host, const ResourcePath &application);
};

} // namespace nesoi
