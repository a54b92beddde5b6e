// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/overview/tilelist.h"

#include "shell/look/shortening.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"

#include <QKeyEvent>
#include <QPainter>

#include <algorithm>
#include <array>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr int tileGap = 8;
constexpr int tilePadding = 10;

/// Dots differ in shape, not only in colour.
void paintTileDot(QPainter &painter, const QRectF &box, Tile::Dot dot)
{
    const Theme theme = Theme::current();
    const QColor colour = std::array{theme.bad, theme.info, theme.warning, theme.info, theme.good}.at(size_t(dot));
    painter.setPen(QPen(colour, 2, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(dot == Tile::Dot::Starting ? QBrush() : QBrush(colour));
    if (dot == Tile::Dot::Down)
        painter.drawLines(QList<QLineF>{{box.topLeft(), box.bottomRight()}, {box.topRight(), box.bottomLeft()}});
    else if (dot == Tile::Dot::Warning)
        painter.drawPolygon(QPolygonF({box.bottomLeft(), {box.center().x(), box.top()}, box.bottomRight()}));
    else if (dot == Tile::Dot::Trying)
        painter.drawRect(box);
    else
        painter.drawEllipse(box);
}

/// Paints one tile. Its rectangles are those of a language that is written from left to right.
struct TilePainter {
    QPainter &painter;
    const QStyleOptionViewItem &option;
    QRect card;
    Theme theme = Theme::current();

    [[nodiscard]] QRect visual(const QRect &place) const { return QStyle::visualRect(option.direction, card, place); }

    /// Returns the width that the text has taken.
    // NOLINTNEXTLINE(*-use-nodiscard): only a text that others follow needs it.
    int write(const QRect &place, const QString &text, const QColor &colour, Qt::Alignment side = Qt::AlignLeft) const
    {
        const QString shown = painter.fontMetrics().elidedText(text, Qt::ElideRight, place.width());
        painter.setPen(colour);
        painter.drawText(visual(place), int(side | Qt::AlignVCenter), shown);
        return shown.isEmpty() ? 0 : painter.fontMetrics().horizontalAdvance(shown) + tileGap;
    }

    /// If the instances do not fit, paints each kind of dot once, with its number.
    void paintDots(QRect line, const QList<Tile::Dot> &dots) const
    {
        const int side = line.height() / 2;
        const int pitch = side + 6;
        const bool fits = dots.size() * pitch <= line.width();
        for (qsizetype at = 0; at < dots.size() && line.width() >= pitch;) {
            const qsizetype count = fits ? 1 : dots.count(dots.at(at));
            paintTileDot(painter, visual({line.left() + 1, line.center().y() - side / 2 + 1, side, side}), dots.at(at));
            line.adjust(pitch, 0, 0, 0);
            line.adjust(fits ? 0 : write(line, QLocale().toString(count), theme.text), 0, 0, 0);
            at += count;
        }
    }

    void paint(const Tile &tile, const QStringList &otherTitles) const
    {
        const bool isProblem = tile.look.tint.isValid();
        const QPen border(isProblem ? tile.look.colour : theme.border);
        const QColor background = isProblem ? tile.look.tint : theme.surface;
        painter.setPen(option.state.testFlag(QStyle::State_HasFocus) ? QPen(theme.accent, 2) : border);
        painter.setBrush(option.state.testFlag(QStyle::State_MouseOver) ? theme.hover : background);
        painter.drawRoundedRect(QRectF(card).adjusted(0.5, 0.5, -0.5, -0.5), 8, 8);

        const int height = option.fontMetrics.height() + 2;
        QRect line(card.left() + tilePadding, card.top() + tileGap, card.width() - 2 * tilePadding, height);
        tile.look.icon.paint(&painter, visual({line.topLeft(), QSize(height, height)}));
        line.adjust(height + tileGap, 0, 0, 0);
        QFont bold = option.font;
        bold.setWeight(QFont::DemiBold);
        painter.setFont(bold);
        const auto fits
            = [&](const QString &text) { return QFontMetrics(bold).horizontalAdvance(text) < line.width(); };
        const int used = write(line, shortened(tile.title, otherTitles, fits), theme.text);
        painter.setFont(option.font);
        if (used + option.fontMetrics.horizontalAdvance(tile.label) < line.width())
            write(line, tile.label, tile.look.colour, Qt::AlignRight);
        line.translate(0, height);
        write(line, tile.state, theme.mutedText);

        int indent = 0;
        for (int row = 0; row < tile.sites.size(); ++row) {
            const QRect place = line.translated(0, (row + 1) * height).adjusted(0, 0, -line.width() * 3 / 5, 0);
            indent = std::max(indent, write(place, tile.sites.at(row).name, theme.mutedText));
        }
        for (int row = 0; row < tile.sites.size(); ++row)
            paintDots(line.translated(0, (row + 1) * height).adjusted(indent, 0, 0, 0), tile.sites.at(row).dots);
    }
};

class TileDelegate : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        // The gaps lie only between the tiles, so that the outer ones align with the page.
        const int width = std::max(option.widget->width(), 1);
        const QRect card = option.rect.adjusted(tileGap * option.rect.left() / width, 1,
                                                tileGap * option.rect.right() / width - tileGap + 1, 1 - tileGap);
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        TilePainter{*painter, option, card}.paint(
            qobject_cast<const TileList *>(option.widget)->tiles().value(index.row()), textsAround(index));
        painter->restore();
    }
};

} // namespace

