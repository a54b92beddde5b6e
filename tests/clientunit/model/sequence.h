// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <string>
#include <string_view>

namespace nesoi::client::model
{

/// A deliberate mistake in the driver of the Controller, which shows that a check works.
enum class Mutant {
    None,
    ForgetsRefusals,
    SkipsVerification,
    KeepsOnlyTheLastVersion,
    HidesFailedReloads,
    IgnoresItsTurn,
    HidesFailedChecks,
    ReloadsAgainAndAgain,
    HidesUndos,
    HidesFailedWrites,
    NeverAdvances,
    KeepsTransitions,
};

/// Drives a real Controller with the random options and events of each seed from 1 to `count`, or else of those in the
/// variable NESOI_SEEDS, such as "17" or "1..500". Returns the seed and the text of the first violation, or an empty
/// string. Without a mutant, it also prints the trace. wanted: only violations that end with this text count.
[[nodiscard]] std::string runSequences(unsigned count, Mutant mutant = Mutant::None, std::string_view wanted = {});

} // namespace nesoi::client::model
