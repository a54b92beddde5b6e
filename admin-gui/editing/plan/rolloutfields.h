// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/apirequest.h"

#include <QWidget>

class QComboBox;
class QLineEdit;

namespace nesoi
{

struct Policy;

/// The options of the rollouts in a review. An empty field is not sent, and shows the default of the node.
class RolloutFields : public QWidget
{
    Q_OBJECT

public:
    RolloutFields(const ApiRequest::Query &options, bool hasWaves, QWidget *parent);

    /// Takes the minimum bake time and the required waves. isUsed: the review has a rollout.
    void setLimits(const Policy &limits, bool isUsed);
    void addLabels(const QByteArrayList &labels); ///< Offers the labels of all instances for canaries and waves.
    [[nodiscard]] ApiRequest::Query options() const;
    [[nodiscard]] QString problem() const; ///< Returns why the node would refuse the options, or an empty text.
    [[nodiscard]] QString summary() const; ///< Returns the main options, and all others that are set, in one line.
    [[nodiscard]] QString warning() const; ///< Names the waves that no instance is in. Empty if there are none.

Q_SIGNALS:
    void edited();

private:
    void addField(QWidget *field, const char *name, const QString &text, const QString &help);
    void addWaveMenu();

    QLineEdit *m_steps;
    QComboBox *m_label;
    QLineEdit *m_waves;
    QLineEdit *m_waveSteps;
    QLineEdit *m_bake;
    QLineEdit *m_timeout;
    QByteArrayList m_labels;
    bool m_isUsed = false;
    double m_minBake = 0; ///< In seconds.
};

} // namespace nesoi
