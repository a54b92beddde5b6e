// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/hookcatalog.h"
#include "models/tablemodel.h"

namespace nesoi
{

/// The web-hooks of all resources. For those of one resource, use a FilterModel with a condition on subjectOf().
class HookModel : public TableModel
{
    Q_OBJECT

public:
    enum Column : quint8 { Subject, Name, Endpoint, Status, Failures, LastDelivery, ColumnCount };
    enum class State : quint8 {
        Unknown,
        Idle, ///< No notification was sent yet.
        Healthy,
        LastFailed, ///< The last attempt failed and will not be repeated, because it was a test.
        Retrying, ///< The last attempt failed and will be repeated.
        Failing, ///< Deliveries failed for too long, and have stopped.
    };

    explicit HookModel(const SortedTable<HookRow> &table, QObject *parent = nullptr);

    /// Returns −1 if there is none.
    [[nodiscard]] int rowOf(const QByteArray &path) const { return static_cast<int>(m_table.find(path)); }
    /// Returns the path of the resource that the web-hook watches, such as "/app/dm".
    [[nodiscard]] QByteArray subjectOf(int row) const;
    [[nodiscard]] static State stateOf(const HookRow &row);

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    [[nodiscard]] bool matches(int row, QByteArrayView folded) const override;

private:
    [[nodiscard]] static QString textOf(const HookRow &row, int column);
    [[nodiscard]] static QVariant sortKeyOf(const HookRow &row, int column);
    [[nodiscard]] static QString statusText(const HookRow &row);
    [[nodiscard]] static QString toolTipOf(const HookRow &row, int column);

    const SortedTable<HookRow> &m_table;
};

} // namespace nesoi
