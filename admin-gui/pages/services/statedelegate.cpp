// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/services/statedelegate.h"

#include "models/membertexts.h"
#include "models/tablemodel.h"
#include "shell/look/symbol.h"

#include <QAbstractItemView>

namespace nesoi
{

StateDelegate::StateDelegate(const Drafts &drafts, QAbstractItemView &view, LookOf lookOf)
    : EditedDelegate(drafts, view)
    , m_lookOf(std::move(lookOf))
{
}

void StateDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    EditedDelegate::initStyleOption(option, index);
    const Look look = m_lookOf(index.data(TableModel::StateRole).toInt());
    const Theme theme = Theme::current();
    if (option->direction == Qt::RightToLeft) // Endpoints and durations are always written from left to right.
        option->text = MemberTexts::isolated(option->text);
    if (look.isFaint)
        option->palette.setColor(QPalette::Text, theme.mutedText);
    if (index.column() != look.column || look.mark.isEmpty())
        return;
    constexpr int size = 16;
    option->features |= QStyleOptionViewItem::HasDecoration;
    option->icon = symbol(look.mark, theme.*look.colour);
    option->decorationSize = QSize(size, size);
}

} // namespace nesoi
