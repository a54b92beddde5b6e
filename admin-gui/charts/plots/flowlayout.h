// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QLayout>

namespace nesoi
{

/// Arranges widgets of equal size in as few rows as possible, in the direction of the language. Widgets that can expand
/// fill the whole width.
class FlowLayout : public QLayout
{
public:
    FlowLayout(QWidget *parent, QSize gaps); ///< gaps: between columns and between rows.
    ~FlowLayout() override;

    void addItem(QLayoutItem *item) override;
    [[nodiscard]] int count() const override { return static_cast<int>(m_items.size()); }
    [[nodiscard]] QLayoutItem *itemAt(int index) const override { return m_items.value(index); }
    QLayoutItem *takeAt(int index) override;

    [[nodiscard]] Qt::Orientations expandingDirections() const override { return {}; }
    [[nodiscard]] bool hasHeightForWidth() const override { return true; }
    [[nodiscard]] int heightForWidth(int width) const override;
    [[nodiscard]] QSize minimumSize() const override { return cellSize(); }
    [[nodiscard]] QSize sizeHint() const override { return minimumSize(); }
    void setGeometry(const QRect &rect) override;

private:
    [[nodiscard]] QList<QLayoutItem *> shownItems() const;
    [[nodiscard]] QSize cellSize() const;
    [[nodiscard]] int columnsFor(int width) const;

    QSize m_gaps;
    QList<QLayoutItem *> m_items; ///< Owned by the layout.
};

} // namespace nesoi
