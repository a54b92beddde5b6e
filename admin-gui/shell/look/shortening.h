// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QStringList>
#include <QStyledItemDelegate>

#include <functional>

namespace nesoi
{

/// Replaces parts of a text with "…" until it fits. The words in which it differs from the others stay longest.
[[nodiscard]] QString shortened(const QString &text, const QStringList &others,
                                const std::function<bool(const QString &)> &fits);

/// Returns the texts of some other rows in this column: of most near ones, and of a few distant ones.
[[nodiscard]] QStringList textsAround(const QModelIndex &index, int role = Qt::DisplayRole);

/// Shortens the names, paths and addresses in a list so that its rows still differ. The view shortens sentences.
class ShorteningDelegate : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override;
};

} // namespace nesoi
