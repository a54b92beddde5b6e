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

#include <algorithm>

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
    const QByteArray path = index.data(TableModel::PathRole).toByteArray();
    if (const AttentionEntry *entry = entryAt(index))
        option->icon = StatusLook::of(*entry).icon;
    else if (!m_status.report().covers(path))
        option->icon = symbol(u"idle"_s, Theme::current().mutedText);
    else if (!m_status.report().isUnused(path))
        option->icon = symbol(u"good"_s, Theme::current().good);
}

void StatusDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    EditedDelegate::paint(painter, option, index);
    if (index.column() != 0)
        return;
    QList<AttentionEntry> entries = m_status.report().entriesOf(index.data(TableModel::PathRole).toByteArray());
    std::ranges::stable_partition(entries, [](const AttentionEntry &entry) {
        return entry.severity == AttentionEntry::Severity::Critical || entry.type == StatusType::RolloutWaiting;
    });
    const bool isSelected = option.state.testFlag(QStyle::State_Selected);
    QRect room = option.rect.adjusted(entries.isEmpty() ? 0 : sizeHint(option, index).width(), 0, 0, 0);
    bool hasHealth = false; // One label says enough about services.
    painter->save();
    for (const AttentionEntry &entry : std::as_const(entries)) {
        const QString label = StatusTexts::describe(entry).label;
        const bool isOfService = !entry.service().isEmpty();
        if (label.isEmpty() || (isOfService && hasHealth))
            continue;
        hasHealth |= isOfService;
        const int width = option.fontMetrics.horizontalAdvance(label);
        if (width > room.width())
            break;
        painter->setPen(isSelected ? Theme::current().onSelection : StatusLook::of(entry).colour);
        painter->drawText(QStyle::visualRect(option.direction, option.rect, room), Qt::AlignVCenter | Qt::AlignLeft,
                          label);
        room.setLeft(room.left() + width + option.fontMetrics.averageCharWidth());
    }
    painter->restore();
}

} // namespace nesoi
