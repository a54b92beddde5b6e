// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/search/matchdelegate.h"

#include "editor/text/jsontext.h"
#include "shell/look/theme.h"

#include <QAbstractItemView>
#include <QFontDatabase>
#include <QPainter>
#include <QTextLayout>

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr int matchPadding = 8;
constexpr int numberDigits = 5; ///< Width of the line numbers.

} // namespace

MatchDelegate::MatchDelegate(const QList<TextMatch> &matches, const TextQuery &query, QAbstractItemView &view)
    : QStyledItemDelegate(&view)
    , m_matches(matches)
    , m_query(query)
{
}

/// Follows the zoom, which changes the application's font.
void MatchDelegate::useFont(const QFont &font) const
{
    if (m_lineHeight > 0 && font == m_font)
        return;
    m_font = font;
    m_codeFont = QFontDatabase::systemFont(QFontDatabase::FixedFont);
    m_codeFont.setPointSizeF(font.pointSizeF());
    m_lineHeight = std::max(QFontMetrics(font).height(), QFontMetrics(m_codeFont).height()) + 2;
}

QSize MatchDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    useFont(option.font);
    const auto lines = static_cast<int>(m_matches.at(index.row()).lines.size()) + 1;
    return {0, lines * m_lineHeight + 2 * matchPadding};
}

void MatchDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    useFont(option.font);
    const Theme theme = Theme::current();
    const TextMatch &match = m_matches.at(index.row());
    const bool isSelected = option.state.testFlag(QStyle::State_Selected);
    const QColor text = isSelected ? theme.onSelection : theme.text;
    const QColor muted = isSelected ? theme.onSelection : theme.mutedText;

    painter->save();
    if (isSelected || option.state.testFlag(QStyle::State_MouseOver))
        painter->fillRect(option.rect, isSelected ? theme.selection : theme.hover);
    if (option.state.testFlag(QStyle::State_HasFocus)) {
        painter->setPen(theme.accent);
        painter->drawRect(option.rect.adjusted(0, 0, -1, -1));
    }
    QRect place = option.rect.adjusted(matchPadding, matchPadding, -matchPadding, 0);
    place.setHeight(m_lineHeight);
    painter->setFont(option.font);
    painter->setPen(muted);
    //: Number of lines in which a text was found.
    const QString count = tr("%Ln line(s)", nullptr, match.matches);
    painter->drawText(place, Qt::AlignRight | Qt::AlignVCenter, count);
    QFont bold = option.font;
    bold.setWeight(QFont::DemiBold);
    painter->setFont(bold);
    painter->setPen(text);
    const int width = place.width() - option.fontMetrics.horizontalAdvance(count) - matchPadding;
    painter->drawText(place, Qt::AlignLeft | Qt::AlignVCenter,
                      QFontMetrics(bold).elidedText(index.data().toString(), Qt::ElideMiddle, width));
    painter->setFont(m_codeFont);
    for (const TextMatch::Line &line : match.lines) {
        place.translate(0, place.height());
        paintLine(*painter, place, line, line.isMatch ? text : muted);
    }
    painter->restore();
}

/// Highlights the matches. If the first one is far to the right, leaves out the beginning of the line.
void MatchDelegate::paintLine(QPainter &painter, const QRect &place, const TextMatch::Line &line,
                              const QColor &colour) const
{
    const QFontMetrics metrics = painter.fontMetrics();
    const int numberWidth = metrics.horizontalAdvance(u'0') * numberDigits;
    painter.setPen(colour);
    painter.drawText(QRect(place.topLeft(), QSize(numberWidth, place.height())), Qt::AlignRight | Qt::AlignVCenter,
                     QString::number(line.number));
    const QRect textPlace = place.adjusted(numberWidth + matchPadding, 0, 0, 0);

    const QString escaped = QString::fromUtf8(escapedForJson(m_query.text.toUtf8()));
    const Qt::CaseSensitivity sensitivity = m_query.matchCase ? Qt::CaseSensitive : Qt::CaseInsensitive;
    QString shown = line.text;
    const qsizetype columns = textPlace.width() / metrics.horizontalAdvance(u'0');
    const qsizetype first
        = std::max(shown.indexOf(m_query.text, 0, sensitivity), shown.indexOf(escaped, 0, sensitivity));
    if (line.isMatch && first + escaped.size() > columns)
        shown = QChar(0x2026) + shown.sliced(std::max<qsizetype>(first - columns / 3, 0));

    QTextLayout layout(metrics.elidedText(shown, Qt::ElideRight, textPlace.width()), painter.font());
    QTextCharFormat marked;
    marked.setBackground(Theme::current().warningTint);
    marked.setForeground(Theme::current().text);
    marked.setFontWeight(QFont::Bold); // Matches must also be visible without colours.
    QList<QTextLayout::FormatRange> ranges;
    for (const QString &form : {m_query.text, escaped}) {
        for (qsizetype at = layout.text().indexOf(form, 0, sensitivity); line.isMatch && at >= 0;
             at = layout.text().indexOf(form, at + form.size(), sensitivity))
            ranges << QTextLayout::FormatRange{static_cast<int>(at), static_cast<int>(form.size()), marked};
    }
    layout.setFormats(ranges);
    QTextOption direction;
    direction.setTextDirection(Qt::LeftToRight);
    direction.setWrapMode(QTextOption::NoWrap);
    layout.setTextOption(direction);
    layout.beginLayout();
    QTextLine only = layout.createLine();
    only.setLineWidth(textPlace.width());
    layout.endLayout();
    layout.draw(&painter, QPointF(textPlace.left(), textPlace.top() + (textPlace.height() - only.height()) / 2));
}

} // namespace nesoi
