// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/hooks/hookdelegate.h"

#include "models/membertexts.h"
#include "pages/hooks/hooktexts.h"

namespace nesoi
{

void HookDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    EditedDelegate::initStyleOption(option, index);
    const int column = index.column();
    if (column == HookModel::Endpoint) // If the column is narrow, the host says more than the scheme.
        option->text = option->text.section(QStringLiteral("://"), option->text.contains(u"://") ? 1 : 0);
    if (column == HookModel::Subject || column == HookModel::Endpoint)
        option->text = MemberTexts::isolated(option->text); // Paths and URLs are always written from left to right.
    if (column != HookModel::Status)
        return;
    const auto state = static_cast<HookModel::State>(index.data(TableModel::StateRole).toInt());
    if (state == HookModel::State::Unknown)
        return;
    option->icon = HookTexts::icon(state);
    option->features |= QStyleOptionViewItem::HasDecoration;
    option->decorationSize = QSize(16, 16);
    if (state == HookModel::State::Failing) {
        option->font.setBold(true);
        option->palette.setColor(QPalette::Text, HookTexts::colour(state));
    }
}

} // namespace nesoi
