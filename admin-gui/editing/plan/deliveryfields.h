// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/plan/plan.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QLineEdit;
class QSpinBox;

namespace nesoi
{

/// The part of a review in which the user chooses a PlanDelivery. It shows only what applies to the chosen items.
class DeliveryFields : public QWidget
{
    Q_OBJECT

public:
    DeliveryFields(const PlanDelivery &delivery, QWidget *parent);

    void setItems(const Plan &plan, const QList<PlanItem> &items);
    void addLabels(const QByteArrayList &labels); ///< Offers them for the canaries.
    [[nodiscard]] PlanDelivery delivery() const;
    [[nodiscard]] bool takesText(const QWidget *widget) const { return m_options->isAncestorOf(widget); }

Q_SIGNALS:
    void toggled(); ///< Emitted when the user has clicked a box.

private:
    void createOptions();
    void setOptions(const ApiRequest::Query &options);

    QCheckBox *m_rollsOut;
    QCheckBox *m_untested;
    QCheckBox *m_emergency;
    QWidget *m_options;
    QLineEdit *m_steps;
    QComboBox *m_label;
    QSpinBox *m_bake;
    QSpinBox *m_timeout;
};

} // namespace nesoi
