// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/statusdelegate.h"

#include "client/catalog/statuswatch.h"
#include "models/statustexts.h"
#include "models/tablemodel.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"

#include <QAbstractItemView>
#include <QPainter>

namespace nesoi
{

using namespace Qt::StringLiterals;

StatusLook StatusLook::of(const AttentionEntry &entry)
{
    const Theme theme = Theme::current();
    if (entry.severity == AttentionEntry::Severity::Critical)
        return {symbol(u"error"_s, theme.bad), theme.bad, theme.badTint};
    if (entry.severity == AttentionEntry::Severity::Warning)
        return {symbol(u"warning"_s, theme.warning), theme.warning, theme.warningTint};
    return {symbol(entry.type == StatusType::RolloutRunning ? u"retry"_s : u"info"_s, theme.info), theme.info,
            theme.infoTint};
}

StatusDelegate::StatusDelegate(const Drafts &drafts, const StatusWatch &status, QAbstractItemView &view)
    : EditedDelegate(drafts, view)
    , m_status(status)
{
    connect(&status, &StatusWatch::changed, view.viewport(), qOverload<>(&QWidget::update));
}

const AttentionEntry *StatusDelegate::entryAt(const QModelIndex &index) const
{
    return m_status.report().worstOf(index.data(TableModel::PathRole).toByteArray());
}

void StatusDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    EditedDelegate::initStyleOption(option, index);
    if (index.column() != 0)
        return;
    option->features |= QStyleOptionViewItem::HasDecoration;
    option->decorationSize = QSize(16, 16);
    if (const AttentionEntry *entry = entryAt(index))
        option->icon = StatusLook::of(*entry).icon;
    else if (m_status.report().coversResources())
        option->icon = symbol(u"good"_s, Theme::current().good);
    else
        option->icon = symbol(u"idle"_s, Theme::current().mutedText);
}

void StatusDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    EditedDelegate::paint(painter, option, index);
    const AttentionEntry *entry = index.column() == 0 ? entryAt(index) : nullptr;
    if (!entry)
        return;
    const QString label = StatusTexts::describe(*entry).label;
    const QRect room = option.rect.adjusted(sizeHint(option, index).width(), 0, 0, 0);
    if (option.fontMetrics.horizontalAdvance(label) > room.width())
        return;
    const bool isSelected = option.state.testFlag(QStyle::State_Selected);
    painter->save();
    painter->setPen(isSelected ? Theme::current().onSelection : StatusLook::of(*entry).colour);
    painter->drawText(QStyle::visualRect(option.direction, option.rect, room), Qt::AlignVCenter | Qt::AlignLeft, label);
    painter->restore();
}

} // namespace nesoi
