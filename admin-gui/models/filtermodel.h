// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "models/namegroups.h"
#include "models/tablemodel.h"

#include <QAbstractProxyModel>
#include <QString>

#include <functional>
#include <optional>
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
///
/// A long list can show groups of rows with similar names, see NameGroups. A group is a row of its own above its rows,
/// which are hidden while it is closed. There are groups only in alphabetical order, and not while rows are filtered.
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

    /// Allows groups. nameOf: returns the name of a row of the source.
    void setGroups(NameGroups::NameOf nameOf);
    [[nodiscard]] bool isGroup(const QModelIndex &index) const
    {
        return index.isValid() && index.row() < rowCount() && entryAt(index) < 0;
    }
    [[nodiscard]] bool isOpen(const QModelIndex &group) const { return m_groups->isOpen(entryAt(group)); }
    void setOpen(const QModelIndex &group, bool isOpen);
    /// Opens the groups that contain a row of the source. If it has none yet, later ones will be open.
    void openGroupsOf(int sourceRow);
    /// Returns the groups above a row that contain it, the smallest first.
    [[nodiscard]] QModelIndexList groupsOf(const QModelIndex &index) const;
    /// Returns the source rows of these rows, in the order in which they are shown. A group stands for all its rows.
    [[nodiscard]] QList<int> sourceRowsOf(QModelIndexList indexes) const;
    /// Returns the number of source rows that match the filter, including those in closed groups.
    [[nodiscard]] int matchCount() const { return m_isGrouped ? m_source.rowCount() : rowCount(); }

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

    [[nodiscard]] int entryAt(const QModelIndex &index) const { return m_rows[static_cast<size_t>(index.row())]; }
    [[nodiscard]] QVariant groupData(int group, int column, int role) const;
    [[nodiscard]] bool canGroup() const;
    /// Returns the part of m_rows that shows these source rows, and all groups that contain them. last: not included.
    [[nodiscard]] std::pair<int, int> groupsAround(int first, int last) const;
    void updateGroups(int first, int last); ///< Must be called after source rows were inserted or removed there.
    void replaceEntries(int place, int end, const std::vector<int> &entries);

    [[nodiscard]] bool isAccepted(int sourceRow) const;
    [[nodiscard]] bool isInSourceOrder() const { return m_sortColumn <= 0; }
    [[nodiscard]] bool isBefore(int sourceRow, int other) const; ///< Compares in the current sort order.
    [[nodiscard]] int insertionRow(int sourceRow) const; ///< Returns the row at which it would be inserted.
    [[nodiscard]] int proxyRow(int entry) const; ///< Returns −1 if the entry is not shown.
    /// Returns the position of an entry in m_proxyRows. Groups follow the source rows.
    [[nodiscard]] size_t slotOf(int entry) const;
    [[nodiscard]] size_t slotCount() const;
    void insertOne(int sourceRow) { insertEntries(insertionRow(sourceRow), {&sourceRow, 1}); }
    void insertEntries(int place, std::span<const int> entries);
    void removeEntries(int place, int end); ///< end: not included.
    void changeOne(int sourceRow);
    void invalidateProxyRows() { m_hasProxyRows = false; }
    void sortRows(std::vector<int> &rows) const;
    [[nodiscard]] std::vector<int> acceptedRows();
    void rebuild(bool narrowing = false);
    /// Inserts, moves and removes rows, so that persistent indexes stay valid.
    void setRows(const std::vector<int> &rows);
    void reorder(std::vector<int> rows); ///< rows: the same rows in a new order.

    TableModel &m_source;
    std::vector<int> m_rows; ///< Entries (see NameGroups) in the order in which they are shown.
    mutable std::vector<int> m_proxyRows; ///< For each entry, its index in m_rows, or −1.
    mutable bool m_hasProxyRows = false;
    QByteArray m_filterText;
    QByteArrayList m_words; ///< In lower case.
    std::function<bool(int row)> m_condition;
    std::optional<NameGroups> m_groups;
    bool m_isGrouped = false; ///< m_rows can contain groups.
    std::function<QVariant(const QModelIndex &index)> m_accessibleText;
    int m_sortColumn = 0;
    Qt::SortOrder m_sortOrder = Qt::AscendingOrder;
};

} // namespace nesoi
