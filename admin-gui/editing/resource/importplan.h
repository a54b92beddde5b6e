// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/plan/plan.h"
#include "store/exportdocument.h"

#include <QCoreApplication>

namespace nesoi
{

/// Makes the plans that write resources from elsewhere: from a file, another cluster or an earlier time.
class ImportPlan
{
    Q_DECLARE_TR_FUNCTIONS(nesoi::ImportPlan)

public:
    /// Returns a plan without a title. It refuses invalid resources, and its notes say what else is left out. Any
    /// thread can call it. keepsPins: the pins of the document are those of another cluster, so applications keep their
    /// own.
    [[nodiscard]] static Plan of(const ExportDocument &document, bool keepsPins = false);
    /// Returns the first few of these paths, for a message.
    [[nodiscard]] static QString shortList(const QByteArrayList &paths);
};

} // namespace nesoi