TileList::TileList(int maxRows, QWidget *parent)
    : QListWidget(parent)
    , m_maxRows(maxRows)
{
    setItemDelegate(new TileDelegate(this));
    setFlow(LeftToRight);
    setWrapping(true);
    setResizeMode(Adjust);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setStyleSheet(u"QListView { background: transparent; border: none; }"_s);
    setFixedHeight(0);
    viewport()->setCursor(Qt::PointingHandCursor);
    connect(this, &QListView::clicked, this,
            [this](const QModelIndex &index) { Q_EMIT chosen(Place(m_tiles.at(index.row()).place)); });
}

void TileList::setTiles(QList<Tile> tiles, qsizetype total)
{
    if (total > capacity()) {
        tiles.resize(capacity() - 1);
        //: The last tile stands for the nodes or applications that have no tile of their own.
        tiles.append({.title = tr("and %Ln more", nullptr, int(total - tiles.size())),
                      .state = tr("Show All"),
                      .place = {tiles.first().place.page},
                      .look = {symbol(tiles.first().place.page), {}, {}}});
    }
    const Place current = m_tiles.value(currentRow()).place;
    m_tiles = std::move(tiles);
    qsizetype lines = 2;
    for (const Tile &tile : std::as_const(m_tiles))
        lines = std::max(lines, 2 + tile.sites.size());
    const QSize size((width() - 1) / columns(), int(lines) * (fontMetrics().height() + 2) + 3 * tileGap);
    while (count() > m_tiles.size())
        delete takeItem(count() - 1);
    for (int row = 0; row < m_tiles.size(); ++row) {
        const Tile &tile = m_tiles.at(row);
        QListWidgetItem *shown = row < count() ? item(row) : new QListWidgetItem(this);
        shown->setText(tile.title);
        shown->setSizeHint(size);
        shown->setToolTip(QStringList{tile.title, tile.state, tile.details}.join(u'\n').trimmed());
        shown->setData(Qt::AccessibleTextRole, shown->toolTip());
        if (tile.place == current)
            setCurrentRow(row);
    }
    setGridSize(size);
    setFixedHeight((count() + columns() - 1) / columns() * size.height());
    setFocusPolicy(count() > 0 ? Qt::StrongFocus : Qt::NoFocus);
    viewport()->update();
}

void TileList::keyPressEvent(QKeyEvent *event)
{
    const int key = event->key();
    if (currentRow() >= 0 && (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Space))
        Q_EMIT clicked(currentIndex());
    else
        QListWidget::keyPressEvent(event);
}

} // namespace nesoi
