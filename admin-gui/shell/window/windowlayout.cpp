// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/window/windowlayout.h"

#include <QHeaderView>
#include <QSettings>
#include <QSplitter>
#include <QTabWidget>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr const char *earlierColumnsProperty = "earlierColumns"; // Compat(preview): see setEarlierColumns().

QByteArray stateOf(const QTabWidget &tabs)
{
    return QByteArray::number(tabs.currentIndex());
}

QByteArray stateOf(const auto &part)
{
    return part.saveState();
}

void setState(QTabWidget &tabs, const QByteArray &state)
{
    tabs.setCurrentIndex(state.toInt());
}

/// Compat(preview): copies what a user can change: the order of the columns, their widths and the sorting. columns: for
/// each column of `earlier`, its number in `header`.
void copyColumns(const QHeaderView &earlier, QHeaderView &header, const QList<int> &columns)
{
    QList<int> positions;
    for (const int column : columns)
        positions.append(header.visualIndex(column));
    std::ranges::sort(positions);
    for (int position = 0; position < earlier.count(); ++position) {
        const int earlierColumn = earlier.logicalIndex(position);
        const int column = columns.value(earlierColumn, -1);
        if (column < 0) // The file may have been edited by hand.
            return;
        header.swapSections(header.visualIndex(column), positions.at(position));
        if (!earlier.isSectionHidden(earlierColumn))
            header.resizeSection(column, earlier.sectionSize(earlierColumn));
    }
    header.setSortIndicator(columns.value(earlier.sortIndicatorSection()), earlier.sortIndicatorOrder());
}

/// Compat(preview): also restores a state with fewer columns.
void setState(QHeaderView &header, const QByteArray &state)
{
    const auto columns = header.property(earlierColumnsProperty).value<QList<int>>();
    QHeaderView saved(Qt::Horizontal);
    saved.doItemsLayout(); // Otherwise it would do so later, and remove the restored columns.
    if (!columns.isEmpty() && saved.restoreState(state) && saved.count() == columns.size())
        copyColumns(saved, header, columns);
    else
        header.restoreState(state);
}

void setState(auto &part, const QByteArray &state)
{
    part.restoreState(state);
}

/// Calls visit(key, splitter, header or tab widget) for each part of a page whose state is saved.
template <typename Visit>
void forEachSaved(const QWidget &page, Visit visit)
{
    const auto key = [&page](const QString &name) { return u"layout/%1.%2"_s.arg(page.objectName(), name); };
    const auto splitters = page.findChildren<QSplitter *>();
    for (QSplitter *splitter : splitters) {
        if (!splitter->objectName().isEmpty())
            visit(key(splitter->objectName()), *splitter);
    }
    const auto headers = page.findChildren<QHeaderView *>();
    for (QHeaderView *header : headers) {
        const QString view = header->parent()->objectName();
        if (header->orientation() == Qt::Horizontal && !view.isEmpty())
            visit(key(view), *header);
    }
    const auto tabWidgets = page.findChildren<QTabWidget *>();
    for (QTabWidget *tabs : tabWidgets) {
        if (!tabs->objectName().isEmpty())
            visit(key(tabs->objectName()), *tabs);
    }
}

} // namespace

void saveLayout(QSettings &settings, const QWidget &page)
{
    forEachSaved(page, [&settings](const QString &key, const auto &kept) { settings.setValue(key, stateOf(kept)); });
}

void restoreLayout(QSettings &settings, const QWidget &page)
{
    forEachSaved(page, [&settings](const QString &key, auto &kept) {
        const QByteArray state = settings.value(key).toByteArray();
        if (!state.isEmpty())
            setState(kept, state);
    });
}

void setEarlierColumns(QHeaderView &header, const QList<int> &columns)
{
    header.setProperty(earlierColumnsProperty, QVariant::fromValue(columns));
}

} // namespace nesoi
