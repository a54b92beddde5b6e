// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/catalogrows.h"
#include "client/catalog/sortedtable.h"
#include "pages/applications/rolloutwatch.h"

#include <QCoreApplication>

namespace nesoi
{

/// What the console says about the last rollout of an application, in the current language.
struct RolloutTexts {
    Q_DECLARE_TR_FUNCTIONS(nesoi::RolloutTexts)

public:
    QString state; ///< A heading, such as "Step 1 of 3".
    QString failure{}; ///< Why it was taken back, or could not be read.
    QStringList details{}; ///< Sentences: what happens, who has started it and why, the skipped hosts.

    [[nodiscard]] static RolloutTexts of(const RolloutWatch::Reading &reading, const SortedTable<HostRow> &hosts);
};

} // namespace nesoi
