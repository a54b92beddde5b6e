// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/instances/instancestate.h"
#include "instances/attributeentries.h"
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

[[nodiscard]] QString shortenDetail(const std::string &text); ///< For a sentence in an attribute.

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

enum class VersionStatus : quint8 { Current, Unconfirmed, Candidate, Refused, Outdated, Waiting };
inline constexpr std::array versionStatusNames{"current", "unconfirmed", "candidate", "refused", "outdated", "waiting"};

/// The versions of one application that a host names, in microseconds since 1970; 0: none.
struct ReportedVersions {
    using Map = std::map<ResourcePath, ReportedVersions>;

    qint64 used = 0;
    qint64 refused = 0;
    bool isUnwritable = false; ///< The cause of that refusal is HostCause::Write, so it says nothing about the version.
    std::optional<qint64> confirmed{}; ///< Only if nothing has told the program of `used`: what it had, if known.
    std::optional<LateState> lateState{};
    std::optional<WaitCause> waitCause{};
    std::optional<TurnState> turnState{};
    qint64 turnVersion = 0;
    qint64 turnSince = 0; ///< The first version for which it has waited since its last trial
    bool hasRunBefore = false; ///< It has served with the content of `turnVersion`.
    std::vector<qint64> fallbacks{}; ///< Only those that pin secrets.

    /// Leaves out all that is no version of an application, because any client may write these attributes.
    /// isWanted: selects the applications; may be null.
    [[nodiscard]] static Map parse(const Record &host, const std::function<bool(const ResourcePath &)> &isWanted = {});
    [[nodiscard]] static ReportedVersions of(const Record &host, const ResourcePath &application);
    [[nodiscard]] bool isOnlyWaiting() const { return waitCause && used == 0 && refused == 0 && !lateState; }
    /// Returns nothing unless the state concerns this version.
    [[nodiscard]] std::optional<TurnState> turnFor(const Record &application) const;
    [[nodiscard]] bool refuses(const Record &application) const; ///< For any cause.
    [[nodiscard]] bool cannotWrite(const Record &application) const { return isUnwritable && refuses(application); }
    /// Returns whether it refuses the version for a cause that may lie in the version.
    [[nodiscard]] bool blames(const Record &application) const { return !isUnwritable && refuses(application); }
    /// application: null if it has never existed. candidate: the version of its running rollout, or 0.
    [[nodiscard]] VersionStatus compareWith(const Record *application, qint64 candidate) const;
    auto operator<=>(const ReportedVersions &) const = default;
};

/// What the attributes of a host say about one application. `nesoi run` writes them, but any client may. Its
/// size does not grow with that of the host.
struct HostReport {
    /// Compat(0.1.0): OldClient stands for a `nesoi run` of that release.
    enum class Support : quint8 { OldClient, NoReload, TriesCandidates }; ///< From `nesoi_rollout`.

    Support support = Support::OldClient;
    bool takesTurns = false; ///< From `nesoi_turns`.
    bool knowsSites = false; ///< From `nesoi_sites`: it patches all formats, and takes turns as a latecomer.
    bool isUnproven = false; ///< From `nesoi_unproven`: it cannot show that its program has loaded a file.
    QByteArray usedVersion{};
    QByteArray trialId{}; ///< From `nesoi_trial`. It changes if `nesoi run` is started again.
    QByteArray refusedVersion{}; ///< Empty if the host has refused nothing.
    RolloutHost refusal{};
    QByteArray stoppedVersion{}; ///< The rollout during which it was told to stop while it was healthy.
    std::optional<LateState> lateState{}; ///< From `nesoi_late`.

    /// host: the record of a host, or of its report. Returns nothing if it does not name the application.
    [[nodiscard]] static std::optional<HostReport> parse(const Record &host, const ResourcePath &application);
};

} // namespace nesoi
