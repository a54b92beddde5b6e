// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/plan/plan.h"

#include <QWidget>

class QCheckBox;
class QToolButton;

namespace nesoi
{

struct ClusterStatus;
class Label;
class RolloutFields;

/// The part of a review in which the user chooses a PlanDelivery. It shows only what applies to the chosen items, and
/// what the user may do.
class DeliveryFields : public QWidget
{
    Q_OBJECT

public:
    DeliveryFields(const PlanDelivery &delivery, const ClusterStatus &cluster, QWidget *parent);

    /// mayHaveInstances: false if no instance can try one of the rollouts. Their options are then not offered.
    void setItems(const Plan &plan, const QList<PlanItem> &items, bool mayHaveInstances);
    [[nodiscard]] PlanDelivery delivery() const;
    [[nodiscard]] RolloutFields &options() const { return *m_options; } ///< The parent puts them into its layout.

Q_SIGNALS:
    void toggled(); ///< Emitted when the user has clicked a box.

private:
    const bool m_isUpgraded; ///< Compat(0.3.0): such nodes have neither waves nor urgent rollouts.
    QCheckBox *m_rollsOut;
    QCheckBox *m_untested;
    QCheckBox *m_urgent;
    QCheckBox *m_emergency;
    QToolButton *m_summary; ///< Names the options, and unfolds them.
    Label *m_warning;
    RolloutFields *m_options;
};

} // namespace nesoi
