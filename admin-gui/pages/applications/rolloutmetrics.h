// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rollout/records/rollout.h"
#include "shell/look/label.h"

namespace nesoi
{

/// Shows a line for each metric of a rollout: its latest and worst value, and its limit.
class RolloutMetrics : public Label
{
    Q_OBJECT

public:
    explicit RolloutMetrics(QWidget *parent);

    void setReadings(const Rollout &rollout, const QByteArray &record); ///< record: /app/NAME/rollout/readings
};

} // namespace nesoi
