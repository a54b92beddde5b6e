// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "models/agetext.h"
#include "models/tablemodel.h"

#include <QCoreApplication>
#include <QHash>

#include <functional>
#include <utility>
#include <vector>

namespace nesoi
{

/// A model that shows a SortedTable. The constructor of a subclass adds the columns in the order of its enum Column.
template <typename Row>
class RowModel : public TableModel
{
public:
    [[nodiscard]] const Row &at(int row) const { return m_table.at(row); }
    /// Returns −1 if there is none.
    [[nodiscard]] int rowOf(const typename SortedTable<Row>::Key &key) const
    {
        return static_cast<int>(m_table.find(key));
    }

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : static_cast<int>(m_table.size());
    }

    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : static_cast<int>(m_columns.size());
    }

    [[nodiscard]] QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override
    {
        if (!index.isValid())
            return {};
        const Row &row = at(index.row());
        const ColumnSpec &column = m_columns[static_cast<size_t>(index.column())];
        switch (role) {
        case Qt::DisplayRole:
            return column.text(row);
        case Qt::ToolTipRole:
            return column.toolTip ? column.toolTip(row) : column.text(row);
        case Qt::TextAlignmentRole:
            return column.isNumber ? QVariant(Qt::AlignRight | Qt::AlignVCenter) : QVariant();
        case SortRole:
            return column.sortKey ? column.sortKey(row) : column.text(row);
        default:
            const auto value = m_roles.constFind(role);
            return value == m_roles.constEnd() ? QVariant() : (*value)(row);
        }
    }

    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override
    {
        if (orientation != Qt::Horizontal || section < 0 || section >= columnCount())
            return {};
        const ColumnSpec &column = m_columns[static_cast<size_t>(section)];
        if (role == Qt::TextAlignmentRole)
            return QVariant((column.isNumber ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
        const char *text = role == Qt::DisplayRole ? column.title : role == Qt::ToolTipRole ? column.help : nullptr;
        return text ? QCoreApplication::translate(metaObject()->className(), text) : QVariant();
    }

protected:
    using Text = std::function<QString(const Row &)>;
    using Value = std::function<QVariant(const Row &)>;

    struct ColumnSpec {
        const char *title; ///< Marked with QT_TR_NOOP().
        Text text;
        Value sortKey{}; ///< Empty: the text.
        Text toolTip{}; ///< Empty: the text.
        bool isNumber = false; ///< Aligns the title and the cells to the right.
        bool isAge = false; ///< The text changes as time passes.
        const char *help = nullptr; ///< The tool tip of the title, marked with QT_TR_NOOP().
    };

    /// Shows m_rows, which the subclass fills.
    explicit RowModel(QObject *parent)
        : TableModel(parent)
        , m_table(m_rows)
    {
        follow(m_rows);
    }

    /// table: must outlive the model.
    RowModel(const SortedTable<Row> &table, QObject *parent)
        : TableModel(parent)
        , m_table(table)
    {
        follow(table);
    }

    void addColumn(ColumnSpec column)
    {
        if (column.isAge)
            m_ageColumns.append(static_cast<int>(m_columns.size()));
        m_columns.push_back(std::move(column));
    }

    /// Adds a column that shows a time as "3 min ago". time: in microseconds since 1970.
    void addAgeColumn(const char *title, const std::function<qint64(const Row &)> &time)
    {
        addColumn({.title = title,
                   .text = [time](const Row &row) { return ageText(time(row), nowMicroseconds()); },
                   .sortKey = time,
                   .toolTip = [time](const Row &row) { return timeText(time(row)); },
                   .isAge = true});
    }

    /// Sets what data() returns for a role that is equal in all columns, such as PathRole.
    void setRole(int role, const Value &value) { m_roles.insert(role, value); }

    SortedTable<Row> m_rows;

private:
    const SortedTable<Row> &m_table;
    std::vector<ColumnSpec> m_columns;
    QHash<int, Value> m_roles;
};

} // namespace nesoi
