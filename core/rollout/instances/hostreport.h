// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rollout/records/rollout.h"
#include "store/store.h"

#include <QByteArray>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace nesoi
{

/// Returns whether a host has not expired (Liveness::isAlive()).
using IsHostAlive = std::function<bool(const ResourcePath &host)>;

/// Decides whether one host, or its report, counts in the rollouts of one application: the token that has written it
/// must still exist, and may read the application. Writers that never were a stored token, such as "admin" and the
/// clients of open nodes, could read everything.
class WriterCheck
{
public:
    /// record: of the host or its report. It evaluates the rules of the token only if they are new to this object.
    [[nodiscard]] bool passes(const Store &store, const Record &record, const ResourcePath &host,
                              const ResourcePath &application);

private:
    std::shared_ptr<const Token> m_token;
    bool m_mayRead = false;
};

/// The versions of one application that a host names, in microseconds since 1970; 0: none.
struct ReportedVersions {
    using Map = std::map<ResourcePath, ReportedVersions>;

    qint64 used = 0;
    qint64 refused = 0;
    std::optional<LateState> lateState{};

    /// Leaves out all that is no version of an application, because any client may write these attributes.
    [[nodiscard]] static Map parse(const Record &host);
    [[nodiscard]] bool refuses(const Record &application) const;
    auto operator<=>(const ReportedVersions &) const = default;
};

/// What the attributes of a host say about one application. `nesoi run` writes them, but any client may.
struct HostReport {
    /// Compat(0.1.0): OldClient stands for a `nesoi run` of that release.
    enum class Support : quint8 { OldClient, NoReload, TriesCandidates }; ///< From `nesoi_rollout`.

    Support support = Support::OldClient;
    bool takesTurns = false; ///< From `nesoi_turns`.
    bool knowsSites = false; ///< From `nesoi_sites`: it patches all formats, and takes turns as a latecomer.
    bool isUnproven = false; ///< From `nesoi_unproven`: it cannot show that its program has loaded a file.
    QByteArray usedVersion{};
    QByteArray trialId{}; ///< From `nesoi_trial`. It changes if `nesoi run` is started again.
    std::vector<QByteArray> labels{};
    QByteArray refusedVersion{}; ///< Empty if the host has refused nothing.
    RolloutHost refusal{};
    QByteArray stoppedVersion{}; ///< The rollout during which it was told to stop while it was healthy.
    std::optional<LateState> lateState{}; ///< From `nesoi_late`.

    /// host: the record of a host, or of its report. Returns nothing if it does not name the application.
    [[nodiscard]] static std::optional<HostReport> parse(const Record &host, const ResourcePath &application);
};

/// Compat(0.3.0): Returns the patchNames() of an instance that patches only JSON, and nothing for other hosts.
[[nodiscard]] std::vector<std::string> patchNamesOfOldInstance(const Record &host, const ResourcePath &application);

} // namespace nesoi
