// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QBoxLayout>

#include <initializer_list>

namespace nesoi
{

/// A part of a row or a column: a widget, a layout, or free space.
struct BoxItem {
    BoxItem() = default;
    // NOLINTBEGIN(google-explicit-constructor): lists of items name only the widgets.
    BoxItem(QWidget *item, int factor = 0)
        : widget(item)
        , stretch(factor)
    {
    }
    BoxItem(QLayout *item, int factor = 0)
        : layout(item)
        , stretch(factor)
    {
    }
    // NOLINTEND(google-explicit-constructor)

    QWidget *widget = nullptr;
    QLayout *layout = nullptr;
    int stretch = 0;
};

inline const BoxItem freeSpace{};

/// These return a layout without margins. parent: the widget that gets it; null for a part of another layout.
QHBoxLayout *boxRow(int spacing, std::initializer_list<BoxItem> items, QWidget *parent = nullptr);
QVBoxLayout *boxColumn(int spacing, std::initializer_list<BoxItem> items, QWidget *parent = nullptr);

} // namespace nesoi
