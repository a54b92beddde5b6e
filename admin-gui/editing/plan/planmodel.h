// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/plan/planeffects.h"

#include <QAbstractTableModel>

namespace nesoi
{

/// The resources of a plan that need a look: failures first, then those with warnings, then the other changes.
/// Unchanged and finished ones are left out.
class PlanModel : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column : quint8 { Resource, Result };

    /// Both must outlive the model.
    PlanModel(PlanRun &run, const PlanEffects &effects, QObject *parent);

    void reload(bool hasBoxes);
    void refresh() { Q_EMIT dataChanged(index(0, Resource), index(rowCount({}) - 1, Result)); }
    [[nodiscard]] qsizetype itemIndex(int row) const { return m_rows.at(row); }

    [[nodiscard]] int rowCount(const QModelIndex &parent) const override
    {
        return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
    }
    [[nodiscard]] int columnCount(const QModelIndex & /*parent*/) const override { return 2; }
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override
    {
        return QAbstractTableModel::flags(index) | Qt::ItemIsUserCheckable;
    }
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;

Q_SIGNALS:
    void chosen(); ///< Emitted when the user has toggled a box.

private:
    [[nodiscard]] static QString resultText(const PlanItem &item);

    PlanRun &m_run;
    const PlanEffects &m_effects;
    QList<qsizetype> m_rows; ///< Indexes of items.
    bool m_hasBoxes = false;
};

} // namespace nesoi
