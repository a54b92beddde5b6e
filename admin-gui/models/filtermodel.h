// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "models/tablemodel.h"

#include <QAbstractProxyModel>
#include <QString>

#include <functional>
#include <span>
#include <vector>

namespace nesoi
{

/// Filters the rows of a TableModel by text and sorts them by a column. It replaces QSortFilterProxyModel, because it
/// handles 100,000 rows within a tenth of a second. It is faster for three reasons: it calls matches(), which creates
/// no QString; if the user types more, it checks only the remaining rows; and it reports a new filter to views with a
/// few signals instead of one for each range of rows.
///
/// Selection, current row and scroll position stay as they are, because persistent indexes of remaining rows stay
/// valid.
class FilterModel : public QAbstractProxyModel
{
    Q_OBJECT

public:
    /// Maximum number of rows to move one by one. If there are more, all rows are sorted again.
    static constexpr int maxSingleMoves = 256;

    explicit FilterModel(TableModel &source, QObject *parent = nullptr); ///< source: must outlive this model.

    [[nodiscard]] QString filter() const { return QString::fromUtf8(m_filterText); }
    /// Shows only rows that contain all words of the text, ignoring case. Empty: all rows.
    void setFilter(const QString &text);
    /// Sets an additional condition for rows of the source. Null: none. Call it again if the result of the condition
    /// changes.
    void setCondition(std::function<bool(int row)> condition);

    /// Sets a function that returns the text of a cell for screen readers, or an invalid QVariant to use its normal
    /// text. Call it before the model is shown.
    void setAccessibleText(std::function<QVariant(const QModelIndex &)> text) { m_accessibleText = std::move(text); }

    [[nodiscard]] int sortColumn() const { return m_sortColumn; }

    [[nodiscard]] QModelIndex mapToSource(const QModelIndex &index) const override;
    [[nodiscard]] QModelIndex mapFromSource(const QModelIndex &sourceIndex) const override;
    [[nodiscard]] QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    [[nodiscard]] QModelIndex parent(const QModelIndex & /*index*/) const override { return {}; }
    [[nodiscard]] QModelIndex sibling(int row, int column, const QModelIndex &index) const override;
    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] bool hasChildren(const QModelIndex &parent = {}) const override { return rowCount(parent) > 0; }
    [[nodiscard]] QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    /// Returns the same flags for all rows: this must be fast, because views call it for each row.
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override;
    void sort(int column, Qt::SortOrder order = Qt::AscendingOrder) override;

private:
    void sourceInserted(const QModelIndex &parent, int first, int last);
    void sourceAboutToRemove(const QModelIndex &parent, int first, int last);
    void sourceRemoved(const QModelIndex &parent, int first, int last);
    void sourceChanged(const QModelIndex &topLeft, const QModelIndex &bottomRight, const QList<int> &roles);

    [[nodiscard]] bool isAccepted(int sourceRow) const;
    [[nodiscard]] bool isInSourceOrder() const { return m_sortColumn <= 0; }
    [[nodiscard]] bool isBefore(int sourceRow, int other) const; ///< Compares in the current sort order.
    [[nodiscard]] int insertionRow(int sourceRow) const; ///< Returns the row at which it would be inserted.
    [[nodiscard]] int proxyRow(int sourceRow) const; ///< Returns −1 if the row is not shown.
    void insertOne(int sourceRow) { insertEntries(insertionRow(sourceRow), {&sourceRow, 1}); }
    void insertEntries(int place, std::span<const int> entries);
    void removeEntries(int place, int end); ///< end: not included.
    void changeOne(int sourceRow);
    void invalidateProxyRows() { m_hasProxyRows = false; }
    void sortRows(std::vector<int> &rows) const;
    [[nodiscard]] std::vector<int> acceptedRows() const;
    void rebuild(bool narrowing = false);
    /// Inserts, moves and removes rows, so that persistent indexes stay valid.
    void setRows(const std::vector<int> &rows);
    void reorder(std::vector<int> rows); ///< rows: the same rows in a new order.

    TableModel &m_source;
    std::vector<int> m_rows; ///< Source rows in the order in which they are shown.
    mutable std::vector<int> m_proxyRows; ///< For each source row, its index in m_rows, or −1.
    mutable bool m_hasProxyRows = false;
    QByteArray m_filterText;
    QByteArrayList m_words; ///< In lower case.
    std::function<bool(int row)> m_condition;
    std::function<QVariant(const QModelIndex &index)> m_accessibleText;
    int m_sortColumn = 0;
    Qt::SortOrder m_sortOrder = Qt::AscendingOrder;
};

} // namespace nesoi
