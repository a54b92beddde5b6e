// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "pages/applications/rolloutwatch.h"

#include <QStringList>

#include <set>

namespace nesoi
{

class InstanceModel;

/// What a RolloutView says.
struct RolloutTexts {
    QString state{}; ///< A heading, such as "Promoted". Empty: there is nothing to say.
    QString failure{}; ///< Why it was rolled back, has not started, or could not be read.
    QStringList details{}; ///< What happens, who has started it and why, and the skipped hosts.
    QStringList risks{}; ///< What makes it less safe than usual.
};

[[nodiscard]] RolloutTexts rolloutTexts(const RolloutWatch::Reading &reading, const InstanceModel &instances);
/// Returns the sites that a rollout has lost. While it runs, these include the sites in which all instances are silent.
[[nodiscard]] std::set<QString> lostSites(const Rollout &rollout, const InstanceModel &instances);

} // namespace nesoi
