// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/attentionreport.h"
#include "client/catalog/catalogrows.h"
#include "client/catalog/sortedtable.h"
#include "pages/applications/rolloutwatch.h"

#include <QStringList>

namespace nesoi
{

/// What the tab "Rollout" says.
struct RolloutTexts {
    QString state; ///< A heading, such as "Promoted".
    QString failure{}; ///< Why it was rolled back, has not started, or could not be read.
    QStringList details{}; ///< What happens, who has started it and why, and the skipped hosts.
};

[[nodiscard]] RolloutTexts rolloutTexts(const RolloutWatch::Reading &reading, const SortedTable<HostRow> &hosts);
/// Says how many instances have refused the stored version of an application, and why. Empty if none has.
[[nodiscard]] QString storedRefusalsText(const AttentionReport &status, const ResourcePath &application);

} // namespace nesoi
