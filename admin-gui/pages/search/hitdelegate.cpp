// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/search/hitdelegate.h"

#include "pages/search/hitmodel.h"
#include "shell/look/theme.h"

#include <QFontDatabase>
#include <QPainter>

namespace nesoi
{

namespace
{

constexpr int boxWidth = 32;
constexpr int numberDigits = 5; ///< Width of the line numbers.

/// If the hit is far to the right, leaves out the beginning of the line.
void paintHitLine(QPainter &painter, QRect place, const HitModel::Line &line)
{
    const auto draw = [&](const QString &text, const QColor &background) {
        const QRect used(place.topLeft(), QSize(painter.fontMetrics().horizontalAdvance(text), place.height()));
        painter.fillRect(used.adjusted(0, 2, 0, -2), background);
        painter.drawText(used, Qt::AlignVCenter | Qt::TextDontClip | Qt::TextForceLeftToRight, text);
        place.setLeft(used.right() + 1);
    };
    draw(QString::number(line.number).rightJustified(numberDigits) + QStringLiteral("  "), Qt::transparent);
    draw(painter.fontMetrics().elidedText(line.before, Qt::ElideLeft, place.width() * 2 / 3), Qt::transparent);
    painter.save();
    QFont bold = painter.font();
    bold.setBold(true); // Hits must also be visible without colours.
    painter.setFont(bold);
    painter.setPen(Theme::current().text);
    draw(line.hit, Theme::current().warningTint);
    painter.restore();
    draw(painter.fontMetrics().elidedText(line.after, Qt::ElideRight, place.width()), Qt::transparent);
}

} // namespace

QSize HitDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex & /*index*/) const
{
    return {0, option.fontMetrics.height() + 6};
}

void HitDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const Theme theme = Theme::current();
    const HitModel::Line line = qobject_cast<const HitModel *>(index.model())->lineAt(index.row());
    QStyleOptionViewItem frame = option; // The style draws the background, the box and the focus.
    initStyleOption(&frame, index);
    frame.text.clear();
    option.widget->style()->drawControl(QStyle::CE_ItemViewItem, &frame, painter, option.widget);

    painter->save();
    if (line.number == 0 && index.row() > 0)
        painter->fillRect(QRect(option.rect.topLeft(), QSize(option.rect.width(), 1)), theme.border);
    const QColor colour = option.state.testFlag(QStyle::State_Enabled) ? theme.text : theme.mutedText;
    painter->setPen(option.state.testFlag(QStyle::State_Selected) ? theme.onSelection : colour);
    QFont font = line.number == 0 ? option.font : QFontDatabase::systemFont(QFontDatabase::FixedFont);
    font.setPointSizeF(option.font.pointSizeF()); // Follows the zoom.
    font.setBold(line.number == 0);
    painter->setFont(font);
    const QRect place = option.rect.adjusted(boxWidth, 0, -boxWidth, 0);
    if (line.number == 0)
        painter->drawText(place, Qt::AlignVCenter,
                          painter->fontMetrics().elidedText(line.after, Qt::ElideMiddle, place.width()));
    else
        paintHitLine(*painter, place, line);
    painter->restore();
}

} // namespace nesoi
