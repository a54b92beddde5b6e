// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rollout/records/rollout.h"

#include <QWidget>

namespace nesoi
{

/// Plots the readings of each metric of a rollout against its limit.
class RolloutMetrics : public QWidget
{
    Q_OBJECT

public:
    explicit RolloutMetrics(QWidget *parent);

    void setReadings(const Rollout &rollout, const QByteArray &record); ///< record: /app/NAME/rollout/readings
};

} // namespace nesoi
