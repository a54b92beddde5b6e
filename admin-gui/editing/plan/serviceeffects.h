// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/plan/plan.h"

#include <QCoreApplication>

namespace nesoi
{

/// Says which hosts clients still find after a plan has deleted hosts or has taken them out of service.
class ServiceEffects
{
    Q_DECLARE_TR_FUNCTIONS(nesoi::ServiceEffects)

public:
    ServiceEffects(const PlanTarget &target, const QList<PlanItem> &items);

    QStringList warnings; ///< One for each service that loses its last host, or may lose it.
    QStringList notes; ///< One for each other service that loses a host.
};

} // namespace nesoi
