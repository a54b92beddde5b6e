// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/look/boxes.h"

namespace nesoi
{

namespace
{

template <typename Box>
Box *filledBox(int spacing, std::initializer_list<BoxItem> items, QWidget *parent)
{
    auto *box = new Box(parent);
    box->setContentsMargins(0, 0, 0, 0);
    box->setSpacing(spacing);
    for (const BoxItem &item : items) {
        if (item.widget)
            box->addWidget(item.widget, item.stretch);
        else if (item.layout)
            box->addLayout(item.layout, item.stretch);
        else
            box->addStretch();
    }
    return box;
}

} // namespace

QHBoxLayout *boxRow(int spacing, std::initializer_list<BoxItem> items, QWidget *parent)
{
    return filledBox<QHBoxLayout>(spacing, items, parent);
}

QVBoxLayout *boxColumn(int spacing, std::initializer_list<BoxItem> items, QWidget *parent)
{
    return filledBox<QVBoxLayout>(spacing, items, parent);
}

} // namespace nesoi
