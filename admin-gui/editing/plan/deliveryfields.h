// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/plan/plan.h"

#include <QWidget>

class QCheckBox;

namespace nesoi
{

struct ClusterStatus;
class RolloutFields;

/// The part of a review in which the user chooses a PlanDelivery. It shows only what applies to the chosen items, and
/// what the user may do.
class DeliveryFields : public QWidget
{
    Q_OBJECT

public:
    DeliveryFields(const PlanDelivery &delivery, const ClusterStatus &cluster, QWidget *parent);

    void setItems(const Plan &plan, const QList<PlanItem> &items);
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
    RolloutFields *m_options;
};

} // namespace nesoi
