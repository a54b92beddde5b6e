// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <cstdint>

namespace nesoi::client
{

/// What an instance knows about one version of an application. docs/internals/run.md has a diagram.
enum class VersionState : std::uint8_t {
    Waiting, ///< The instance waits for its turn.
    Unverified,
    Rejected, ///< It has failed before the program got it. Another verification may accept it.
    Accepted, ///< The program may get it.
    OnTrial, ///< The program has loaded it.
    Healthy, ///< It is on trial, and its last health check has passed.
    Proven,
    Suspect, ///< The program has failed with it, and has not succeeded with the earlier version yet.
    Refused,
    Acquitted, ///< The earlier version fails, too. So the program gets this one, and that failure no longer counts.
    Shelved, ///< It has kept failing since its acquittal, so the program tries the earlier version again.
    Barred, ///< It is a refused candidate that the host reports only while its rollout offers it.
    Withdrawn, ///< Another version has replaced it, but the program may still have it.
};

enum class VersionEvent : std::uint8_t {
    GetsTurn,
    LosesTurn,
    Verified,
    FailsVerification,
    Loaded,
    CheckPasses,
    CheckFails,
    EndsBake,
    EndsProbation,
    Fails, ///< The earlier version will show whether this one is the cause.
    FailsFinally,
    EarlierWorks,
    EarlierFails,
    KeepsFailing,
    Retried,
    Reopened, ///< It needs another turn, because its failure may have had another cause.
    Dismissed,
    Superseded,
};

/// Returns the same state if the event does not concern it. No state changes in any other way.
[[nodiscard]] VersionState stateAfter(VersionState state, VersionEvent event);

/// Returns whether the program has had the version, and has not failed with it.
[[nodiscard]] bool isEstablished(VersionState state);
/// Returns whether the program may get the version.
[[nodiscard]] bool isUsable(VersionState state);
/// Returns whether the version has failed in a way that no verification undoes, even if it was acquitted.
[[nodiscard]] bool hasFailedTrial(VersionState state);

} // namespace nesoi::client
