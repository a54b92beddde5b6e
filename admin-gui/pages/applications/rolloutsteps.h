// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rollout/records/rollout.h"

#include <QWidget>

#include <set>

class QHBoxLayout;

namespace nesoi
{

class InstanceModel;
class Label;

/// Shows a bar for each step of a rollout with its sites, and how long the current step still bakes.
///
/// Only the leader knows when a bake began. It begins when the last instance reports the candidate, so the time of the
/// last change of these hosts is a close estimate.
class RolloutStepBars : public QWidget
{
    Q_OBJECT

public:
    RolloutStepBars(const InstanceModel &instances, QWidget *parent); ///< instances: must outlive this object.

    void setRollout(const Rollout &rollout); ///< Call it once a second while the rollout is running.

private:
    [[nodiscard]] static QString sitesText(const std::set<QString> &sites, const std::set<QString> &lost);
    void showCaption(int step, int instances, const QString &sites);
    /// Says what the current step waits for, and returns how far it has come, from 0 to 1.
    [[nodiscard]] double showCurrentStep(const Rollout &rollout);

    const InstanceModel &m_instances;
    QHBoxLayout *m_row;
    Label *m_countdown;
};

} // namespace nesoi
