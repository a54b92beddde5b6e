// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "flowlayout.h"

#include <QStyle>
#include <QWidget>

#include <algorithm>

namespace nesoi
{

FlowLayout::FlowLayout(QWidget *parent, QSize gaps)
    : QLayout(parent)
    , m_gaps(gaps)
{
    setContentsMargins(0, 0, 0, 0);
}

FlowLayout::~FlowLayout()
{
    qDeleteAll(m_items);
}

void FlowLayout::addItem(QLayoutItem *item)
{
    m_items << item;
    invalidate();
}

QLayoutItem *FlowLayout::takeAt(int index)
{
    if (index < 0 || index >= m_items.size())
        return nullptr;
    invalidate();
    return m_items.takeAt(index);
}

int FlowLayout::heightForWidth(int width) const
{
    const auto rows = static_cast<int>((shownItems().size() + columnsFor(width) - 1) / columnsFor(width));
    return std::max(0, rows * (cellSize().height() + m_gaps.height()) - m_gaps.height());
}

QList<QLayoutItem *> FlowLayout::shownItems() const
{
    QList<QLayoutItem *> shown = m_items;
    shown.removeIf([](const QLayoutItem *item) { return item->isEmpty(); });
    return shown;
}

QSize FlowLayout::cellSize() const
{
    QSize size(1, 0);
    for (const QLayoutItem *item : shownItems())
        size = size.expandedTo(item->sizeHint());
    return size;
}

/// Uses as few rows as possible, and distributes the items evenly over them.
int FlowLayout::columnsFor(int width) const
{
    const int items = std::max(1, static_cast<int>(shownItems().size()));
    const int fitting = std::max(1, (width + m_gaps.width()) / (cellSize().width() + m_gaps.width()));
    const int rows = (items + fitting - 1) / fitting;
    return (items + rows - 1) / rows;
}

void FlowLayout::setGeometry(const QRect &rect)
{
    QLayout::setGeometry(rect);
    const int columns = columnsFor(rect.width());
    const QList<QLayoutItem *> items = shownItems();
    QSize step = cellSize() + m_gaps;
    if (!items.isEmpty() && items.first()->expandingDirections().testFlag(Qt::Horizontal))
        step.setWidth((rect.width() + m_gaps.width()) / columns);
    for (int i = 0; i < items.size(); ++i) {
        const QPoint place = rect.topLeft() + QPoint(i % columns * step.width(), i / columns * step.height());
        items[i]->setGeometry(QStyle::visualRect(parentWidget()->layoutDirection(), rect, {place, step - m_gaps}));
    }
}

} // namespace nesoi
